"""The file of the instance that holds the cluster's seal. Like the other keys it is never in the database."""

import json
from collections.abc import Mapping
from pathlib import Path

from govern import config

FILE = "seal.key"


def read_seal_file() -> dict[str, str] | None:
    try:
        return dict(json.loads(_path().read_text()))
    except FileNotFoundError:
        return None


def write_seal_file(values: Mapping[str, str]) -> None:
    config.write_private(_path(), json.dumps(dict(values)))


def remove_seal_file() -> None:
    _path().unlink(missing_ok=True)


def _path() -> Path:
    return config.current().instance / FILE
