"""Tests of `kubefolio.cli.deploy.writers`."""
