"""Appointing and replacing the people of a panel."""

from collections.abc import Sequence

from sqlalchemy import func

from govern.conduct.actions.changes import StepInProgress, drop_draft
from govern.conduct.actions.notices import give_news
from govern.conduct.models import Case, Sitter
from govern.conduct.queries.people import Person, list_bench, list_people, list_seat_holders
from govern.conduct.rules.bench import BENCH, check_bench
from govern.conduct.rules.terms import BENCHES, Side, Step
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.people import add_user
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import find_person


def why_cannot_sit(case: Case, person: Person) -> str:
    """Return the reason why the person cannot sit on the panel that has the case, or "" if they can."""
    sides = {sitter.side for sitter in case.sitters if sitter.user_id == person.user.id}
    if person.conflict or person.has_complained:
        return _("competes with the member, or has ties to a party")
    if person.is_staff or Side.OFFICE in sides:
        return _("is preparing the case")
    # Nobody hears the appeal against their own ruling.
    if sides - {BENCHES[case.state]}:
        return _("has already sat on the other panel that heard this case")
    return ""


def seat(move: StepInProgress, *, people: Sequence[int]) -> None:
    _appoint(move, [each for each in list_seat_holders(move.case, BENCHES[move.case.state]) if each.user.id in people])


def stand_in(move: StepInProgress, *, name: str, email: str) -> None:
    """Appoint anybody to the panel for this case alone, and make an account for them if they have none."""
    at_address = list_people(move.case, func.lower(User.email) == email.lower())
    if at_address:
        # A known address is that person's, however the name was typed. The name only decides in a shared mailbox.
        same_name = [person for person in at_address if person.user.name == name]
        _appoint(move, same_name or at_address)
        return
    # Only open accounts were searched above, so one that is found here is closed.
    if find_person(email.lower(), name) is not None:
        raise RuleBrokenError(_("The account for %(name)s has been closed. Use another email address.", name=name))
    user = add_user(SYSTEM, email=email, name=name)
    _appoint(move, list_people(move.case, User.id == user.id))


def _appoint(move: StepInProgress, people: Sequence[Person]) -> None:
    """Add these people to the panel that has the case, if each may sit and two of the three stay independent."""
    case = move.case
    side = BENCHES[case.state]
    if not people:
        raise InputError(_("Choose at least one person, or appoint a stand-in."))
    bench = dict(list_bench(case, side))
    for person in people:
        reason = _("is already on the panel") if person in bench.values() else why_cannot_sit(case, person)
        if reason:
            raise RuleBrokenError(_("%(name)s cannot sit on the panel: %(why)s.", name=person.user.name, why=reason))
    check_bench([person.independent for person in (*bench.values(), *people)])

    holders = list_seat_holders(case, side)
    for person in people:
        case.sitters.append(
            Sitter(user_id=person.user.id, side=side, stand_in=person not in holders, of_member=not person.independent)
        )
    move.entry.about = ", ".join(person.user.name for person in people)
    # A party may know of a tie that nobody has declared.
    if len(bench) + len(people) == BENCH:
        give_news(case, move.entry)


def replace(move: StepInProgress, *, user_id: int) -> None:
    """Take a person off the panel that has the case. They can no longer read it, and their answer to a draft lapses."""
    for sitter, person in list_bench(move.case, BENCHES[move.case.state]):
        if sitter.user_id == user_id:
            sitter.out = True
            sitter.agrees = None
            if any(entry.step is Step.DRAFT and entry.by == person.user.name for entry in move.case.entries):
                # What stands now may be their words, which must not become a ruling in the names of others.
                drop_draft(move.case)
            move.entry.about = person.user.name
            return
    raise InputError(_("This person is no longer on the panel."))


def step_down(move: StepInProgress) -> None:
    replace(move, user_id=move.author.user_id)
