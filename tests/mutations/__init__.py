"""Measure the quick tests by the mistakes that they notice."""
