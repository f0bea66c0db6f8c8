"""The proof folder of the label: every list and every file, with what is missing named first."""

from collections.abc import Iterable
from decimal import Decimal

from werkzeug.wrappers import Response

from govern.insights import rules
from govern.insights.queries import SOURCES, newest
from govern.insights.routes import bp
from govern.insights.routes.standing import Line, list_indicators
from govern.kernel.currency import major_text
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions import Part, zipped
from govern.services.files.queries import content_of, get_file
from govern.services.files.routes import send
from govern.services.files.rules import ZIP
from govern.web.access import allow
from govern.web.sheets import Cell, xlsx_file


@bp.get("/proofs.zip")
@allow(rules.may_manage)
def proofs() -> Response:
    """One file for the assessors of the label, as the record stands."""
    lines = list_indicators(newest())
    folder = [(line, list(_proofs(line))) for line in lines]
    return send(
        f"proofs-{today_here()}.zip", ZIP, zipped([_contents(folder), *(part for _line, own in folder for part in own)])
    )


def _contents(folder: list[tuple[Line, list[Part]]]) -> Part:
    head = (_("State"), _("Number"), _("Indicator"), _("Figure"), _("Period"), _("Threshold"), _("Files"))
    rows = [
        (_state(line), one.number, one.name, line.said, line.period, line.least, ", ".join(part.name for part in own))
        for line, own in sorted(folder, key=lambda pair: not pair[0].is_missing)
        for one in [line.indicator]
    ]
    return Part(f"0 {_('Contents')}.xlsx", xlsx_file(_("Contents"), head, rows))


def _state(line: Line) -> str:
    if line.is_missing:
        return _("Missing")
    return _("Below your threshold") if line.state == "bad" else _("Ready")


def _proofs(line: Line) -> Iterable[Part]:
    """The list as a table, or the newest version of each file."""
    one = line.indicator
    if one.source:
        source, currency = SOURCES[one.source], get_cluster().currency

        def cell(number: int) -> Cell:
            return Decimal(major_text(number, currency)) if source.measure.is_money else number

        rows = [(item.title, cell(item.part), cell(item.whole)) for item in source.items(today_here())]
        yield Part(f"{one.number} {one.name}.xlsx", xlsx_file(one.number, (source.title, _("Counts"), _("of")), rows))
        return
    for place, shown in enumerate((paper.paper for paper in line.papers if paper.shown), 1):
        if shown.file_id is not None:
            yield Part(f"{one.number} {place} {shown.name}", content_of(get_file(shown.file_id)))
