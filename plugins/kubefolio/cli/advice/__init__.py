"""Advice to the owner on what's missing, and how to add it."""
