"""Keeping a running case in step with the register: mergers, ended seats, new conflicts, and linked cases."""

from collections.abc import Sequence
from secrets import token_hex

from sqlalchemy import select

from govern.conduct.actions.changes import CLOCK, StepInProgress, add_entry, changing, drop_draft
from govern.conduct.actions.hearing import ask_to_answer
from govern.conduct.actions.notices import give_notice
from govern.conduct.models import Case, Sitter
from govern.conduct.queries.cases import get_case
from govern.conduct.queries.days import get_by_laws, last_day
from govern.conduct.queries.people import list_bench, member_of
from govern.conduct.queries.position import position_of
from govern.conduct.rules.terms import BENCHES, Circle, Exclusion, Occasion, Rung, Side, Source, Stance, State, Step
from govern.extensions import db
from govern.people.accounts.queries.people import get_user


def follow_register(case: Case) -> None:
    """Write into the case what the register has changed, and tell whoever must act. Most often there is nothing."""
    if case.state is State.CLOSED:
        return
    if not (_find_new_party(case) or _list_unable(case) or _list_unasked(case)):
        return
    # Each is asked again under the lock, because somebody else may have been first.
    with changing(case):
        ask_to_answer(case, _list_unasked(case))
        if party_id := _find_new_party(case):
            _change_party(case, party_id)
        for sitter in _list_unable(case):
            # They are out for good, or they would come back as a fourth when the conflict ends.
            sitter.out = True
            # They may have written or shaped the draft, and their words must not become the ruling.
            drop_draft(case)
            add_entry(case, CLOCK, Step.UNSEAT).about = get_user(sitter.user_id).name


def _find_new_party(case: Case) -> int | None:
    """Return the member that has taken the place of the accused, if the case does not say so yet."""
    # A sanction that was decided elsewhere, like a final exclusion, ends with the member that it was meant for.
    if case.source is Source.SANCTION or (case.state is State.REMEDY and case.rung == Rung.EXCLUSION):
        return None
    party_id = member_of(case, Side.MEMBER)
    noted_id = case.successor_id or case.member_id
    return None if party_id == noted_id else party_id


def _change_party(case: Case, party_id: int) -> None:
    """Make another member the party, with days of its own to answer or to appeal."""
    # A merger can be taken back.
    case.successor_id = None if party_id == case.member_id else party_id
    case.exclusion = Exclusion.NONE
    db.session.flush()
    db.session.expire(case, ["successor"])
    entry = add_entry(case, CLOCK, Step.SUCCEED)
    entry.about = case.party.name
    if case.state in {State.RULED, State.APPEAL} and case.told_rulings[-1].final_on is None:
        case.appeal_by = last_day(get_by_laws().appeal_days)
        give_notice(case, entry, [Side.MEMBER], Occasion.APPEAL)
    if case.state is State.RULED:
        case.member_says = None
        case.due_on = entry.day = case.appeal_by
    elif case.state in {State.ANSWER, State.PANEL, State.APPEAL}:
        ask_to_answer(case, frozenset({Side.MEMBER}))


def _list_unable(case: Case) -> list[Sitter]:
    """Return who was appointed to the bench that has the case, and can no longer sit."""
    side = BENCHES.get(case.state)
    able = dict(list_bench(case, side))
    return [sitter for sitter in case.sitters if sitter.side is side and not sitter.out and sitter not in able]


def _list_unasked(case: Case) -> frozenset[Side]:
    """Return the parties that are owed their days in a case that an older version of Govern put before a bench."""
    if case.awaited is not None:
        return frozenset()
    if case.state is State.APPEAL:
        at = position_of(case)
        appellants = at.parties - at.without(Stance.APPEALS)
        return frozenset(side for side in at.parties if appellants - {side})
    if case.state is State.PANEL and case.round and not case.answered:
        return frozenset({Side.MEMBER})
    return frozenset()


def link_cases(move: StepInProgress, *, other_id: int) -> None:
    """Link the case with another about the same matter, and so with all that either is linked with. 0 unlinks it."""
    case = move.case
    # The parties of one case do not learn of the other.
    move.entry.circle = Circle.OFFICE
    if not other_id:
        case.matter = None
        return
    other = get_case(other_id)
    case.matter = case.matter or token_hex(8)
    joining = [other] if other.matter is None else _list_of_matter(other)
    for each in joining:
        if each.matter != case.matter:
            with changing(each, move.author):
                each.matter = case.matter
                add_entry(each, move.author, Step.LINK).circle = Circle.OFFICE
    for each in _list_of_matter(case):
        if each is not case:
            follow_register(each)


def _list_of_matter(case: Case) -> Sequence[Case]:
    linked = select(Case).where(Case.matter == case.matter, Case.erased_on.is_(None))
    return db.session.scalars(linked.order_by(Case.id)).all()
