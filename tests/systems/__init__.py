"""Other systems, Pythons and CI runners: `make systems-test`."""
