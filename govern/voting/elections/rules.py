"""What elections and other votes between options ask, and what their counts mean. Pure."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any
from unicodedata import normalize

from govern.counting.ballots import Ballots
from govern.counting.command import count_ballots
from govern.counting.motion import QuorumResult
from govern.counting.numbers import decimals
from govern.counting.result import CountResult
from govern.counting.rule import Rule
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message, ngettext
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.terms import (
    HELD,
    METHODS,
    REPEATED_TIE,
    Terms,
    further_faults,
    majority_words,
    method_faults,
    reserved_words,
)
from govern.voting.votes.rules.ballots import BallotPaper, Content, ContentKind
from govern.voting.votes.rules.lifecycle import Choice

# --- Votes between options: what may be prepared, what is frozen at opening, the lot, and what a count means. Pure.
#
# A *contest* asks to choose: persons for the seats of a body, one proposal out of several, or projects within a budget.

MOST_OPTIONS = 500
MOST_SEATS = 100
HIGHEST_SCORE = 100
LONGEST_LABEL = 200
TELLERS = 2
SMALLEST_GROUP = 5
"""Figures by college are shown for groups of at least this many ballots, so that nobody's ballot shows through."""
FORMAT = "govern-contest/1"
WITH_CONDITIONS = "govern-contest/2"


class Asked(StrEnum):
    """What the options of a contest are."""

    PERSONS = "persons"
    PROPOSALS = "proposals"
    PROJECTS = "projects"


class Method(StrEnum):
    """How the ballots are counted; the names are those of ``govern count``."""

    PLURALITY = "plurality"
    APPROVAL = "approval"
    SCORE = "score"
    IRV = "irv"
    STV_SCOTTISH = "stv-scottish"
    STV_MEEK = "stv-meek"
    SCHULZE = "schulze"
    RANKED_PAIRS = "ranked-pairs"
    EQUAL_SHARES = "equal-shares"


class Standing(StrEnum):
    """Where a nomination stands. Proposals and projects are accepted from the start: nobody has to agree to them."""

    NOMINATED = "nominated"
    ACCEPTED = "accepted"
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"


class Order(StrEnum):
    """In which order the ballot shows the options, the same for everybody."""

    FIXED = "fixed"
    RANDOM = "random"


MARKED = frozenset({Method.PLURALITY, Method.APPROVAL, Method.EQUAL_SHARES})
EQUAL_RANKS = frozenset({Method.SCHULZE, Method.RANKED_PAIRS})


@dataclass(frozen=True, slots=True)
class OptionDraft:
    """An option as it is entered. ``cost_minor`` in minor units of the cluster's currency, projects only.

    ``college``: the college it may fill a reserved seat of; ``user_id``: the person, so that a seat can be given to it.
    """

    label: str
    detail: str = ""
    sponsor: str = ""
    college: str = ""
    cost_minor: int = 0
    user_id: int | None = None


@dataclass(frozen=True, slots=True)
class ContestDraft:
    """A contest as it is prepared.

    ``most``: marks or ranks allowed on a ballot, None for as many as there are options; ``reserved``: college code to
    seats; ``electorate``: the college that votes, "" for the whole body; ``budget_minor``: projects only;
    ``body_id``: the body whose seats are filled; ``public_input``: words nobody could know before, for the lot.
    """

    asked: Asked
    method: Method
    options: Sequence[OptionDraft]
    seats: int = 1
    most: int | None = None
    top: int = 5
    order: Order = Order.FIXED
    electorate: str = ""
    reserved: Mapping[str, int] = field(default_factory=dict)
    budget_minor: int = 0
    body_id: int | None = None
    public_input: str = ""


def noticed(draft: ContestDraft) -> ContestDraft:
    """What notice is given of: persons are nominated, and the words for the lot entered, until the vote opens."""
    return replace(draft, options=() if draft.asked is Asked.PERSONS else draft.options, public_input="")


def content_kind(method: Method) -> ContentKind:
    if method in MARKED:
        return ContentKind.APPROVE
    return ContentKind.SCORES if method is Method.SCORE else ContentKind.RANKING


def check_contest(draft: ContestDraft, colleges: Collection[str]) -> None:
    """InputError with every fault of a draft; ``colleges``: the codes there are."""
    faults = [*_shape_faults(draft), *_option_faults(draft, colleges), *_reserve_faults(draft, colleges)]
    if faults:
        raise InputError(faults)


