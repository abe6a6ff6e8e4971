"""Tests of `kubefolio.authoring`."""
