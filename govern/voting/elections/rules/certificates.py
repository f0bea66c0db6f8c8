"""What the certificate of a vote between options says: the question, the lot, the winners and the figures."""

from collections.abc import Mapping
from typing import Any

from govern.counting.rule import Rule
from govern.kernel.messages import Message, ngettext
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.choices import METHOD_EXPLANATIONS, METHODS, REPEATED_TIE, WITH_MAJORITY
from govern.voting.bylaws.rules.terms import majority_words, reserved_words
from govern.voting.elections.rules.contests import OptionKind
from govern.voting.elections.rules.freezing import Frozen, Particulars, conditions_of, particulars_of

COMMON_FIGURES = frozenset({"count", "method", "seats", "winners", "ties", "steps"})
"""Parts of a count that every method has; the rest are the method's own figures."""


def question_of(frozen: Frozen, rule: Rule, noun: str) -> list[str]:
    """Return how the contest is decided, in sentences. ``noun`` is what the electors are called: members or seats."""
    sentences = rule.quorums(noun)
    if frozen["electorate"]:
        sentences.append(_("Only members of college %(college)s vote.", college=frozen["electorate"]))
    sentences += office_words(particulars_of(frozen))
    sentences += places_words(frozen["asked"], frozen["seats"])
    method, explanation = method_words(frozen)
    sentences += [_("Method: %(method)s.", method=method), explanation]
    sentences += reserved_words([(reserve["college"], reserve["seats"]) for reserve in frozen["reserved"]], None)
    return [*sentences, *conditions_words(frozen)]


def office_words(particulars: Particulars) -> list[Message]:
    """Return the sentence that says which office or whose seats an election fills, if it fills any."""
    if particulars.get("office"):
        return [_("Office to fill: %(office)s (%(body)s).", office=particulars["office"], body=particulars["body"])]
    if not particulars.get("body"):
        return []
    sentences = [_("Those who are elected get a seat in this body: %(body)s.", body=particulars["body"])]
    if particulars.get("new_seats"):
        sentences.append(new_seats_words(particulars["new_seats"]))
    return sentences


def new_seats_words(number: int) -> Message:
    return ngettext(
        "This election adds %(num)s seat to the body.", "This election adds %(num)s seats to the body.", number
    )


def method_words(frozen: Frozen) -> tuple[Message, Message]:
    """Return the name and the explanation of the method. They say "most marks win" only where that is all."""
    method = frozen["method"]
    conditions = conditions_of(frozen)
    if method in WITH_MAJORITY and (conditions.get("majority") or conditions.get("for_and_against")):
        return WITH_MAJORITY[method]
    return METHODS[method], METHOD_EXPLANATIONS[method]


def conditions_words(frozen: Frozen) -> list[Message]:
    """Return the sentences that say what is needed to be elected, what a tie leads to, and the limits of seats."""
    conditions = conditions_of(frozen)
    sentences: list[Message] = []
    if conditions.get("for_and_against"):
        sentences.append(_("One person stands, and needs more votes for than against."))
        if conditions.get("majority") == "all":
            # The other sentences about a majority describe the run-off, and a single candidate has none.
            majority_needed, *_run_off = majority_words("all")
            sentences.append(majority_needed)
    else:
        sentences += majority_words(conditions.get("majority", "none"))
        if conditions.get("repeat_tie"):
            sentences.append(REPEATED_TIE)
        else:
            sentences.append(_("A tie is decided by a lot, drawn and published when the vote opens."))
    return sentences + limits_words(frozen)


def limits_words(frozen: Frozen) -> list[Message]:
    """Return a sentence for each organisation that has more candidates than it may get seats."""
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
    """Return the sentence that says how many win. There is none for projects, where the budget decides that."""
    if asked == OptionKind.PERSONS:
        return [ngettext("%(num)s seat to fill.", "%(num)s seats to fill.", seats)]
    if asked == OptionKind.PROPOSALS:
        return [ngettext("%(num)s is chosen.", "%(num)s are chosen.", seats)]
    return []


def contest_to_dict(frozen: Frozen, result: Mapping[str, Any], lot: Mapping[str, Any]) -> dict[str, object]:
    """Return what a certificate says of a contest, from the frozen question, the stored result and the lot.

    ``lot`` has the public input, the seed, and the tie order as numbers of options. Without a quorum nobody has won.
    """
    count = result["count"]
    options = frozen["options"]
    labels = {option["number"]: option["label"] for option in options}
    figures = {name: value for name, value in count.items() if name not in COMMON_FIGURES}
    if "ballots" in result:
        figures["ballots"] = result["ballots"]
    particulars = {"particulars": frozen["particulars"]} if "particulars" in frozen else {}
    return {
        **particulars,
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
        "figures": figures,
        "lot": {
            "public_input": lot["public_input"],
            "seed": lot["seed"],
            "tie_order": [labels[number] for number in lot["tie_order"]],
        },
    }
