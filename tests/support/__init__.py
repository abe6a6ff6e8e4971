"""Tests of `kubefolio.support`."""
