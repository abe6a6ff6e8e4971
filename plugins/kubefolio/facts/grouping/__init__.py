"""Which objects are one application. Git and the cluster describe theirs as `members`, and `rules` groups them."""
