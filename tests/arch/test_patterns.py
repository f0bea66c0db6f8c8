"""No pattern takes longer than in proportion to its input, so that no text can stop a process."""

import re
import signal
from random import Random
from time import perf_counter, thread_time

import pytest

from tests.support.patterns import draw_examples, list_patterns
from tests.support.selection import examples

pytestmark = pytest.mark.slow
SIGNS = [" ", "\n", "1", "a", "A", ".", ",", "-", "_", "1.", "1 ", "a ", "a."]
"""Runs of these are tried on every pattern, and so are runs of each sign that the pattern names."""
DRAWN = 100
"""Further texts for each pattern: the beginning of a match, with a run of a sign or of its own end."""
LENGTHS = (30, 250, 2000)
"""Each is about 8 times the one before, so a pattern that grows with the square takes 64 times as long."""
MOST_GROWTH = 28
NOTICED_SECONDS = 0.001
TRIES = 5
MOST_SECONDS = 2


def list_runs(pattern):
    """Return pairs of what a text begins with, and what is repeated after that."""
    written = pattern.pattern if isinstance(pattern.pattern, str) else pattern.pattern.decode("latin-1")
    signs = list(dict.fromkeys([*SIGNS, *re.findall(r"[^\w\s]", written)]))
    lot = Random(written)  # noqa: S311 - the same texts on every run
    runs = [("", sign) for sign in signs]
    for example in draw_examples(pattern, lot, examples(DRAWN)):
        cut = lot.randint(0, len(example))
        start = example[:cut]
        runs += [(start, lot.choice(SIGNS)), (start, start[-lot.choice([1, 1, 2, 3, cut]) :] or " ")]
    return list(dict.fromkeys(runs))


def seconds(use, text, clock):
    start = clock()
    use(text)
    return clock() - start


def grows_faster(pattern, method, start, unit):
    use = getattr(pattern, method)
    shorter = None
    for length in LENGTHS:
        # The end is one that few patterns take, so that they try every way before they give up.
        text = f"{start}{unit * (length // len(unit) + 1)}\x01\n\x01"
        if isinstance(pattern.pattern, bytes):
            text = text.encode()
        if shorter and seconds(use, text, thread_time) > NOTICED_SECONDS:
            # A busy machine cannot fail this: the long text counts only processor time, and only its best try.
            allowed = MOST_GROWTH * seconds(use, shorter, perf_counter)
            if all(seconds(use, text, thread_time) > max(allowed, NOTICED_SECONDS) for _try in range(TRIES)):
                return True
        shorter = text
    return False


def find_slow_run(pattern, method):
    for run in list_runs(pattern):
        # A pattern that grows by a higher power would never end.
        signal.setitimer(signal.ITIMER_VIRTUAL, MOST_SECONDS)
        try:
            if grows_faster(pattern, method, *run):
                return run
        except TimeoutError:
            return run
        finally:
            signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    return None


def give_up(_number, _frame):
    raise TimeoutError


@pytest.fixture(autouse=True)
def _timer():
    earlier = signal.signal(signal.SIGVTALRM, give_up)
    yield
    signal.signal(signal.SIGVTALRM, earlier)


def test_no_pattern_grows_faster_than_its_input():
    patterns = list_patterns()
    assert len(patterns) > 400
    slow = [
        f"{where} {method}: {run}" for where, pattern, method in patterns if (run := find_slow_run(pattern, method))
    ]
    assert not slow, "\n".join(slow)


def test_a_pattern_that_is_tried_again_from_every_space_is_noticed():
    assert find_slow_run(re.compile(r"\s*(?:x|y)"), "findall")
