"""What every importer answers, and what its preview holds."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from werkzeug.wrappers import Response

from govern.finance.banking.models import PastImport
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.moving_in.forms import ImportForm
from govern.moving_in.models import TableImport
from govern.moving_in.rules.plans import Line, Proposal
from govern.moving_in.rules.remarks import Remark
from govern.moving_in.rules.rows import Column
from govern.people.members.models import ImportProgress, ImportRun
from govern.tables.sheet import Sheet

ROWS_SHOWN = 200
ALL_REMOVED = _("Everything that this import added will be removed.")
UNLESS_USED = _("If any of the imported records have since been used, nothing will be undone.")
Run = TableImport | ImportRun | PastImport


@dataclass(slots=True, kw_only=True)
class Preview:
    """What importing a file would do now."""

    count: int
    """How many rows would be stored."""
    button: str
    faults: Sequence[Remark]
    """Rows that stop the import, unless they are skipped."""
    ignored: Sequence[str]
    """The headings of the columns that are left out."""
    left_out: Sequence[Remark] = ()
    """Rows and cells that are left out, and stop nothing."""
    warnings: Sequence[Remark] = ()
    notes: Sequence[str] = ()
    lines: Sequence[Line] = ()
    proposals: Sequence[Proposal] = ()
    invitations: int = 0
    """How many people the same press can invite."""
    rows_template: str = "moving_in/rows.html"
    context: Mapping[str, Any] = field(default_factory=dict)
    """What ``rows_template`` and the form's own fields need beyond this."""


class Importer[R: Run](ABC):
    """The steps of one sort of import, for the signed-in person. A step refuses with InputError or RuleBrokenError."""

    key: str
    title: str
    lead: str
    columns: Sequence[Column]
    may_import: Callable[[Actor], bool]
    list_page: str
    """The endpoint of the page that shows what was imported."""
    file_hint: str = _("CSV, Excel or ODS, up to 8 MB.")
    form: type[ImportForm] = ImportForm
    saves_layouts = True
    """A choice of columns can be kept for later files."""

    @property
    def labels(self) -> dict[str, str]:
        return {column.key: column.label for column in self.columns}

    @property
    def head(self) -> list[str]:
        """The headings of the template."""
        return [str(column.label) for column in self.columns if not column.rare]

    def key_of(self, run: R) -> str:
        """Return what a run is called in addresses."""
        return f"{self.key}-{run.id}"

    @abstractmethod
    def get_run(self, run_id: int) -> R: ...

    @abstractmethod
    def list_runs(self) -> Sequence[R]: ...

    @abstractmethod
    def upload(self, file_name: str, content: bytes) -> R: ...

    @abstractmethod
    def read_table(self, content: bytes, given: Mapping[str, str]) -> Sheet: ...

    @abstractmethod
    def find_columns(self, run: R, sheet: Sheet) -> Mapping[int, str]:
        """Return the key of the column at each place of the file, as far as it can be told."""

    @abstractmethod
    def map_columns(self, run: R, given: Mapping[str, str], layout_name: str) -> None: ...

    @abstractmethod
    def preview(self, run: R, sheet: Sheet, form: ImportForm) -> Preview:
        """Plan the import, and fill the choices of ``form``. InputError: a person must say more about the columns."""

    @abstractmethod
    def import_rows(self, run: R, form: ImportForm) -> Response:
        """Store the file, say so, and lead on."""

    @abstractmethod
    def cancel(self, run: R) -> None: ...

    @abstractmethod
    def undo(self, run: R) -> None: ...

    @abstractmethod
    def describe_undo(self, run: R) -> list[str]:
        """Return what undoing does, in paragraphs."""

    def find_undo_page(self, run: R) -> str | None:  # noqa: ARG002
        """Return the address of a page that undoes this import in another way."""
        return None

    def find_progress(self, run: R) -> ImportProgress | None:  # noqa: ARG002
        """Return how far the worker is, if the file was handed to it."""
        return None

    def list_figures(self, run: R) -> list[tuple[str, int]]:
        """Return what an import has done, as labels and numbers."""
        return [(_("Imported"), run.row_count)]

    def list_skipped(self, run: R) -> list[Remark]:  # noqa: ARG002
        """Return the rows that an import went without, where it has kept them."""
        return []


@dataclass(frozen=True, slots=True)
class Import:
    """A run with its importer."""

    run: Run
    importer: Importer[Any]

    @property
    def key(self) -> str:
        return self.importer.key_of(self.run)

    @property
    def may_import(self) -> Callable[[Actor], bool]:
        return self.importer.may_import


def list_filled(sheet: Sheet, headings: Sequence[str]) -> list[str]:
    """Return those headings under which the file has anything. To leave out an empty column loses nothing."""
    filled = set()
    for place, heading in enumerate(sheet.headers):
        if heading in headings and any(cells[place] != "" for _number, cells in sheet.rows):
            filled.add(heading)
    return [heading for heading in headings if heading in filled]


def count_only(refused: InputError) -> InputError:
    """Shorten a refusal that has a fault for each row. The preview below it names them."""
    return InputError(
        ngettext(
            "%(num)s row has an error. Correct the file, or continue without this row.",
            "%(num)s rows have errors. Correct the file, or continue without these rows.",
            len(refused.faults),
        )
    )
