"""An election on paper: a table of offices that is imported when a second person confirms the decision."""

from dataclasses import replace

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.moving_in.actions import import_table, undo_import
from govern.moving_in.kinds.office_plan import Office
from govern.moving_in.kinds.offices import OFFICES
from govern.moving_in.queries import get_upload, plan_upload, read_upload
from govern.paper_decisions.signals import DraftKind, Wording
from govern.services.cluster.queries import in_cluster_language
from govern.voting.elections.rules.slates import word_election
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Motion, PaperDecision

BY_DECISION = replace(SYSTEM, capacity=Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))
"""The decision fills the seats, whoever confirms it: a chair has no right to appoint anybody."""


def _list_elected(run_id: int) -> list[Office]:
    upload = get_upload(run_id)
    if upload.kind is not OFFICES:
        raise NotFoundError
    plan = plan_upload(BY_DECISION, upload, read_upload(upload))
    if plan.faults:
        raise RuleBrokenError(*(fault.why for fault in plan.faults))
    if not plan.items:
        raise RuleBrokenError(_("There is nothing new to import."))
    return plan.items


def _list_accounts(run_id: int) -> frozenset[int]:
    try:
        return frozenset(office.user.id for office in _list_elected(run_id) if office.user)
    except InputError, NotFoundError, RuleBrokenError:
        # Then nobody can confirm it, and trying says why.
        return frozenset()


def _describe(run_id: int) -> Wording:
    lines = []
    for office in _list_elected(run_id):
        title = office.row["office"]
        if office.body:
            title = f"{title}, {office.body.name}"
        line = word_election(office.row["name"], title, office.row["first_day"], office.last)
        lines.append(in_cluster_language(line))
    return Wording(in_cluster_language(_("Election")), "\n\n".join(lines))


def _check(entry: PaperDecision) -> None:
    for office in _list_elected(entry.draft_id):
        if office.row["first_day"] < entry.decided_on:
            raise RuleBrokenError(
                _("%(name)s's term would begin before the election. Check both dates.", name=office.row["name"])
            )


def _adopt(actor: Actor, entry: PaperDecision) -> Motion:
    document = in_cluster_language(_("Decision %(number)s", number=entry.number))
    import_table(BY_DECISION, get_upload(entry.draft_id), {"document": document, "by_decision": True})
    return draft_motion(actor, title=entry.title, text=entry.text, mover="", subjects=[])


def _check_undo(entry: PaperDecision) -> None:
    """Try it and roll back, because only the import knows what has come to rest on its rows."""
    with db.session.begin_nested() as trial:
        _undo(BY_DECISION, entry)
        trial.rollback()


def _undo(actor: Actor, entry: PaperDecision) -> None:
    undo_import(actor, get_upload(entry.draft_id))


ELECTION = DraftKind(
    purpose="ordinary",
    describe=_describe,
    check=_check,
    adopt=_adopt,
    check_undo=_check_undo,
    undo=_undo,
    outcome="elected",
    list_elected=_list_accounts,
)
