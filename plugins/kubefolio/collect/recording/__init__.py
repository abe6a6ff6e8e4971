"""Record each day in the history, and read it back."""
