"""A site that CI builds, with a collector that keeps its data fresh."""
