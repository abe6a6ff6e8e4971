"""The verdicts of the page Checks: how far each protection was seen to work.

A function returns None if its protection doesn't apply, and raises NotReadError if it needs something unread.
"""
