"""What the owner states about applications in `mkdocs.yml`."""
