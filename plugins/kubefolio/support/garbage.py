"""Keep Python's garbage collector away from large data that's meant to stay."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager

_MANY = 50_000


@contextmanager
def making_lasting_objects() -> Iterator[None]:
    """Pause the collector, and if many objects were made, count all as old, so that it rarely looks at them."""
    if not gc.isenabled():
        yield
        return
    gc.disable()
    try:
        yield
    finally:
        if gc.get_count()[0] > _MANY:
            gc.freeze()
            gc.unfreeze()  # into the oldest generation
        gc.enable()
