"""Steps of the secretariat that wait for a second person."""

import json
from collections.abc import Mapping
from typing import Any

from govern.conduct.actions.changes import StepInProgress, wake_case
from govern.conduct.models import Case
from govern.conduct.rules.procedure import ABOUT_DATA
from govern.conduct.rules.terms import Circle, Step
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _


def store_request(move: StepInProgress, step: Step, given: Mapping[str, Any]) -> None:
    """Store a step with the fields of its form, to be taken when somebody else approves it."""
    case = move.case
    if case.asked_step is not None:
        raise RuleBrokenError(
            _("Another request is waiting for a second person's approval. It must be answered or withdrawn first.")
        )
    case.asked_step = step
    case.asked_by = move.author.user_id
    case.asked_with = json.dumps(given, ensure_ascii=False)
    move.entry.circle = _readers_of(step)
    wake_case(case)


def answer_request(move: StepInProgress, *, seen: int) -> tuple[Step, dict[str, Any]]:
    """End the request that stood on the page as the entry ``seen``, and return its step and fields."""
    case = move.case
    step = case.asked_step
    if step is None or case.request is None or case.request.id != seen:
        raise InputError(_("The request has changed. Read it, then submit this form again."))
    given = read_request(case)
    move.entry.circle = _readers_of(step)
    forget_request(case)
    return step, given


def read_request(case: Case) -> dict[str, Any]:
    return dict(json.loads(case.asked_with or "{}"))


def forget_request(case: Case) -> None:
    case.asked_step = case.asked_by = case.asked_with = None


def _readers_of(step: Step) -> Circle:
    # Whoever holds the private link at present may be a stranger.
    return Circle.OFFICE if step in ABOUT_DATA else Circle.ALL
