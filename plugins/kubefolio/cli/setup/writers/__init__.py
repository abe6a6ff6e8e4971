"""Write a new site, or add kubefolio to an existing one."""
