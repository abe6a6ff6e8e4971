"""The manual's commands, typed on a computer that reaches the example cluster."""
