"""Tests of `kubefolio.collect`."""
