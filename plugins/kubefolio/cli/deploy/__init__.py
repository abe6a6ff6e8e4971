"""The parts of `init --deploy`, which begins in `add.py`, and of `doctor --deploy`, which begins in `steps.py`."""
