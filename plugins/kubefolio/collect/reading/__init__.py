"""Read the live sources, and stand in for those that fail."""
