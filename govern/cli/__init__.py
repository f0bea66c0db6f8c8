"""The ``govern`` command. One file per group; heavy imports are lazy, so that ``govern count`` starts fast.

Exit status: 0 done or it holds, 1 refused or it fails (one message per fault on standard error), 2 wrong usage.
"""

from govern.cli.commands import govern, main

__all__ = ["govern", "main"]
