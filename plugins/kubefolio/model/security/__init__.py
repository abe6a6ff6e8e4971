"""The network policies, mesh and other protections of workloads."""
