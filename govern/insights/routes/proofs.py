"""The proofs for the European label: the files of an indicator, and the folder with all lists and files."""

from collections.abc import Iterable
from decimal import Decimal

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.insights.queries.figures import find_newest_snapshot
from govern.insights.queries.sources import SOURCES
from govern.insights.routes.blueprint import bp
from govern.insights.routes.standing import IndicatorRow, list_indicators
from govern.insights.rules.access import may_manage_figures, may_read_figures
from govern.insights.rules.indicators import INDICATORS, Indicator
from govern.kernel.currency import major_text
from govern.kernel.errors import NotFoundError
from govern.services.attachments.rules.places import Holder
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions.exports import zipped
from govern.services.files.queries import content_of, get_file
from govern.services.files.routes import send
from govern.services.files.rules.exports import ExportFile
from govern.services.files.rules.uploads import ZIP
from govern.web.access import allow
from govern.web.sheets import Cell, xlsx_file


@bp.get("/proofs.zip")
@allow(may_manage_figures)
def proofs() -> Response:
    """Send one ZIP for the assessors of the label, with a table of contents, every list and every file."""
    folder = [(row, list(_proofs(row))) for row in list_indicators(find_newest_snapshot())]
    files = [_contents(folder)]
    for _row, own_files in folder:
        files += own_files
    return send(f"proofs-{today_here()}.zip", ZIP, zipped(files))


def _contents(folder: list[tuple[IndicatorRow, list[ExportFile]]]) -> ExportFile:
    """Return the table of contents, with what is missing first."""
    head = (_("Status"), _("Number"), _("Indicator"), _("Figure"), _("Period"), _("Threshold"), _("Files"))
    missing = []
    present = []
    for row, files in folder:
        names = ", ".join(file.name for file in files)
        cells = (_state(row), row.indicator.number, row.indicator.name, row.figure, row.period, row.least, names)
        if row.is_missing:
            missing.append(cells)
        else:
            present.append(cells)
    return ExportFile(f"0 {_('Contents')}.xlsx", xlsx_file(_("Contents"), head, missing + present))


def _state(row: IndicatorRow) -> str:
    if row.is_missing:
        return str(_("Missing"))
    if row.state == "bad":
        return str(_("Below your threshold"))
    return str(_("Ready"))


def _proofs(row: IndicatorRow) -> Iterable[ExportFile]:
    """Yield what proves an indicator: its list as a table, or the newest version of each of its files."""
    indicator = row.indicator
    if not indicator.source:
        papers = [versions.paper for versions in row.papers if versions.shown]
        for place, paper in enumerate(papers, 1):
            if paper.file_id is not None:
                yield ExportFile(f"{indicator.number} {place} {paper.name}", content_of(get_file(paper.file_id)))
        return
    source = SOURCES[indicator.source]
    currency = get_cluster().currency

    def cell(number: int) -> Cell:
        if source.measure.is_money:
            return Decimal(major_text(number, currency))
        return number

    rows = [(item.title, cell(item.part), cell(item.whole)) for item in source.items(today_here())]
    table = xlsx_file(indicator.number, (source.title, _("Value"), _("Out of")), rows)
    yield ExportFile(f"{indicator.number} {indicator.name}.xlsx", table)


def _find(key: int) -> Indicator:
    """Return an indicator that is proved by files. One that is read from the record takes none."""
    indicator = INDICATORS.get(key)
    if indicator is None or indicator.source:
        raise NotFoundError
    return indicator


PROOFS = Holder(
    find=_find,
    lock=_find,
    may_read=may_read_figures,
    may_add=may_manage_figures,
    why_fixed=lambda _indicator: "",
    name=lambda indicator: f"{indicator.number} {indicator.name}",
    href=lambda _indicator: url_for("insights.index"),
)
"""Files that prove an indicator, as govern.services.attachments asks about them."""
