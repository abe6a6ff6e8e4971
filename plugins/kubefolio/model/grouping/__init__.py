"""Which objects are one application."""
