"""The verdicts on the Checks page: how far each cluster-wide protection, such as backups, was seen to work.

A function returns None if its protection doesn't apply, and raises NotReadError if it needs something unread.
"""
