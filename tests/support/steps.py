"""How much work something is, the same on a slow and on a busy machine."""

import sys


def steps_of(act, *given):
    """How many functions are called by ``act(*given)``."""
    count = 0

    def step(*_event):
        nonlocal count
        count += 1

    sys.setprofile(step)
    try:
        act(*given)
    finally:
        sys.setprofile(None)
    return count
