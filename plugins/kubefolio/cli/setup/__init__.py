"""What `init` asks and offers while it sets up a site."""
