"""What nodes, pods and applications use now."""
