"""What the words of somebody's minutes suggest. A suggestion only fills a form; it never marks anything."""

import re
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from govern.kernel.texts import fold
from govern.meetings.rules.hints import days_in
from govern.texts.layout import Piece
from govern.voting.votes.rules.minuted import StatedOutcome
from govern.voting.votes.rules.room import Numbers
from govern.words import any_of, pattern_of, words_of

_WORDS = {key: any_of(entries) for key, entries in words_of("minutes").items()}
DECIDED_LABELS = _WORDS["decision_label"]
ACTION_LABELS = _WORDS["task_label"]
_UNANIMOUS = _WORDS["unanimous"]
_DUE = re.compile(r"\b(?:by|até|antes del|hasta el) (\d{1,2}(?:st|nd|rd|th)? (?:de )?[^\W\d]+)(?:,? (?:de )?(\d{4}))?")
_DUE_IN_TURKISH = re.compile(r"\b(\d{1,2}[. ]\w+[. ]\d{4}) tarihine kadar")
_FIGURES = r"(?P<yes>\d{1,4}) (?:to|a|contra) (?P<no>\d{1,4})"
_DECISION_LABEL = re.compile(
    rf"[*_]{{0,2}}(?:{DECIDED_LABELS}),? ?(?:{_UNANIMOUS}|{_FIGURES})?[*_]{{0,2}}:[*_]{{0,2}}\s*", re.IGNORECASE
)
_MAY_HAVE_FAILED = re.compile(rf"\b(?:{_WORDS['failed']}|\w+m(?:edi|adi|emis|amis)\w*)\b|n['\u2019]t\b")
"""A negation or a word for rejecting, in folded text."""
_TASK_LABEL = re.compile(rf"[*_]{{0,2}}(?:{ACTION_LABELS})[*_]{{0,2}}:[*_]{{0,2}}\s*", re.IGNORECASE)

# These patterns read folded text.
_CARRIED = pattern_of("minutes", "carried")
_STILL_OPEN = re.compile(rf"\b(?:be \w+ed|{_WORDS['still_open']})\b|\?")
_COUNTS = {
    choice: re.compile(rf"\b(\d{{1,4}}) (?:{_WORDS['votes']} )?{_WORDS[choice]}\b")
    for choice in ("yes", "no", "abstain")
}
_ABSTAINED = pattern_of("minutes", "abstain")
_OWNER_COLUMN = pattern_of("minutes", "owner")
_OWNER_LABEL = re.compile(rf"\b{_WORDS['owner']} ?:")
_DUE_COLUMN = pattern_of("minutes", "due_column")
_ACTION_COLUMN = re.compile(rf"\b{_WORDS['task_column']}\b(?! by)|^is$")
_DECISION_COLUMN = pattern_of("minutes", "decision_column")
LONGEST_SUBJECT = 120
LINES_OF_A_TASK = 2
_BETWEEN_NAMES = words_of("minutes")["between_names"]


class SuggestedDecision(NamedTuple):
    text: str
    outcome: StatedOutcome | None
    figures: Numbers | None


def suggest_decision(words: str) -> SuggestedDecision:
    """Read "Decided, 4 to 1: ..." or "Motion carries". Only such a label is taken off the words."""
    label = _DECISION_LABEL.match(words)
    text = _capitalise(words[label.end() :]) if label else words
    folded = fold(text)
    figures = _read_counts(folded)
    if label and label["yes"]:
        figures = Numbers(int(label["yes"]), int(label["no"]), 0)

    # "Decision: the rise was not approved" has the label too, so the writer must choose the outcome.
    may_have_failed = _may_have_failed(text)
    says_carried = _CARRIED.search(folded) and not _STILL_OPEN.search(folded)
    if may_have_failed or not (label or says_carried):
        return SuggestedDecision(text, None, figures)
    if figures is None and re.search(_UNANIMOUS, words, re.IGNORECASE):
        return SuggestedDecision(text, StatedOutcome.UNANIMOUS, None)
    return SuggestedDecision(text, StatedOutcome.ADOPTED, figures)


def states_other_outcome(old: str, new: str) -> bool:
    """Return whether one text plainly says that a motion was adopted, and the other may say that it was not."""
    if suggest_decision(old).outcome:
        return _may_have_failed(new)
    return _may_have_failed(old) and suggest_decision(new).outcome is not None


def _may_have_failed(words: str) -> bool:
    return _MAY_HAVE_FAILED.search(_COUNTS["no"].sub("", fold(words))) is not None


def _read_counts(folded: str) -> Numbers | None:
    """Read "4 in favour, 1 against", but only if every figure is there, and there once."""
    yes, no, abstain = (_COUNTS[name].findall(folded) for name in ("yes", "no", "abstain"))
    if len(yes) != 1 or len(no) != 1 or len(abstain) != len(_ABSTAINED.findall(folded)):
        return None
    return Numbers(int(yes[0]), int(no[0]), sum(map(int, abstain)))


