"""Whether an application is healthy, and whether it runs as in Git."""