def _shape_faults(draft: ContestDraft) -> list[str]:
    projects = draft.asked is Asked.PROJECTS
    checks = {
        _("Enter 1 to %(most)s seats.", most=MOST_SEATS): 1 <= draft.seats <= MOST_SEATS,
        _("Equal shares is for projects within a budget. Choose another method."): (
            projects or draft.method is not Method.EQUAL_SHARES
        ),
        _("Projects are chosen by equal shares. Choose that method."): (
            not projects or draft.method is Method.EQUAL_SHARES
        ),
        _("Enter the budget for the projects."): not projects or draft.budget_minor > 0,
        _("Enter a highest score from 1 to %(most)s.", most=HIGHEST_SCORE): (
            draft.method is not Method.SCORE or 1 <= draft.top <= HIGHEST_SCORE
        ),
        _("A ballot marks at least one option. Leave the limit empty for no limit."): draft.most is None
        or draft.most >= 1,
        _("By plurality a ballot marks one option. Choose approval for several."): (
            draft.method is not Method.PLURALITY or draft.most in {None, 1}
        ),
    }
    return [said for said, holds in checks.items() if not holds]


def _option_faults(draft: ContestDraft, colleges: Collection[str]) -> list[str]:
    labels = [option.label for option in draft.options]
    faults: list[str] = [
        _("%(name)s is entered twice. Give each option its own name.", name=n) for n in _doubled(labels)
    ]
    faults += [_("Option %(row)s: enter a name.", row=at) for at, label in enumerate(labels, 1) if not label.strip()]
    faults += [
        _("%(name)s: the name is longer than %(most)s characters.", name=f"{label[:40]}...", most=LONGEST_LABEL)
        for label in labels
        if len(label) > LONGEST_LABEL
    ]
    faults += [
        _("%(name)s: there is no college %(college)s.", name=option.label, college=option.college)
        for option in draft.options
        if option.college and option.college not in colleges
    ]
    if draft.asked is Asked.PROJECTS:
        free = [option.label for option in draft.options if option.cost_minor <= 0]
        faults += [_("%(name)s: enter a cost above 0.", name=label) for label in free]
    if len(labels) > MOST_OPTIONS:
        faults.append(_("A vote has at most %(most)s options.", most=MOST_OPTIONS))
    people = [option.user_id for option in draft.options if option.user_id is not None]
    if len(people) != len(set(people)):
        faults.append(_("One person is entered twice. Nominate each person once."))
    return faults


def plain_label(label: str) -> str:
    """The name as it is kept: one that looks the same on paper is the same, whatever it was typed on."""
    return " ".join(normalize("NFC", label).split())


def _doubled(labels: Sequence[str]) -> list[str]:
    plain = [plain_label(label) for label in labels]
    return sorted({label for label in plain if label and plain.count(label) > 1})


def surely_vacant(draft: ContestDraft) -> dict[str, int]:
    """Seats that stay vacant even if every option is elected, by college as in ``vacancies``."""
    if draft.asked is Asked.PROJECTS:
        return {}
    return vacancies(draft.seats, draft.reserved, [option.college for option in draft.options])


def _reserve_faults(draft: ContestDraft, colleges: Collection[str]) -> list[str]:
    reserved = {college: seats for college, seats in draft.reserved.items() if seats}
    unknown = [each for each in (*reserved, draft.electorate) if each and each not in colleges]
    faults: list[str] = [_("There is no college %(college)s.", college=college) for college in unknown]
    if any(seats < 0 for seats in reserved.values()):
        faults.append(_("A number of reserved seats cannot be negative."))
    if (number := sum(reserved.values())) > draft.seats:
        faults.append(
            _("%(reserved)s seats are reserved, but there are %(seats)s.", reserved=number, seats=draft.seats)
        )
    return faults + method_faults(draft.method, draft.seats, reserved=bool(reserved))


def check_bylaw(draft: ContestDraft, terms: Terms) -> None:
    """RuleBrokenError unless the election is held as its by-law says; a by-law for motions leaves the method open."""
    faults = [] if draft.asked is Asked.PROJECTS else further_faults(draft.method, terms)
    if faults := faults + ([] if terms.method == "motion" else _bylaw_faults(draft, terms)):
        raise RuleBrokenError(*faults, _("Change the vote, or choose another rule."))


