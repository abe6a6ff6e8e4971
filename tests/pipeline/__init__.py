"""Tests of `kubefolio.pipeline`."""
