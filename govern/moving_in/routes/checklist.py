"""The checklist for moving in. Nobody ticks a step off: each says what has come in."""

from dataclasses import dataclass

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.queries.unbilled import list_earlier_billing
from govern.finance.invoices.queries.numbering import is_numbering_confirmed
from govern.moving_in.queries import count_imported, list_kinds
from govern.moving_in.routes.blueprint import bp
from govern.moving_in.rules.access import may_move_in
from govern.overview.queries.setup import read_setup
from govern.overview.rules.setup import SetupStep
from govern.paper_decisions.queries import count_earlier, list_waiting
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.voting.votes.signals import matter_kinds
from govern.web.access import allow
from govern.web.pages import page


@dataclass(frozen=True, slots=True)
class Step:
    """``count``: how many things have come in. ``waiting``: how many a second person has yet to confirm."""

    title: str
    hint: str
    href: str
    count: int = 0
    waiting: int = 0
    is_answered: bool = False

    @property
    def is_done(self) -> bool:
        return self.is_answered or (self.count > 0 and not self.waiting)

    @property
    def state(self) -> str:
        if self.waiting:
            return str(_("Waiting for a second person to confirm: %(count)s", count=self.waiting))
        if self.count:
            return str(_("%(count)s already in Govern", count=self.count))
        return ""


def list_steps() -> list[Step]:
    """Return the steps in an order in which each finds the members and bodies that it names."""
    today = today_here()
    imported = count_imported()
    recorded, waiting = count_earlier()
    hint = _("This includes voting representatives and former members.")
    steps = [Step(_("Members"), hint, url_for("moving_in.table", kind_id="members"), len(list_roll(today)))]
    # Before the opening balances, because a debt without a number of its own gets the next one.
    hint = _("Continue numbering from your last invoice and your last decision.")
    href = url_for("overview.numbering", moving_in=1)
    steps.append(Step(_("Numbering"), hint, href, is_answered=is_numbering_confirmed(today.year)))
    for kind in list_kinds():
        href = url_for("moving_in.table", kind_id=kind.key)
        if kind.key == "decisions":
            steps.append(Step(kind.title, kind.lead, href, recorded[""], waiting[""]))
        else:
            steps.append(Step(kind.title, kind.lead, href, imported.get(kind.key, 0)))
    title = _("Dues already charged for %(year)s", year=today.year)
    href = url_for("dues.earlier_billing", year_id=today.year)
    steps.append(
        Step(title, _("This stops members from being charged twice."), href, len(list_earlier_billing(today.year)))
    )
    hint = _("The original minutes of meetings held before you started using Govern.")
    steps.append(Step(_("Old minutes"), hint, url_for("moving_in.minutes"), imported.get("minutes", 0)))
    hint = _("Upload the file, then choose “Already adopted on paper”.")
    if matter_kinds.find("standard"):
        href = url_for("standards.new")
        steps.append(Step(_("Standards in force"), hint, href, recorded["standard"], waiting["standard"]))
    if matter_kinds.find("budget"):
        href = url_for("budgets.draft", year=today.year)
        # The count is of all years, so it must not stand beside the name of one.
        title = _("Budget") if recorded["budget"] else _("Budget %(year)s", year=today.year)
        steps.append(Step(title, hint, href, recorded["budget"], waiting["budget"]))
    return steps


@bp.get("/")
@allow(may_move_in)
def index() -> Response:
    is_on_home = read_setup(today_here()).is_open(SetupStep.RECORDS)
    return page("moving_in/index.html", checklist=list_steps(), waiting=list_waiting(), is_on_home=is_on_home)
