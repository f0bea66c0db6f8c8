"""Who sits on a case, and how three people come to a ruling."""

from collections.abc import Sequence
from dataclasses import asdict
from typing import Any

from sqlalchemy import func

from govern.conduct.actions.keeping import CLOCK, Doing, add_entry, enter, forget_answers
from govern.conduct.actions.remedies import make_final
from govern.conduct.models import Case, Ruling, Sitter
from govern.conduct.queries.cases import get_by_laws, proposed_rung
from govern.conduct.queries.people import Person, list_bench, list_people, list_seat_holders
from govern.conduct.rules.procedure import BENCHES, Side, Source, State, Step, own_circle
from govern.conduct.rules.rulings import Terms, check_bench, check_terms, has_fallen, is_carried
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.people import add_user
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import find_person
from govern.services.cluster.queries import today_here


def why_not(case: Case, person: Person) -> str:
    """Why somebody cannot sit on the bench that has the case; "" where it can."""
    sides = {each.side for each in case.sitters if each.user_id == person.user.id}
    if person.conflict or person.user.email.casefold() == case.email.casefold():
        return _("competes with the member, or is tied to a party")
    if person.is_staff or Side.OFFICE in sides:
        return _("prepares the case")
    return _("has sat on the other panel of this case") if sides - {BENCHES[case.state]} else ""


def seat(doing: Doing, *, people: Sequence[int]) -> None:
    """Appoint holders of seats."""
    _appoint(
        doing, [each for each in list_seat_holders(doing.case, BENCHES[doing.case.state]) if each.user.id in people]
    )


def stand_in(doing: Doing, *, name: str, email: str) -> None:
    """Appoint anybody for this case alone. An address that is known is that person's, however the name is written."""
    known = list_people(doing.case, func.lower(User.email) == email.lower())
    if not known and find_person(email.lower(), name) is not None:
        raise RuleBrokenError(_("The account of %(name)s is closed. Use another e-mail address.", name=name))
    named = [each for each in known if each.user.name == name]
    _appoint(doing, named or known or list_people(doing.case, User.id == add_user(SYSTEM, email=email, name=name).id))


def _appoint(doing: Doing, people: Sequence[Person]) -> None:
    case, side = doing.case, BENCHES[doing.case.state]
    if not people:
        raise InputError(_("Choose at least one person, or appoint a stand-in."))
    bench = dict(list_bench(case, side))
    for person in people:
        if why := (_("sits already") if person in bench.values() else why_not(case, person)):
            raise RuleBrokenError(_("%(name)s cannot sit: %(why)s.", name=person.user.name, why=why))
    check_bench([each.independent for each in (*bench.values(), *people)])
    for sitter in case.sitters:  # whose conflict ends later does not come back as a fourth
        sitter.out = sitter.out or (sitter.side is side and sitter not in bench)
    case.sitters.extend(Sitter(user_id=each.user.id, side=side) for each in people)
    doing.entry.about = ", ".join(each.user.name for each in people)


def replace(doing: Doing, *, user_id: int) -> None:
    """Take somebody off the bench; it reads the case no longer."""
    for sitter, person in list_bench(doing.case, BENCHES[doing.case.state]):
        if sitter.user_id == user_id:
            sitter.out, sitter.agrees, doing.entry.about = True, None, person.user.name
            return
    raise InputError(_("This person does not sit on the panel any more."))


def step_down(doing: Doing) -> None:
    replace(doing, user_id=doing.hand.user_id)


def draft(doing: Doing, *, seen: int = 0, **said: Any) -> None:
    """Write the ruling (``Terms``), in the place of the draft that was ``seen``. Who writes it agrees with it."""
    case, side, terms, earlier = doing.case, BENCHES[doing.case.state], Terms(**said), doing.case.draft
    _check_seen(case, seen)
    if case.source is not Source.SANCTION:
        shielded = case.promise is not None and case.promise.shields and not case.round
        highest = get_by_laws().highest_rung
        check_terms(terms, proposed=proposed_rung(case), highest=highest, shielded=shielded, today=today_here())
    case.rulings.append(Ruling(side=side, round=case.round, **asdict(terms)))
    db.session.flush()  # before the earlier one goes, so that it has another key
    if earlier is not None:
        case.rulings.remove(earlier)
    forget_answers(case)
    _answer(doing, agrees=True)


def confirm(doing: Doing, *, seen: int, agrees: bool) -> None:
    """The ruling is told once all three have answered, and two agree."""
    _check_seen(doing.case, seen)
    _answer(doing, agrees=agrees)


def _check_seen(case: Case, seen: int) -> None:
    if case.draft is not None and case.draft.id != seen:
        raise InputError(_("Somebody has written a new draft. Read it below, then send this form again."))


def _answer(doing: Doing, *, agrees: bool) -> None:
    case, side = doing.case, BENCHES[doing.case.state]
    doing.entry.circle, bench = own_circle(side), list_bench(case, side)
    for sitter, _person in bench:
        if sitter.user_id == doing.hand.user_id:
            sitter.agrees = agrees
    answers = [sitter.agrees for sitter, _person in bench]
    if has_fallen(answers):  # it stays on the page, to be written anew
        forget_answers(case)
        add_entry(case, CLOCK, Step.FALL).circle = own_circle(side)
    elif case.draft is not None and is_carried(answers):
        _tell(case, case.draft, ", ".join(person.user.name for _sitter, person in bench))


def _tell(case: Case, ruling: Ruling, names: str) -> None:
    """A ruling on an appeal is final at once; against another one the last day to appeal is fixed now."""
    ruling.told_on, ruling.signed_by = today_here(), names
    ruling.unanswered = not case.answered and ruling.side is Side.PANEL
    entry = add_entry(case, CLOCK, Step.RULE)
    entry.about = names
    if ruling.side is Side.APPEAL:
        make_final(case)
    else:
        enter(case, State.RULED)
        case.appeal_by = entry.day = case.due_on
