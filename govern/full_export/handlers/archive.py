"""Write the ZIP file by file, and its index last. Of a file that is written, only its name stays in memory."""

import zipfile
from collections import defaultdict
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO

from flask import current_app

from govern.config import ROOT
from govern.full_export.handlers import plan
from govern.full_export.handlers.views import PRINT_STYLE, fetch_download, reading_as
from govern.full_export.rules.access import Scope
from govern.full_export.rules.contents import SECTIONS, Download, KeptFile, Part, Paths, Sheet, title_of
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import GovernError, NotAllowedError, NotFoundError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster
from govern.web.sheets import write_csv, write_xlsx

STYLES = ("export.css", PRINT_STYLE)
Progress = Callable[[int, int], None]
"""Hears how many parts of how many are written. It stops the export by raising."""


def write_archive(out: IO[bytes], actor: Actor, scope: Scope, *, scratch: Path, progress: Progress) -> list[str]:
    """Write what the actor may read of the scope, and return a sentence for each file that could not be made.

    Sheets pass through the folder ``scratch``, as the system's temporary folder may be in memory.
    """
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as packed:
        archive = _Archive(packed, scratch)
        # One transaction for all tables, so that they agree with each other whatever is booked meanwhile.
        with reading_as(actor):
            tables = list(plan.list_tables(actor, scope))
            documents = list(plan.list_documents(actor, scope))
            total = len(tables) + len(documents)
            for done, part in enumerate(tables):
                progress(done, total)
                archive.add(part)
        # Documents take most of the time. SQLite could not empty its log beside one transaction for them all.
        for done, part in enumerate(documents, len(tables)):
            progress(done, total)
            with reading_as(actor):
                archive.add(part)
        with reading_as(actor):
            archive.add_index(actor, scope)
    progress(total, total)
    return archive.faults


class _Archive:
    """An open ZIP, and what its index will say."""

    def __init__(self, packed: zipfile.ZipFile, scratch: Path) -> None:
        self.faults: list[str] = []
        self._packed = packed
        self._scratch = scratch
        self._began_at = clock.now()
        self._paths = Paths()
        self._left_out: set[str] = set()
        # Section -> folder within it -> title -> paths.
        self._listed: dict[str, dict[str, dict[str, list[str]]]] = defaultdict(lambda: defaultdict(dict))

    def add(self, part: Part) -> None:
        section = SECTIONS[part.folder.partition("/")[0]]
        try:
            if isinstance(part, Sheet):
                self._add_sheet(part)
            elif isinstance(part, KeptFile):
                self._add_file(part, part.name, part.read())
            elif part.endpoint in current_app.view_functions:
                file = fetch_download(part)
                self._add_file(part, file.name, file.content)
            else:
                self._left_out.add(
                    str(_("%(kind)s: anything that is no longer available on this server.", kind=section))
                )
        except NotAllowedError:
            # Only the kind is named, as the title may be closed to the person too.
            self._left_out.add(str(_("%(kind)s: anything you do not have permission to read.", kind=section)))
        except NotFoundError:
            if not (isinstance(part, Download) and part.is_optional):
                self._left_out.add(
                    str(_("%(kind)s: anything that is no longer available on this server.", kind=section))
                )
        except GovernError as error:
            # One damaged file must not keep a cluster from all the others.
            self.faults.append(f"{part.folder}, {part.title!s}: {error}")

    def _add_file(self, part: Part, name: str, content: bytes) -> None:
        self._packed.writestr(self._list(part, name), content)

    def _add_sheet(self, sheet: Sheet) -> None:
        with TemporaryDirectory(dir=self._scratch) as folder:
            path = Path(folder) / "sheet"
            with path.open("wb") as file:
                write_csv(file, sheet.head, sheet.read_rows())
            self._packed.write(path, self._list(sheet, f"{sheet.stem}.csv"))
            with path.open("wb") as file:
                write_xlsx(file, sheet.stem, sheet.head, sheet.read_rows(), scratch=folder)
            self._packed.write(path, self._list(sheet, f"{sheet.stem}.xlsx"))

    def _list(self, part: Part, name: str) -> str:
        """Enter a file in the index, and return its path."""
        path = self._paths.take(part.folder, name)
        section, _slash, below = part.folder.partition("/")
        group = below.partition("/")[0]
        self._listed[section][group].setdefault(str(part.title), []).append(path)
        return path

    def add_index(self, actor: Actor, scope: Scope) -> None:
        for name in STYLES:
            self._packed.writestr(name, (ROOT / "static" / "css" / name).read_bytes())
        pieces = current_app.jinja_env.get_template("full_export/index.html").generate(
            title=title_of(scope),
            cluster=get_cluster(),
            actor=actor,
            began_at=self._began_at,
            sections=SECTIONS,
            listed=self._listed,
            left_out=[*sorted(self._left_out), *plan.list_left_out(scope)],
            faults=self.faults,
        )
        with self._packed.open("index.html", "w") as index:
            for piece in pieces:
                index.write(piece.encode())
