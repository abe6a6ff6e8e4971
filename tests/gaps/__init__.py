"""Take away one thing at a time."""
