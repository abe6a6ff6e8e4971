"""The drafts and private files in docs/, which the public site must not get."""
