"""The form of a step, filled with what can be chosen in this case."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import fields
from typing import Any

from flask import request
from flask_babel import gettext as _

from govern.conduct import forms
from govern.conduct.actions.bench import why_cannot_sit
from govern.conduct.actions.complaints import doubts_of
from govern.conduct.forms import StepForm, offer
from govern.conduct.models import Case, Reported, Ruling
from govern.conduct.queries.cases import CaseReading, list_linkable
from govern.conduct.queries.clauses import list_clauses
from govern.conduct.queries.days import get_by_laws
from govern.conduct.queries.papers import (
    KNOWING,
    as_passed_on,
    find_name_parts,
    list_for_member,
    list_unpassed,
    name_file,
)
from govern.conduct.queries.people import list_bench, list_seat_holders
from govern.conduct.queries.position import find_earlier, list_repeated, proposed_rung
from govern.conduct.queries.reports import may_be_guessed, names_member
from govern.conduct.queries.submissions import last_submission_id
from govern.conduct.routes import labels
from govern.conduct.rules.bench import BENCH, propose_bench
from govern.conduct.rules.last_word import LAST_WORD_DAYS, explain_closing
from govern.conduct.rules.letters import list_possible_letters
from govern.conduct.rules.procedure import ABOUT_DATA, Position, needs_second_person
from govern.conduct.rules.rulings import Terms
from govern.conduct.rules.terms import BENCHES, Report, Rung, Side, Source, State, Step, own_circle
from govern.conduct.rules.withholding import find_long_numbers, list_name_parts
from govern.database.alphabet import sort_key
from govern.kernel.messages import shown
from govern.kernel.texts import fold
from govern.services.cluster.queries import today_here
from govern.standards.queries.commitments import list_parties
from govern.web.access import actor
from govern.web.forms import prefilled

Notes = list[str]
"""What must be known before the form is sent."""


def form_of(reading: CaseReading, at: Position, step: Step, **options: Any) -> tuple[StepForm, Notes]:
    """Return the form of a step with its choices filled in, and the notes shown above it.

    ``options`` go to the form's constructor. Only the page behind a private link passes any, to switch off CSRF; a
    complainant's steps have nothing to prefill.
    """
    case = reading.case
    form_class = labels.OFFERS[step].form
    if step is Step.DRAFT and case.source is Source.SANCTION:
        # An appeal against a sanction is only upheld or overturned, so its ruling has a shorter form.
        form_class = forms.VerdictForm
    form = form_class(**options) if options else prefilled(form_class, **_stored(reading, step))
    notes = _FILLERS[step](form, reading, at) if step in _FILLERS else []
    if needs_second_person(at, step, reading.side):
        notes.append(_("Nothing changes until a second person confirms this."))
    elif step in ABOUT_DATA:
        # Complainants need give no reason for what they do with their own data.
        del form.text
    return form, notes


def key_shown(case: Case, step: Step) -> int:
    """Return the key of what the form of this step answers to: the last paper, the request or the draft. 0 for none."""
    if step in {Step.ADMIT, Step.PASS_ON}:
        return max((paper.entry.id for paper in list_unpassed(case)), default=0)
    if step in {Step.ANSWER, Step.REPLY, Step.LAST_WORD, Step.WAIVE}:
        return last_submission_id(case)
    answered = case.request if step in {Step.APPROVE, Step.DECLINE} else case.draft
    return answered.id if answered else 0


def _stored(reading: CaseReading, step: Step) -> dict[str, Any]:
    """Return the values that prefill the form of a step which rewrites a draft ruling, the complaint or the report."""
    case = reading.case
    # A draft ruling is secret to the panel that wrote it, so no other side gets it into a form.
    if step is Step.DRAFT and case.draft is not None and case.draft.side is reading.side:
        return _fields_of(case, case.draft)
    # An appeal changes only what it overturns. Its reasons are the appeal panel's own.
    if step is Step.DRAFT and case.appealed is not None:
        return _fields_of(case, case.appealed) | {"reasons": "", "departure": ""}
    if step is Step.CORRECT:
        return {"member_id": case.member_id, "happened_on": case.happened_on}
    return {"report": case.newest_report.report_text} if step is Step.REPORT else {}


def _fields_of(case: Case, ruling: Ruling) -> dict[str, Any]:
    terms = {field.name: getattr(ruling, field.name) for field in fields(Terms)}
    return terms | {"broken": [charge.label for charge in case.list_broken(ruling)]}


def _admit(form: StepForm, reading: CaseReading, at: Position) -> Notes:
    """Fill the form for admitting a complaint with the clauses that it can be about, and return the warnings above it.

    They say why admitting it needs a reason, or that no clause applies. A case that has moved on needs none.
    """
    names = {}
    admitted = {(charge.standard_id, charge.question) for charge in reading.case.charges}
    ticked = []
    for key, (question, in_force) in list_clauses(reading.case).items():
        later = "" if in_force else " " + _("(not yet in force on that date)")
        names[key] = f"{question.adopted.standard.title}, {question.clause.code}{later}: {question.clause.quotation}"
        if (question.adopted.standard.id, question.key) in admitted:
            ticked.append(key)
    offer(form.clause, names)
    if not form.is_submitted():
        form.clause.data = ticked
    no_clause = (
        []
        if names
        else [
            _(
                "No clause is binding on this member. Refuse the complaint, or add the cluster's standards to "
                "Govern first."
            )
        ]
    )
    return [*doubts_of(reading.case), *no_clause] if at.state is State.RECEIVED else []


def _correct(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    member = reading.case.member
    offer(form.member_id, {member.id: member.name} | members_today())
    return []


def members_today() -> dict[int, str]:
    return {each.id: each.name for each in sorted(list_parties(today_here()), key=lambda each: sort_key(each.name))}


def _seat(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    """Fill the form for appointing a panel with the seat holders who may sit, and tick those whom Govern proposes.

    Return notes on those who may not sit, and on places that need a stand-in.
    """
    case = reading.case
    side = BENCHES.get(case.state)
    bench = [person for _sitter, person in list_bench(case, side)]
    others = []
    if side:
        others = [holder for holder in list_seat_holders(case, side) if holder not in bench]
    free = [holder for holder in others if not why_cannot_sit(case, holder)]
    # Whoever has left this panel can be chosen again, but is not proposed.
    left = {sitter.user_id for sitter in case.sitters}
    was_here_before = " " + _("(previously on this panel)")
    offer(
        form.people,
        {holder.user.id: holder.user.name + (was_here_before if holder.user.id in left else "") for holder in free},
    )
    fresh = [(holder.user.id, holder.independent) for holder in free if holder.user.id not in left]
    proposed = propose_bench([holder.independent for holder in bench], fresh)
    if not form.is_submitted():
        form.people.data = proposed
    barred = [holder for holder in others if holder not in free]
    notes = [
        _("%(name)s cannot sit on the panel: %(why)s.", name=holder.user.name, why=why_cannot_sit(case, holder))
        for holder in barred
    ]
    if case.matter:
        notes.append(
            _(
                "This case is linked to another. Anybody who sits on both panels would see material that this "
                "member cannot respond to, so choose different people for each panel."
            )
        )
    if len(bench) + len(proposed) < BENCH:
        notes.append(_("Fewer than three people are available. Appoint a stand-in for each remaining place."))
    return notes


def _replace(form: StepForm, reading: CaseReading, at: Position) -> Notes:
    offer(form.user_id, {person.user.id: person.user.name for _sitter, person in list_bench(reading.case, at.bench)})
    return []


def _draft(form: StepForm, reading: CaseReading, at: Position) -> Notes:
    """Fill the form for a ruling with the measures that the panel can choose, and return the notes above it."""
    case = reading.case
    # An appeal against a sanction is only upheld or overturned.
    if case.source is Source.SANCTION:
        offer(form.rung, {rung.value: name for rung, name in labels.VERDICTS.items()})
        return []
    highest = get_by_laws().highest_rung
    allowed = [rung.value for rung in Rung if rung <= highest]
    names = {rung: labels.name_result(rung, on_undertaking=case.round > 0) for rung in allowed}
    offer(form.rung, names)
    # Whether the member claimed to comply matters only for a clause that did not bind it, in the first round.
    if case.round or not any(charge.shields for charge in case.charges):
        del form.claimed
    notes = [
        _(
            "If you find that there was a breach, the proposed measure is “%(measure)s”.",
            measure=names[proposed_rung(case)],
        )
    ]
    if case.appealed is not None:
        notes.insert(
            0,
            _(
                "This form has been filled in with the first panel's ruling. Change only the parts that you are "
                "overturning."
            ),
        )
        form.broken.description = _(
            "If you untick a clause, the member is cleared of that breach, even if nobody appealed against it."
        )
        notes += _list_notes_on_undertaking(case.appealed)
    if at.held or at.last_word:
        notes.append(
            _("To avoid losing your text in the meantime, copy it into a message that only the panel can see.")
        )
    if case.needs_findings:
        offer(form.broken, {charge.label: f"{charge.clause}: {charge.words}" for charge in case.charges})
        if earlier := find_earlier(case):
            clauses = "; ".join(charge.clause for charge in list_repeated(earlier, case.charges))
            notes.append(
                _(
                    "The proposed measure takes into account the earlier breach of %(clauses)s. "
                    "The earlier breach is relevant only if you find that it has been repeated.",
                    clauses=clauses,
                )
            )
    else:
        del form.broken
    # A later round begins when an undertaking is said to be broken.
    if case.round:
        notes.append(_("Decide only whether the undertaking was broken. The first ruling still applies."))
        notes.append(
            _("If the undertaking was broken and the member must still fulfil it, enter it again with a new deadline.")
        )
    return notes


def _list_notes_on_undertaking(appealed: Ruling) -> Notes:
    if appealed.remedy_by is None or appealed.kept_on is not None:
        return []
    notes = [_("Check that the undertaking and its deadline still match your findings.")]
    if appealed.remedy_by <= today_here():
        notes.append(
            _(
                "The deadline was %(day)s. If you uphold the undertaking, set a new deadline.",
                day=shown(appealed.remedy_by),
            )
        )
    return notes


def _write(form: StepForm, reading: CaseReading, at: Position) -> Notes:
    """Adjust the form for a message in a case: its box for a private message says who then reads it."""
    if reading.case.token or reading.case.complainant_id or reading.side in BENCHES.values():
        form.private.label.text = labels.CIRCLES[own_circle(reading.side)]
    else:
        # Without a complainant, the member and the secretariat have nobody to keep a message from.
        del form.private
    if reading.side is not Side.OFFICE or at.bench is None:
        del form.arrangement
    # The box must be there before a file is sent, because a refusal loses the file.
    form.has_doubts = reading.side is Side.OFFICE and reading.case.is_withheld
    if reading.side not in KNOWING or at.bench is None:
        return []
    if at.submissions_closed:
        return [explain_closing(reading.side)]
    return [
        _(
            "If your message is visible to the panel, the member must be given %(days)s days to respond before the "
            "panel rules.",
            days=LAST_WORD_DAYS,
        )
    ]


def _link(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    names = {"": _("Choose an answer.")}
    if reading.case.matter:
        names["0"] = _("None: unlink this case")
    for other in list_linkable(actor(), reading.case):
        names[str(other.id)] = f"{other.number} · {other.member.name}"
    offer(form.other_id, names)
    return []


def _cover(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    """Fill the form with what is covered now, and propose the parts of a withheld name that are not."""
    case = reading.case
    entries = list_for_member(case)
    files = [file for entry in entries for file in entry.files]
    held_back = [file for file in files if file.held_back]
    offer(form.file_ids, {file.id: name_file(case, file) for file in files})
    # Saving over a colleague's list would uncover what they have covered.
    stored = [*case.covered_words, *(name_file(case, file) for file in held_back)]
    form.guard(texts={_("Wording"): "\n".join(stored)})
    if not form.is_submitted():
        passed = "\n".join(as_passed_on(case, entry).text for entry in entries)
        proposed = []
        if case.is_withheld:
            # The whole name, because a later message may have a part of it that the first one lacks.
            proposed = [*list_name_parts(case.name, ""), *find_name_parts(case, passed), *find_long_numbers(passed)]
        words = {fold(word): word for word in (*case.covered_words, *proposed)}
        form.words.data = "\n".join(words.values())
        form.file_ids.data = [file.id for file in held_back]
    return []


def _remove(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    case = reading.case
    files = [file for entry in case.entries if entry.side in KNOWING for file in entry.files]
    offer(form.file_ids, {file.id: name_file(case, file) for file in files})
    return []


def name_reports(case: Case) -> dict[int, str]:
    """Return what to call each report, by its place in the case, counted from 1."""
    names = {}
    for position, reported in enumerate(case.reports, 1):
        result = labels.name_result(reported.measure, on_undertaking=reported is not case)
        naming = _("identifies the member") if names_member(reported) else _("anonymous")
        names[position] = f"{position}. {result} ({case.number_of(reported)}, {naming})"
    return names


def _offer_reports(form: StepForm, case: Case, reports: Sequence[Reported]) -> None:
    """Ask which of these reports is meant, if the case has several. The newest is preselected."""
    if len(case.reports) == 1:
        del form.which
        return
    names = {position: name for position, name in name_reports(case).items() if case.reports[position - 1] in reports}
    offer(form.which, names | {0: _("All reports on this case")})
    if not form.is_submitted():
        form.which.data = max(names, default=0)


def _keep_back(form: StepForm, reading: CaseReading, at: Position) -> Notes:
    *earlier, newest = reading.case.reports
    reports = [reported for reported in earlier if reported.is_public or reported.publish_by]
    if at.report is not Report.KEPT_BACK:
        reports.append(newest)
    _offer_reports(form, reading.case, reports)
    # The case page advises withdrawing the anonymous report, which is seldom the newest.
    if may_be_guessed(reading.case) and not form.is_submitted():
        anonymous = [reported for reported in reports if reported.is_public and not names_member(reported)]
        form.which.data = reading.case.reports.index(anonymous[0]) + 1
    return []


def _restore(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    _offer_reports(form, reading.case, [reported for reported in reading.case.reports if reported.is_withdrawn])
    return []


def _report(_form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    """Say where the report will appear, if that is not on its own under the number of the case."""
    case = reading.case
    *earlier, newest = case.reports
    if any(each.is_public and each.report_number == newest.report_number for each in earlier):
        return [_("Your text will be added below the published report. Write only about the undertaking.")]
    if newest.report_number:
        return [
            _(
                "This report will be published separately, as case %(number)s, because only one of the two reports "
                "identifies the member. Do not repeat or refer to the earlier report. "
                "If readers could still guess that the two are connected, withdraw the anonymous report.",
                number=newest.report_number,
            )
        ]
    return []


def _back(_form: StepForm, reading: CaseReading, at: Position) -> Notes:
    if not at.undertaken or reading.case.undertaking.remedy:
        return []
    return [
        _(
            "The last ruling did not require a new undertaking. Do not refer a breach back to the panel if it has "
            "already been ruled on."
        )
    ]


def _letter(form: StepForm, reading: CaseReading, at: Position) -> Notes:
    possible = list_possible_letters(at)
    offer(form.what, {f"{side}:{kind}": labels.LETTERS[side, kind] for side, kind in possible})
    notes = []
    if reading.case.hides_scans and Side.COMPLAINANT in at.writers:
        form.text.description = ""
        notes.append(
            _(
                "If the letter is from the complainant, type in its contents but leave out their name. "
                "The member will not receive the scanned copy."
            )
        )
    if at.is_final and at.appeal_by and Step.APPEAL in possible.values():
        notes.append(
            _(
                "If the member's appeal is dated %(day)s or earlier, any suspended voting rights will be restored "
                "until the appeal is decided. All other measures will stay in effect.",
                day=shown(at.appeal_by),
            )
        )
    return notes


def _undo_letter(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    names = {}
    for letter in reversed(reading.case.entered_letters):
        writer = labels.SIDES[letter.side or Side.OFFICE]
        names[letter.id] = f"{labels.DONE[letter.step]} · {writer} · {shown(letter.dated_on or letter.on)}"
    offer(form.letter_id, names)
    return []


def _sent(form: StepForm, reading: CaseReading, _at: Position) -> Notes:
    """Say what the letter must hold, because the case may have grown since the copy was printed."""
    if not form.is_submitted():
        form.party.data = request.args.get("party", Side.MEMBER)
    untold = [notice for notice in reading.case.list_untold() if notice.side == form.party.data]
    if not untold:
        return []
    notice = untold[-1]
    return [
        _(
            "%(party)s: check that the copy you sent includes “%(step)s”, dated %(day)s.",
            party=labels.SIDES[notice.side],
            step=labels.DONE[notice.entry.step],
            day=shown(notice.entry.on),
        )
    ]


_FILLERS: Mapping[Step, Callable[[StepForm, CaseReading, Position], Notes]] = {
    Step.ADMIT: _admit,
    Step.CLAUSES: _admit,
    Step.LINK: _link,
    Step.COVER: _cover,
    Step.REMOVE: _remove,
    Step.CORRECT: _correct,
    Step.SEAT: _seat,
    Step.REPLACE: _replace,
    Step.DRAFT: _draft,
    Step.WRITE: _write,
    Step.LETTER: _letter,
    Step.SENT: _sent,
    Step.UNDO_LETTER: _undo_letter,
    Step.BACK: _back,
    Step.KEEP_BACK: _keep_back,
    Step.RESTORE: _restore,
    Step.REPORT: _report,
}
