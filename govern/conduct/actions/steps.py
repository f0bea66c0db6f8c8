"""The one way in which a side changes a case."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from govern.conduct.actions import benches, complaints, remedies, reports
from govern.conduct.actions.keeping import Doing, Hand, add_entry, changing, close
from govern.conduct.models import Case, CaseEntry, Sitter
from govern.conduct.queries.cases import position_of
from govern.conduct.rules.procedure import READERS, Outcome, Side, Step, check_step
from govern.conduct.rules.rulings import names_in
from govern.kernel.errors import InputError, NotAllowedError
from govern.kernel.messages import gettext as _
from govern.services.files.rules import Checked

EFFECTS: Mapping[Step, Callable[..., None]] = {
    Step.ADMIT: complaints.admit,
    Step.REFUSE: lambda doing: close(doing.case, Outcome.REFUSED),
    Step.CORRECT: complaints.correct,
    Step.WRITE: complaints.write,
    Step.NAME: complaints.show_name,
    Step.SETTLE: complaints.settle,
    Step.DISAGREE: complaints.disagree,
    Step.ANSWER: complaints.answer,
    Step.WITHDRAW: lambda doing: close(doing.case, Outcome.WITHDRAWN),
    Step.REOPEN: complaints.reopen,
    Step.END: complaints.end,
    Step.EXTEND: complaints.extend,
    Step.PAUSE: complaints.pause,
    Step.RESUME: complaints.resume,
    Step.SEAT: benches.seat,
    Step.STAND_IN: benches.stand_in,
    Step.REPLACE: benches.replace,
    Step.STEP_DOWN: benches.step_down,
    Step.DRAFT: benches.draft,
    Step.CONFIRM: benches.confirm,
    Step.GO_ON: remedies.go_on,
    Step.ACCEPT: remedies.accept,
    Step.APPEAL: remedies.appeal,
    Step.LETTER: remedies.appeal,
    Step.DROP_APPEAL: remedies.drop_appeal,
    Step.PROVE: remedies.prove,
    Step.KEPT: remedies.confirm_kept,
    Step.NOT_KEPT: remedies.return_proof,
    Step.BACK: remedies.send_back,
    Step.REPORT: reports.write_report,
    Step.SEEN: reports.note_seen,
    Step.PUBLISH: reports.publish,
    Step.KEEP_BACK: reports.keep_back,
    Step.PLEAD: reports.plead,
    Step.PROPOSE: reports.propose_exclusion,
    Step.EXCLUDE: reports.exclude,
}


def take(hand: Hand, case: Case, step: Step, text: str = "", files: Sequence[Checked] = (), **given: Any) -> None:
    """Take a step, with what its effect asks for; RuleBrokenError where it is not this side's, or not now."""
    if hand.side is None:
        raise NotAllowedError
    with changing(case, hand):
        check_step(position_of(case), step, hand.side)
        if hand.side is Side.OFFICE and all(each.user_id != hand.user_id for each in case.sitters):
            case.sitters.append(Sitter(user_id=hand.user_id, side=Side.OFFICE))
        entry = add_entry(case, hand, step, text, files)
        EFFECTS[step](Doing(hand, case, entry), **given)
        _check_name_withheld(case, entry)


def _check_name_withheld(case: Case, entry: CaseEntry) -> None:
    """Only the office is stopped: to any other side the refusal would confirm a guess."""
    passed_on = entry.side is Side.OFFICE and Side.MEMBER in READERS[entry.circle]
    if passed_on and not case.name_shown and names_in(entry.text, [case.name, case.email]):
        raise InputError(_("The member must not learn who complained. Write “the complainant” instead."))
