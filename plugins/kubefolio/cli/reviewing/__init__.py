"""The parts of `review`: the audit, the labels of aliases, and the owner's own text."""
