"""Drafting a ruling, and the panel's answers to the draft."""

from collections.abc import Sequence
from dataclasses import asdict
from typing import Any

from govern.conduct.actions.appeals import make_final
from govern.conduct.actions.changes import CLOCK, StepInProgress, add_entry, enter_state, forget_answers
from govern.conduct.actions.notices import give_notice
from govern.conduct.models import Case, Charge, Ruling
from govern.conduct.queries.days import get_by_laws
from govern.conduct.queries.people import list_bench
from govern.conduct.queries.position import proposed_rung
from govern.conduct.rules.bench import has_fallen, is_carried
from govern.conduct.rules.rulings import Terms, check_findings, check_terms
from govern.conduct.rules.terms import (
    BENCHES,
    PARTIES,
    Occasion,
    Side,
    Source,
    State,
    Step,
    own_circle,
    read_sides,
    write_sides,
)
from govern.extensions import db
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here


def draft(move: StepInProgress, *, seen: int = 0, broken: Sequence[str] = (), **fields: Any) -> None:
    """Store a panel's draft ruling in the place of the earlier one. Its writer agrees; the others answer anew.

    ``fields`` are those of ``Terms``. ``seen`` is the key of the draft that the writer had before them, or 0 for none,
    so that nobody replaces a draft unseen. ``broken`` has the labels of the broken clauses, where there are several.
    """
    case = move.case
    side = BENCHES[case.state]
    terms = Terms(**fields)
    earlier = case.draft
    _check_seen(case, seen)
    breaches = case.charges
    if case.needs_findings:
        breaches = [charge for charge in case.charges if charge.label in broken]
        check_findings(terms.rung, len(breaches))
    cleared = "\n".join(charge.label for charge in case.charges if charge not in breaches)
    # An appeal against a sanction only upholds or overturns it, so there is no measure to check.
    if case.source is not Source.SANCTION:
        _check_measure(case, terms, breaches)
    case.rulings.append(Ruling(side=side, round=case.round, cleared=cleared or None, **asdict(terms)))
    db.session.flush()  # before the earlier one goes, so that it has another key
    if earlier is not None:
        case.rulings.remove(earlier)
    forget_answers(case)
    _record_answer(move, agrees=True)


def _check_measure(case: Case, terms: Terms, breaches: Sequence[Charge]) -> None:
    # A member that the clause did not bind is in breach only if it claimed to comply. Later rounds are about a
    # broken undertaking, where that no longer matters.
    shielded = any(charge.shields for charge in breaches) and not case.round
    proposed: int = proposed_rung(case, breaches)
    set_on = today_here()
    # What an appeal leaves standing needs no new reason.
    if appealed := case.appealed:
        if terms.rung == appealed.rung:
            proposed = appealed.rung
        is_same_undertaking = (terms.remedy, terms.remedy_by) == (appealed.remedy, appealed.remedy_by)
        # A deadline that has passed can stay only if the member has fulfilled the undertaking.
        if is_same_undertaking and appealed.kept_on and appealed.told_on:
            set_on = appealed.told_on
    check_terms(terms, proposed=proposed, highest=get_by_laws().highest_rung, shielded=shielded, today=set_on)


def confirm(move: StepInProgress, *, seen: int, agrees: bool) -> None:
    """Record whether a sitter agrees with the draft that they have ``seen``."""
    _check_seen(move.case, seen)
    _record_answer(move, agrees=agrees)


def _check_seen(case: Case, seen: int) -> None:
    if case.draft is not None and case.draft.id != seen:
        raise InputError(_("Somebody has written a new draft. Read it below, then submit this form again."))


def _record_answer(move: StepInProgress, *, agrees: bool) -> None:
    """Record a sitter's answer to the draft. It becomes the ruling once all three have answered and two agree."""
    case = move.case
    side = BENCHES[case.state]
    # Only the panel learns how each of its people answered.
    move.entry.circle = own_circle(side)
    bench = list_bench(case, side)
    for sitter, _person in bench:
        if sitter.user_id == move.author.user_id:
            sitter.agrees = agrees
    answers = [sitter.agrees for sitter, _person in bench]
    if has_fallen(answers):
        # Two disagree. The draft stays on the page, to be written anew.
        forget_answers(case)
        add_entry(case, CLOCK, Step.FALL).circle = own_circle(side)
    elif case.draft is not None and is_carried(answers):
        _announce_ruling(case, case.draft, ", ".join(person.user.name for _sitter, person in bench))


def _announce_ruling(case: Case, ruling: Ruling, names: str) -> None:
    """Tell the parties the ruling. One on an appeal is final at once; for any other the time to appeal starts now.

    ``names`` are the people of the panel, who sign it.
    """
    ruling.told_on = today_here()
    ruling.signed_by = names
    _note_silence(case, ruling)
    entry = add_entry(case, CLOCK, Step.RULE)
    entry.about = names
    if ruling.side is Side.APPEAL:
        # The notice comes first, because the measure waits for it.
        give_notice(case, entry, PARTIES, Occasion.RESULT)
        make_final(case)
    else:
        enter_state(case, State.RULED)
        case.appeal_by = entry.day = case.due_on
        give_notice(case, entry, PARTIES, Occasion.APPEAL)


def _note_silence(case: Case, ruling: Ruling) -> None:
    """Write into a ruling who did not respond, and how they were told. Of anybody untold it says nothing."""
    if ruling.side is Side.APPEAL:
        silent = read_sides(case.silent)
    else:
        silent = frozenset() if case.answered else frozenset({Side.MEMBER})
    last_asked = {notice.side: notice for notice in case.notices if notice.occasion is Occasion.ANSWER}
    told = [notice for side, notice in sorted(last_asked.items()) if side in silent and notice.told_on]
    ruling.told_how = "\n".join(f"{notice.side} {notice.reach} {notice.told_on}" for notice in told) or None
    if ruling.side is Side.APPEAL:
        ruling.silent = write_sides(notice.side for notice in told)
    else:
        ruling.unanswered = bool(told)
