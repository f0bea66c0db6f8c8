"""No pattern takes longer than in proportion to its input, so that no text can stop a process."""

import re
import signal
from itertools import accumulate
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
LENGTHS = (250, 2000, 16000)
"""Each is 8 times the one before, so a pattern that grows with the square takes 64 times as long.

In a shorter text, a repeat with a limit such as ``{1,80}`` would look like one without.
"""
SUSPECT_GROWTH = 12
"""From the first length to the second. Only such a run is tried at the third, which would take too long for all."""
MOST_GROWTH = 28
"""From the second length to the third."""
NOTICED_SECONDS = 0.001
"""Less than this may be the clock's noise. At the third length, even a fast machine needs far more for a square."""
TRIES = 5
MOST_SECONDS = 2


def list_runs(pattern):
    """Return pairs of what a text begins with, and what is repeated after that."""
    written = pattern.pattern if isinstance(pattern.pattern, str) else pattern.pattern.decode("latin-1")
    signs = list(dict.fromkeys([*SIGNS, *re.findall(r"[^\w\s]", written)]))
    lot = Random(written)  # noqa: S311 - the same texts on every run
    runs = [("", sign) for sign in signs]
    drawn = draw_examples(pattern, lot, examples(DRAWN))
    # Such as a tag that is opened again and again, and never closed.
    runs += [("", beginning) for beginning in accumulate(drawn[0])]
    for example in drawn:
        cut = lot.randint(0, len(example))
        start = example[:cut]
        runs += [(start, lot.choice(SIGNS)), (start, start[-lot.choice([1, 1, 2, 3, cut]) :] or " ")]
    return list(dict.fromkeys(runs))


def seconds(use, text, clock):
    start = clock()
    use(text)
    return clock() - start


def least_seconds(use, text):
    return min(seconds(use, text, perf_counter) for _try in range(TRIES))


def write_run(pattern, start, unit, length):
    # The end is one that few patterns take, so that they try every way before they give up.
    text = f"{start}{unit * (length // len(unit) + 1)}\x01\n\x01"
    return text.encode() if isinstance(pattern.pattern, bytes) else text


def grows_faster(pattern, method, start, unit):
    use = getattr(pattern, method)
    short, middle, long = (write_run(pattern, start, unit, length) for length in LENGTHS)
    if seconds(use, middle, perf_counter) < SUSPECT_GROWTH * least_seconds(use, short):
        return False
    # A busy machine cannot fail this: the long text counts only processor time, and only its best try.
    allowed = max(MOST_GROWTH * least_seconds(use, middle), NOTICED_SECONDS)
    return all(seconds(use, long, thread_time) > allowed for _try in range(TRIES))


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


def test_a_tag_that_is_never_closed_is_noticed():
    assert find_slow_run(re.compile(r"<section[^>]*>"), "findall")
