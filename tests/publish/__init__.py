"""Tests of publishing; all but one without MkDocs."""
