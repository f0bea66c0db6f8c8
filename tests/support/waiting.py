"""Waiting for a state that another thread or process brings about."""

import time

LONGEST_WAIT = 60


def comes_true(condition):
    """Ask until ``condition()`` holds. False means that it never will, not that the machine is slow."""
    end = time.monotonic() + LONGEST_WAIT
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.01)
    return True
