"""The volumes of applications, and their backups."""
