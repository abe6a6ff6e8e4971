"""Publish a built site: replace the old one, name and compress its files for nginx, and build again."""