def _bylaw_faults(draft: ContestDraft, terms: Terms) -> list[str]:
    faults: list[str] = []
    if draft.method != terms.method:
        faults.append(_("By its rule the method is: %(method)s.", method=METHODS[terms.method]))
    if draft.asked is not Asked.PROJECTS and draft.seats != terms.seats:
        faults.append(_("By its rule the number of seats is %(seats)s.", seats=terms.seats))
    faults += [
        _("By its rule the seats reserved for college %(college)s are %(seats)s.", seats=seats, college=college)
        for college, seats in terms.reserved
        if draft.reserved.get(college, 0) != seats
    ]
    return faults


def check_answer(standing: Standing, *, prepared: bool) -> None:
    """A nomination is answered before the vote opens; until then the answer can be changed."""
    if not prepared:
        raise RuleBrokenError(_("Nominations are closed: this vote has opened or was withdrawn."))
    if standing not in {Standing.ACCEPTED, Standing.DECLINED}:
        raise InputError(_("Accept or decline the nomination."))


def check_ready(options: Sequence[tuple[str, Standing]]) -> None:
    """Before opening everybody nominated has answered, and somebody stands."""
    waiting = [label for label, standing in options if standing is Standing.NOMINATED]
    if waiting:
        raise RuleBrokenError(
            _("%(names)s have not answered yet. Record the answer, or remove the nomination.", names=waiting)
        )
    if not any(standing is Standing.ACCEPTED for _label, standing in options):
        raise RuleBrokenError(_("This vote has no options yet. Add one first."))


def seed_of(rule_hash: str, text_hash: str, roll_hash: str, public_input: str) -> str:
    """The seed of every lot of a contest: SHA-256 of the canonical JSON of what is frozen, and the public input."""
    return digest({"rule": rule_hash, "text": text_hash, "roll": roll_hash, "public_input": public_input})


def draw(seed: str, purpose: str, labels: Sequence[str]) -> list[int]:
    """The options (numbers from 1 on) in the order of the lot: by SHA-256 of ``seed|purpose|number|label``.

    ``purpose``: "tie" (first wins a tie) or "order" (as the ballot shows them).
    """
    hashes = {n: sha256_hex(f"{seed}|{purpose}|{n}|{label}".encode()) for n, label in enumerate(labels, 1)}
    return sorted(hashes, key=hashes.__getitem__)


def commitment_of(vote_id: int, elector: str, content: bytes, salt: str) -> str:
    """What the audit log keeps of an option ballot: a hash that says nothing without the salt."""
    return sha256_hex(f"{salt}|{vote_id}|{elector}|".encode() + content)


def vacancies(seats: int, reserved: Mapping[str, int], elected: Sequence[str]) -> dict[str, int]:
    """Seats nobody was elected to, by the college they are reserved for ("" for any): never filled from another.

    ``elected``: the college of each elected person, "" where it has none.
    """
    left = {college: max(0, number - elected.count(college)) for college, number in reserved.items()}
    left[""] = seats - len(elected) - sum(left.values())
    return {college: number for college, number in left.items() if number > 0}


def shown_groups(sizes: Mapping[str, int]) -> set[str]:
    """The groups whose figures can be shown: none below ``SMALLEST_GROUP``, and the rest not by subtraction either."""
    shown = {group for group, size in sizes.items() if size >= SMALLEST_GROUP}
    hidden = sum(size for group, size in sizes.items() if group not in shown)
    while shown and 0 < hidden < SMALLEST_GROUP:
        smallest = min(shown, key=lambda group: (sizes[group], group))
        shown.discard(smallest)
        hidden += sizes[smallest]
    return shown if len(shown) > 1 or len(sizes) > 1 else set()


# --- From a frozen contest and its ballots to a verdict: one code for the page, the decision and who verifies. Pure.
#
# A frozen contest is the object made by ``freeze``; all a count needs stands in it.

