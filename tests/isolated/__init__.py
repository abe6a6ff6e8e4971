"""Tests with real Argo CD and Traefik. They run in a network namespace without a route out: see `relay`."""
