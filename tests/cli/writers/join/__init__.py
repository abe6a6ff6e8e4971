"""Joining a site that people already have."""