HUNDREDTHS = 2
Frozen = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class ContestResult:
    """A count and what it means.

    ``outcome``: elected, chosen, selected, further_ballot, vacant, tied or no_quorum.
    ``vacant``: seats nobody was elected to, by the college they are reserved for ("" for any).
    """

    outcome: str
    count: CountResult
    quorum: tuple[QuorumResult, ...]
    vacant: Mapping[str, int]

    def to_dict(self) -> dict[str, object]:
        return {
            "outcome": self.outcome,
            "count": self.count.to_dict(),
            "quorum": [each.to_dict() for each in self.quorum],
            "vacant": dict(self.vacant),
        }


Conditions = Mapping[str, Any]
"""The keys of a ballots file that statutes add to the method; ``ballot`` beside them: 2 for the second, and so on."""


def first_conditions(draft: ContestDraft, terms: Terms, limits: Sequence[Mapping[str, Any]]) -> Conditions:
    """What by-law and body ask of a first ballot."""
    if draft.asked is Asked.PROJECTS:
        return {}
    asked = {"majority": terms.majority != "none" and terms.majority, "repeat_tie": terms.repeat_tie, "limits": limits}
    return {name: value for name, value in asked.items() if value}


def further_conditions(frozen: Frozen, winners: Collection[str], why: str) -> Conditions:
    """What a ballot leaves to the next: the most votes win, a tie is repeated once, the winners' seats count."""
    before = conditions_of(frozen)
    limits = [
        limit | {"seats": limit["seats"] - sum(name in winners for name in limit["options"])}
        for limit in before.get("limits", ())
    ]
    repeats = {"repeat_tie": True} if before.get("repeat_tie") and why != "tie" else {}
    return {"ballot": before.get("ballot", 1) + 1, "limits": limits} | repeats


def conditions_of(frozen: Frozen) -> Conditions:
    found: Conditions = frozen.get("conditions", {})
    return found


def _as_they_bind(conditions: Conditions, draft: ContestDraft) -> dict[str, Any]:
    """The conditions for those who stand, without limits that nobody could exceed."""
    labels = [option.label for option in draft.options]
    limits = [
        limit | {"options": theirs}
        for limit in conditions.get("limits", ())
        if min(len(theirs := [name for name in limit["options"] if name in labels]), draft.seats) > limit["seats"]
    ]
    alone = draft.asked is Asked.PERSONS and len(labels) == 1
    return {name: value for name, value in {**conditions, "limits": limits, "for_and_against": alone}.items() if value}


def freeze(draft: ContestDraft, counting: str, conditions: Conditions | None = None) -> dict[str, object]:
    """What is frozen at opening. ``draft.options``: those that stand, which are numbered from 1 on in this order."""
    binding = _as_they_bind(conditions or {}, draft)
    return {
        "format": FORMAT,
        "asked": draft.asked.value,
        "method": draft.method.value,
        "seats": draft.seats,
        "most": draft.most,
        "top": draft.top if draft.method is Method.SCORE else 0,
        "equal": draft.method in EQUAL_RANKS,
        "order": draft.order.value,
        "electorate": draft.electorate,
        "counting": counting,
        "reserved": [{"college": college, "seats": seats} for college, seats in sorted(draft.reserved.items())],
        "options": [
            {
                "number": number,
                "label": option.label,
                "detail": option.detail,
                "sponsor": option.sponsor,
                "college": option.college,
                "cost_minor": option.cost_minor,
            }
            for number, option in enumerate(draft.options, 1)
        ],
        "budget_minor": draft.budget_minor,
    } | ({"format": WITH_CONDITIONS, "conditions": binding} if binding else {})


def paper_of(frozen: Frozen) -> BallotPaper:
    if conditions_of(frozen).get("for_and_against"):
        return BallotPaper(ContentKind.CHOICE, labels_of(frozen))
    method = Method(frozen["method"])
    most = 1 if method is Method.PLURALITY else frozen["most"]
    return BallotPaper(content_kind(method), labels_of(frozen), most, frozen["top"], frozen["equal"])


def labels_of(frozen: Frozen) -> tuple[str, ...]:
    return tuple(option["label"] for option in frozen["options"])


