"""Which texts the fonts of this machine can print. A PDF shows an empty box for a letter that none of them has."""

import subprocess
import time
from collections.abc import Iterable
from functools import lru_cache

KEPT_SECONDS = 60
"""So soon a font that was installed meanwhile counts."""
LONGEST_SECONDS = 10


def list_unprintable(texts: Iterable[str]) -> list[str]:
    """Those of ``texts`` with a letter that no installed font has; none where the fonts cannot be asked."""
    foreign = [text for text in dict.fromkeys(texts) if not text.isascii()]
    covered = _covered(int(time.monotonic()) // KEPT_SECONDS) if foreign else ()
    if not covered:
        return []
    letters = {letter for text in foreign for letter in text if letter.isprintable()}
    missing = {letter for letter in letters if not any(ord(letter) in each for each in covered)}
    return [text for text in foreign if not missing.isdisjoint(text)]


@lru_cache(maxsize=1)
def _covered(_period: int) -> frozenset[range]:
    """The code points of all fonts, as Fontconfig tells them to Pango too."""
    try:
        told = subprocess.run(
            ["fc-list", "--format", "%{charset} "],  # noqa: S607 - wherever the system has it
            capture_output=True,
            text=True,
            check=True,
            timeout=LONGEST_SECONDS,
        )
    except (OSError, subprocess.SubprocessError):
        return frozenset()
    spans = (span.split("-") for span in set(told.stdout.split()))
    return frozenset(range(int(span[0], 16), int(span[-1], 16) + 1) for span in spans)
