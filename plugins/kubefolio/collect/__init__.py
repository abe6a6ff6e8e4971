"""Read the clusters of a site, and make the edition that it shows."""
