"""What the complainant and the secretariat have put before a bench, and whether the member has answered it."""

from govern.conduct.models import Case, CaseEntry
from govern.conduct.rules.last_word import LastWord, Taken, read_last_word
from govern.conduct.rules.terms import BENCHES, RESPONSES, TO_RESPOND, Circle, Side, Step
from govern.conduct.rules.withholding import BLACK


def is_submission(entry: CaseEntry) -> bool:
    """Return whether this entry brings the bench something that the member must be able to answer."""
    if entry.held or entry.circle is not Circle.ALL:
        return False
    if entry.step in {Step.PASS_ON, Step.UNCOVER, Step.NAME}:
        return True
    # The secretariat brings cases of its own, and forwards what a patient sends it by post.
    is_opponents = entry.is_complainants or (entry.side is Side.OFFICE and entry.step is Step.WRITE)
    has_content = entry.text not in {"", BLACK} or bool(entry.files)
    return is_opponents and has_content


def last_submission_id(case: Case) -> int:
    """Return the key of the newest submission, or else of the entry with which the case began."""
    entries = [*case.entries[:1], *filter(is_submission, case.entries)]
    return entries[-1].id if entries else 0


def last_word_of(case: Case) -> LastWord:
    if case.state not in BENCHES:
        return LastWord()
    return read_last_word(_as_taken(entry) for entry in case.entries if not entry.is_undone)


def list_unanswered(case: Case) -> list[CaseEntry]:
    """Return the submissions that have reached the member since it last answered."""
    unanswered: list[CaseEntry] = []
    # What was held reaches the member when it is passed on, which can be after an answer.
    waiting: list[CaseEntry] = []
    for entry in case.entries:
        if entry.step is Step.PASS_ON:
            unanswered += [earlier for earlier in waiting if earlier not in unanswered]
        elif is_submission(entry):
            unanswered.append(entry)
            if entry.is_complainants:
                waiting.append(entry)
        elif _as_taken(entry).answers_all:
            unanswered = []
        if entry.step in {Step.ADMIT, Step.PASS_ON}:
            waiting = []
    return unanswered


def list_written(case: Case) -> frozenset[Side]:
    """Return the parties whose letter with a response was entered since they were last asked for one."""
    written: set[Side] = set()
    for entry in case.entries:
        if entry.is_letter and not entry.is_undone and entry.step in RESPONSES and entry.side:
            written.add(entry.side)
        written -= {notice.side for notice in entry.notices if notice.occasion in TO_RESPOND}
    return frozenset(written)


def _as_taken(entry: CaseEntry) -> Taken:
    is_notice = any(notice.side is Side.MEMBER for notice in entry.notices)
    return Taken(entry.step, entry.side, is_submission(entry), is_letter=entry.is_letter, is_notice=is_notice)
