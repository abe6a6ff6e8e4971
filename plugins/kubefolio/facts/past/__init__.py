"""The history: what's recorded of each day, and how it's stored."""