def head_of(
    frozen: Frozen,
    title: str,
    tie_order: Sequence[int],
    withdrawn: Collection[str] = (),
    counted: Mapping[str, Any] | None = None,
) -> dict[str, object]:
    """A ballots file (``govern-ballots/1``) up to its ballots, which are to be added last."""
    labels = labels_of(frozen)
    head: dict[str, object] = {
        "format": "govern-ballots/1",
        "title": title,
        "seats": frozen["seats"],
        "options": list(labels),
        "tie_order": [labels[number - 1] for number in tie_order],
    }
    head |= {name: value for name, value in conditions_of(frozen).items() if name != "ballot"}
    if withdrawn:
        head["withdrawn"] = [label for label in labels if label in withdrawn]
    if counted:
        head["counted"] = counted
    if frozen["reserved"]:
        colleges = {option["label"]: option["college"] for option in frozen["options"]}
        head["reserved"] = [
            {"seats": each["seats"], "options": [label for label in labels if colleges[label] == each["college"]]}
            for each in frozen["reserved"]
        ]
    if frozen["method"] == Method.EQUAL_SHARES:
        costs = {option["label"]: option["cost_minor"] for option in frozen["options"]}
        head["budget"] = decimals(frozen["budget_minor"], HUNDREDTHS)
        head["costs"] = {label: decimals(cost, HUNDREDTHS) for label, cost in costs.items()}
    return head


def named(content: Content, labels: Sequence[str]) -> dict[str, object]:
    """A content as a ballots file says it: by names."""
    (kind, value), *_none = content.items()
    if kind == ContentKind.CHOICE:
        return {"against" if value == Choice.NO else "approve": [] if value == Choice.ABSTAIN else list(labels)}
    if isinstance(value, dict):
        return {kind: {labels[int(number) - 1]: score for number, score in value.items()}}
    if kind == "ranking":
        return {kind: [[labels[number - 1] for number in rank] for rank in value]}  # type: ignore[attr-defined]  # a list of ranks
    return {kind: [labels[number - 1] for number in value]}  # type: ignore[attr-defined]  # a list of numbers


def count_contest(frozen: Frozen, ballots: Ballots) -> CountResult:
    """Count by the frozen method; CountingError when the ballots cannot be counted so."""
    return count_ballots(ballots, frozen["method"], frozen["seats"])


def conclude(frozen: Frozen, count: CountResult, quorum: Sequence[QuorumResult]) -> ContestResult:
    """What the count means: without quorum nothing, with an open tie nothing final."""
    colleges = {option["label"]: option["college"] for option in frozen["options"]}
    vacant: Mapping[str, int] = {}
    if frozen["asked"] == Asked.PERSONS and not count.ties and "further" not in count.figures:
        reserved = {each["college"]: each["seats"] for each in frozen["reserved"]}
        vacant = vacancies(frozen["seats"], reserved, [colleges[name] for name in count.winners])
    return ContestResult(_outcome(frozen, count, quorum), count, tuple(quorum), vacant)


def _outcome(frozen: Frozen, count: CountResult, quorum: Sequence[QuorumResult]) -> str:
    if not all(each.holds for each in quorum):
        return "no_quorum"
    further = "further" in count.figures
    if further and not count.winners:
        return "further_ballot"
    if count.ties and not further:
        return "tied"
    if not count.winners:
        return "vacant"
    return {Asked.PERSONS: "elected", Asked.PROPOSALS: "chosen", Asked.PROJECTS: "selected"}[Asked(frozen["asked"])]


# --- What the certificate of a vote between options says: what was asked, the lot, who won, and the figures. Pure.

COMMON = frozenset({"count", "method", "seats", "winners", "ties", "steps"})
"""Parts of a count that every method has; the rest are the method's own figures."""


def question_of(frozen: Frozen, rule: Rule, noun: str) -> list[str]:
    """How it was decided, in sentences; ``noun``: members or seats."""
    said = rule.quorums(noun)
    if frozen["electorate"]:
        said.append(_("Only members of college %(college)s vote.", college=frozen["electorate"]))
    said += places_words(frozen["asked"], frozen["seats"])
    said += [_("Method: %(method)s.", method=METHODS[frozen["method"]]), HELD[frozen["method"]]]
    said += reserved_words([(each["college"], each["seats"]) for each in frozen["reserved"]], None)
    return [*said, *conditions_words(frozen)]


