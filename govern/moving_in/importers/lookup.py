"""Find the importer, or the import, that an address names."""

import re
from typing import Any

from govern.kernel.errors import NotFoundError
from govern.moving_in.importers.base import Import, Importer
from govern.moving_in.importers.members import MemberImporter
from govern.moving_in.importers.payments import PaymentImporter
from govern.moving_in.importers.tables import TableImporter
from govern.moving_in.queries import get_kind, get_upload

WITH_OWN_RUNS: dict[str, Importer[Any]] = {importer.key: importer for importer in (MemberImporter(), PaymentImporter())}


def get_importer(key: str) -> Importer[Any]:
    return WITH_OWN_RUNS.get(key) or TableImporter(get_kind(key))


def get_import(key: str) -> Import:
    """Return the import with a key such as "12" or "members-3"."""
    found = re.fullmatch(r"(?:([a-z]+)-)?([0-9]{1,9})", key)
    if found is None:
        raise NotFoundError
    prefix, number = found.groups()
    if prefix is None:
        upload = get_upload(int(number))
        return Import(upload.run, TableImporter(upload.kind))
    if prefix not in WITH_OWN_RUNS:
        raise NotFoundError
    importer = WITH_OWN_RUNS[prefix]
    return Import(importer.get_run(int(number)), importer)