def find_other_count(words: str, figures: Numbers) -> str:
    """Return the words, such as "10 votes in favour", that give another count than these figures; or ""."""
    for choice, counted in (("yes", figures.yes), ("no", figures.no)):
        found = list(_COUNTS[choice].finditer(fold(words)))
        # Words with several counts are about several votes.
        if len(found) == 1 and int(found[0][1]) != counted:
            return found[0][0]
    return ""


def decision_words(piece: Piece) -> str:
    """Return the words of a paragraph or row. Of a row with a column of decisions, that and its short subject."""
    decision = _find_cell(piece, _DECISION_COLUMN)
    if not decision:
        return piece.words
    subject = next((cell for cell in piece.cells if any(map(str.isalpha, cell))), decision)
    if subject == decision or len(subject) > LONGEST_SUBJECT:
        return decision
    return f"{subject}\n\n{decision}"


class SuggestedTask(NamedTuple):
    """``owner`` and ``when`` are what the document says of those, whether or not it could be read."""

    words: str
    user_ids: list[int]
    due_on: date | None
    owner: str
    when: str


def read_task(piece: Piece, names: Mapping[int, str], held_on: date, following: Sequence[str] = ()) -> SuggestedTask:
    """Read a task from a paragraph or a row. ``names`` are those of the people who could have it, by account."""
    words = suggest_task(_find_cell(piece, _ACTION_COLUMN) or piece.words)
    # The owner is in its column, after its label, or at the start of the words.
    owner = _find_cell(piece, _OWNER_COLUMN)
    owners = owner or _OWNER_LABEL.split(fold(words))[-1]
    due_on = suggest_due_day(words, held_on)
    if when := _find_cell(piece, _DUE_COLUMN):
        days = [day for day in days_in(when) if day > held_on]
        due_on = days[0] if len(days) == 1 else suggest_due_day(f"by {when}", held_on)
    elif not piece.cells:
        when = _find_deadline([piece.words, *following[:LINES_OF_A_TASK]])
    return SuggestedTask(words, _read_leading_names(owners, names), due_on, owner, when)


def _find_deadline(lines: Sequence[str]) -> str:
    """Return the first "Deadline: ..." in these lines. It may be another task's, so it is asked about and not read."""
    for line in lines:
        for label in re.finditer(r"\b(\w+) ?:", line):
            if _DUE_COLUMN.fullmatch(fold(label[1])):
                return line[label.start() :][:LONGEST_SUBJECT]
    return ""


def _find_cell(piece: Piece, column: re.Pattern[str]) -> str:
    """Return a row's words in such a column. Of "Decision no." and "Decision", that with the longer words counts."""
    cells = [cell for head, cell in zip(piece.columns, piece.cells, strict=False) if column.search(fold(head))]
    return max(cells, key=len, default="")


def _read_leading_names(text: str, names: Mapping[int, str]) -> list[int]:
    """Return those with whose names a text begins, as in "Ana and Ben Cole to write". A shared name is nobody's."""
    name_words = {user_id: set(re.findall(r"\w+", fold(name))) for user_id, name in names.items()}
    known = set().union(*name_words.values())
    mentions: list[set[str]] = [set()]
    # "Ana's report" does not name Ana, so an apostrophe stays in its word.
    for word in re.findall(r"[\w'\u2019]+|[,;/&]", fold(text)):
        if word in _BETWEEN_NAMES or word in ",;/&":
            mentions.append(set())
        elif word in known:
            mentions[-1].add(word)
        else:
            break

    user_ids = []
    for mention in filter(None, mentions):
        meant = [user_id for user_id, words in name_words.items() if mention <= words]
        if len(meant) == 1:
            user_ids += meant
    return user_ids


def suggest_task(words: str) -> str:
    label = _TASK_LABEL.match(words) or _DECISION_LABEL.match(words)
    return _capitalise(words[label.end() :] if label else words).removesuffix(".")


def suggest_due_day(words: str, held_on: date) -> date | None:
    """Read "by 10 February 2027", or "by 1 March" as the next such day."""
    if due := _DUE_IN_TURKISH.search(words):
        return next((day for day in days_in(due[1]) if day >= held_on), None)
    due = _DUE.search(words)
    if due is None:
        return None
    years = [due[2]] if due[2] else [held_on.year, held_on.year + 1]
    days = [day for year in years for day in days_in(f"{due[1]} {year}")]
    return next((day for day in days if day >= held_on), None)


def _capitalise(text: str) -> str:
    first_word, _space, _rest = text.partition(" ")
    # A name such as "eHealth" stays as it is.
    return text[0].upper() + text[1:] if first_word.isalpha() and first_word.islower() else text
