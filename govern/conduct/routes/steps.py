"""The form of a step, filled with what can be chosen in this case."""

from collections.abc import Callable, Mapping
from dataclasses import fields
from typing import Any

from flask_babel import gettext as _

from govern.conduct import forms, queries
from govern.conduct.actions import doubts_of, why_not
from govern.conduct.forms import StepForm, offer
from govern.conduct.queries import Opened, list_bench, list_clauses, list_seat_holders
from govern.conduct.routes import labels
from govern.conduct.rules import BENCH, BENCHES, Position, Side, Source, State, Step, Terms, own_circle, propose_bench
from govern.kernel.texts import fold
from govern.services.cluster.queries import today_here
from govern.standards.queries.commitments import list_parties
from govern.web.forms import prefilled

Notes = list[str]
"""What must be known before the form is sent."""


def form_of(opened: Opened, at: Position, step: Step, **options: Any) -> tuple[StepForm, Notes]:
    """``options``: those of the form."""
    case, kind = opened.case, labels.OFFERS[step].form
    if step is Step.DRAFT and case.source is Source.SANCTION:
        kind = forms.VerdictForm
    form = kind(**options) if options else prefilled(kind, **_stored(opened, step))
    return form, _FILLERS[step](form, opened, at) if step in _FILLERS else []


def _stored(opened: Opened, step: Step) -> dict[str, Any]:
    case = opened.case
    if step is Step.DRAFT and case.draft is not None and case.draft.side is opened.side:
        return {each.name: getattr(case.draft, each.name) for each in fields(Terms)}
    if step is Step.CORRECT:
        return {"member_id": case.member_id, "happened_on": case.happened_on}
    return {"report": case.report_text} if step is Step.REPORT else {}


def _admit(form: StepForm, opened: Opened, at: Position) -> Notes:
    names = {}
    for key, (question, in_force) in list_clauses(opened.case).items():
        later = "" if in_force else " " + _("(not yet in force on that day)")
        names[key] = f"{question.held.standard.title}, {question.clause.code}{later}: {question.clause.words}"
    offer(form.clause, names)
    none = [] if names else [_("No clause binds this member. Refuse the complaint, or first enter your standards.")]
    return [*doubts_of(opened.case), *none] if at.state is State.RECEIVED else []


def _correct(form: StepForm, opened: Opened, _at: Position) -> Notes:
    member = opened.case.member
    offer(form.member_id, {member.id: member.name} | members_today())
    return []


def members_today() -> dict[int, str]:
    return {each.id: each.name for each in sorted(list_parties(today_here()), key=lambda each: fold(each.name))}


def _seat(form: StepForm, opened: Opened, _at: Position) -> Notes:
    case, side = opened.case, BENCHES.get(opened.case.state)
    bench = [person for _sitter, person in list_bench(case, side)]
    others = [each for each in list_seat_holders(case, side) if each not in bench] if side else []
    free = [each for each in others if not why_not(case, each)]
    left = {each.user_id for each in case.sitters}  # who has left can be chosen, and is not proposed
    gone = " " + _("(was on this panel before)")
    offer(form.people, {each.user.id: each.user.name + (gone if each.user.id in left else "") for each in free})
    fresh = [(each.user.id, each.independent) for each in free if each.user.id not in left]
    proposed = propose_bench([each.independent for each in bench], fresh)
    if not form.is_submitted():
        form.people.data = proposed
    barred = [each for each in others if each not in free]
    notes = [_("%(name)s cannot sit: %(why)s.", name=each.user.name, why=why_not(case, each)) for each in barred]
    if len(bench) + len(proposed) < BENCH:
        notes.append(_("Fewer than three are free. Appoint a stand-in for each place that is left."))
    return notes


def _replace(form: StepForm, opened: Opened, at: Position) -> Notes:
    offer(form.user_id, {person.user.id: person.user.name for _sitter, person in list_bench(opened.case, at.bench)})
    return []


def _draft(form: StepForm, opened: Opened, _at: Position) -> Notes:
    case = opened.case
    if case.source is Source.SANCTION:
        offer(form.rung, {rung.value: name for rung, name in labels.VERDICTS.items()})
        return []
    highest = queries.get_by_laws().highest_rung
    offer(form.rung, {rung.value: name for rung, name in labels.RUNGS.items() if rung <= highest})
    if case.round or not (case.promise and case.promise.shields):
        del form.claimed
    notes = [
        _("If you find a breach, Govern proposes “%(measure)s”.", measure=labels.RUNGS[queries.proposed_rung(case)])
    ]
    if case.round:
        notes.append(_("You decide only whether the undertaking was broken. The first ruling stays."))
    return notes


def _write(form: StepForm, opened: Opened, at: Position) -> Notes:
    if Side.COMPLAINANT in at.parties or opened.side in BENCHES.values():
        form.private.label.text = labels.CIRCLES[own_circle(opened.side)]
    else:
        del form.private
    return []


def _letter(form: StepForm, _opened: Opened, at: Position) -> Notes:
    offer(form.party, {side.value: labels.SIDES[side] for side in sorted(at.parties)})
    return []


_FILLERS: Mapping[Step, Callable[[StepForm, Opened, Position], Notes]] = {
    Step.ADMIT: _admit,
    Step.CORRECT: _correct,
    Step.SEAT: _seat,
    Step.REPLACE: _replace,
    Step.DRAFT: _draft,
    Step.WRITE: _write,
    Step.LETTER: _letter,
}
