"""Tests on a real node, whose pods are containers: `make node-test`."""
