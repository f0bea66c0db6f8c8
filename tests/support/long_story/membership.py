"""Bright Arch on its way in, and two licences that expire."""

from datetime import timedelta

from govern.demo.founding import World
from govern.demo.membership import apply, set_criteria
from govern.demo.people import APPLICANT, FINANCE
from govern.people.members.actions.admitting import propose
from govern.people.members.actions.applications import complete, examine, tell_applicant
from govern.people.members.actions.licences import add_licence
from govern.people.members.models import Application
from govern.people.members.queries.applications import list_answers, list_applications
from govern.people.members.rules.admission import Finding


def plan(world: World) -> None:
    """What the secretariat keeps from the start, the application at D-40, its examination, the answer at D-10."""
    line = world.timeline
    line.add_on(-330, 9, lambda: set_criteria(world))
    line.add_on(-330, 9, lambda: _add_expiring_licences(world))
    line.add(line.at(line.working(-40), 10), lambda: apply(world))
    line.add(line.at(line.working(-33), 11), lambda: _examine(world))
    # The board decides at D-11 or on the next working day, and its answer goes out the day after.
    line.add(line.at(line.working(-11) + timedelta(days=1), 12), lambda: _answer(world))


def _add_expiring_licences(world: World) -> None:
    staff = world.staff(FINANCE)
    for code, number, days in (("M04", "LP-7731", 21), ("M08", "QA-0312", 75)):
        kind = "insurance" if code == "M04" else "accreditation"
        add_licence(
            staff,
            world.members[code],
            number=number,
            kind=kind,
            issuer="Calandria Mutual" if kind == "insurance" else "Quality Alliance",
            valid_from=world.timeline.on(days - 365),
            valid_to=world.timeline.on(days),
        )


def _bright_arch() -> Application:
    return next(row for row in list_applications(open_only=True) if row.name == APPLICANT[0])


def _examine(world: World) -> None:
    staff = world.staff(FINANCE)
    application = _bright_arch()
    met = {answer.criterion_id: (Finding.MET, "") for answer in list_answers(application.id)}
    examine(staff, application, met)
    complete(staff, application)


def put_to_the_board(world: World) -> int:
    """The motion and the vote on the applicant; returns the vote's key."""
    return propose(world.staff(), _bright_arch())


def _answer(world: World) -> None:
    tell_applicant(world.staff(FINANCE), _bright_arch(), reasons="Every published criterion is met.", link="")
