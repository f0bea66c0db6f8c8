"""A plugin that says what to install, where a bare ``pytest`` would end in an ImportError."""

from importlib.util import find_spec

import pytest

# One package each of Govern itself, its two extras and the tests.
SIGNS = ("flask_htmx", "authlib", "pyhanko", "hypothesis")


def pytest_load_initial_conftests():
    if not all(find_spec(name) for name in SIGNS):
        raise pytest.UsageError(
            "This Python lacks packages that the tests need. Run `python3 run.py test`, which installs them into "
            '.venv, or install them here: pip install -e ".[dev]"'
        )