def conditions_words(frozen: Frozen) -> list[Message]:
    """What is needed to be elected, the limits, and what a tie leads to."""
    conditions, said = conditions_of(frozen), list[Message]()
    if conditions.get("for_and_against"):
        said.append(_("One person stands, and needs more votes for than against."))
        if conditions.get("majority") == "all":
            said.append(majority_words("all")[0])
    else:
        said += majority_words(conditions.get("majority", "none"))
        lot = _("A tie is decided by a lot, drawn and published when the vote opens.")
        said.append(REPEATED_TIE if conditions.get("repeat_tie") else lot)
    return said + limits_words(frozen)


def limits_words(frozen: Frozen) -> list[Message]:
    """Who cannot all be elected, because they act for one organisation."""
    return [
        _(
            "Seats that %(name)s can still get: %(seats)s. Its candidates: %(names)s.",
            name=limit["name"],
            seats=limit["seats"],
            names="; ".join(limit["options"]),
        )
        for limit in conditions_of(frozen).get("limits", ())
    ]


def places_words(asked: str, seats: int) -> list[Message]:
    """How many are elected or chosen; of projects as many as the budget pays for."""
    if asked == Asked.PERSONS:
        return [ngettext("%(num)s seat to fill.", "%(num)s seats to fill.", seats)]
    return [ngettext("%(num)s is chosen.", "%(num)s are chosen.", seats)] if asked == Asked.PROPOSALS else []


def contest_to_dict(frozen: Frozen, result: Mapping[str, Any], lot: Mapping[str, Any]) -> dict[str, object]:
    """What was decided, out of the frozen question, the stored result and the published lot.

    ``lot``: public_input, seed, and tie_order as numbers of options. Without quorum nobody has won.
    """
    count, options = result["count"], frozen["options"]
    labels = {option["number"]: option["label"] for option in options}
    return {
        "asked": frozen["asked"],
        "method": frozen["method"],
        "seats": frozen["seats"],
        "electorate": frozen["electorate"],
        "reserved": frozen["reserved"],
        "budget_minor": frozen["budget_minor"],
        "options": [{name: option[name] for name in ("label", "college", "cost_minor")} for option in options],
        "winners": [] if result["outcome"] == "no_quorum" else count["winners"],
        "ties": count["ties"],
        "vacant": result["vacant"],
        "figures": {name: value for name, value in count.items() if name not in COMMON},
        "lot": {
            "public_input": lot["public_input"],
            "seed": lot["seed"],
            "tie_order": [labels[number] for number in lot["tie_order"]],
        },
    }


# --- Hands or papers that are added up in the room.


@dataclass(frozen=True, slots=True)
class RoomCount:
    """``marks``: by name of the option; ``valid``: the ballots that are not blank; ``tellers``: who counted papers."""

    marks: Mapping[str, int]
    valid: int
    blank: int = 0
    invalid: int = 0
    tellers: Sequence[str] = ()


def is_added_up(frozen: Frozen) -> bool:
    """Whether totals alone give the result, so that hands or papers can be counted by numbers."""
    totals = frozen["method"] in {Method.PLURALITY, Method.APPROVAL} or paper_of(frozen).kind is ContentKind.CHOICE
    return totals and frozen["counting"] == "heads"


def check_room_count(frozen: Frozen, count: RoomCount, voters: int, *, on_paper: bool) -> None:
    """InputError where the numbers cannot be those of ``voters`` people in the room."""
    paper, faults = paper_of(frozen), list[str]()
    marks, cast = sum(count.marks.values()), count.valid + count.blank + count.invalid
    if min(count.valid, count.blank, count.invalid, *count.marks.values()) < 0:
        faults.append(_("Enter numbers from 0 on."))
    if cast > voters:
        faults.append(
            _(
                "You counted %(counted)s ballots, but %(voters)s in the room can cast one. Count again, or correct "
                "who is in the room.",
                counted=cast,
                voters=voters,
            )
        )
    least = 0 if paper.kind is ContentKind.CHOICE else count.valid
    if max(count.marks.values()) > count.valid or not least <= marks <= count.valid * paper.limit:
        faults.append(
            _("These %(marks)s marks cannot stand on %(valid)s ballots. Count again.", marks=marks, valid=count.valid)
        )
    tellers = {plain_label(name).casefold() for name in count.tellers} - {""}
    if on_paper and (len(tellers) < TELLERS or tellers & {label.casefold() for label in paper.labels}):
        faults.append(_("Name two tellers who are no candidates."))
    if faults:
        raise InputError(faults)
