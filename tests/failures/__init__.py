"""Break one thing at a time."""
