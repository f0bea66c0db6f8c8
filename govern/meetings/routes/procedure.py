"""The sentences in which minutes say who was there at each moment, and how each vote was held."""

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext

from govern.meetings.models import Meeting
from govern.meetings.routes.labels import took_part_words
from govern.meetings.rules.presence import Quorum
from govern.meetings.rules.roll_calls import OLD_SETTLING_IN, SECOND_CALL
from govern.voting.elections.rules.particulars import Candidate, seat_words
from govern.web import formats

WAYS = {
    "online": _l("The vote was held online."),
    "paper": _l("The vote was by paper ballot."),
    "phones": _l("Votes were cast on phones."),
    "hands": _l("The vote was by show of hands."),
    "mixed": _l("Votes were cast on phones or by show of hands."),
}


def describe_quorums(meeting: Meeting, facts: Mapping[str, Any]) -> list[str]:
    """Return a paragraph for the opening and one for the second call, from the ``facts`` of the minutes."""
    paragraphs: list[str] = []
    if facts.get("reconvened"):
        paragraphs.append(_("The meeting was held on second call."))
    if facts.get("second_call_unannounced"):
        paragraphs.append(_("The notice of this meeting did not announce a second call."))
    roll_calls = facts.get("roll_calls", ())
    for roll_call in roll_calls:
        paragraphs.append(f"{_name_moment(meeting, roll_call)} {_describe_figures(roll_call['quorum'])}")
    if roll_calls:
        return paragraphs

    sentences = []
    if meeting.opened_at and meeting.opened_at == meeting.second_call_at:
        sentences.append(
            _(
                "The meeting was scheduled to start at %(hour)s (first call).",
                hour=formats.current().hour(meeting.starts_at),
            )
        )
    elif meeting.opened_at:
        sentences.append(_describe_opening(meeting))
    if meeting.second_call_at:
        sentences.append(_describe_second_call(meeting.second_call_at))
    # Minutes that an earlier release sealed have no such key, and keep their words.
    if "roll_calls" in facts:
        sentences.append(_("These figures count everybody who attended all or part of the meeting."))
    sentences.append(_describe_figures(facts["quorum"]))
    return [*paragraphs, " ".join(sentences)]


def _name_moment(meeting: Meeting, roll_call: Mapping[str, Any]) -> str:
    taken_at = datetime.fromisoformat(roll_call["at"])
    if roll_call["call"] == SECOND_CALL:
        return _describe_second_call(taken_at)
    hour = formats.current().hour(taken_at)
    if meeting.opened_at:
        return _describe_opening(meeting)
    if taken_at > meeting.starts_at + OLD_SETTLING_IN:
        return str(_("Attendance was first taken at %(hour)s.", hour=hour))
    return str(_("Attendance at the opening was recorded at %(hour)s.", hour=hour))


def _describe_opening(meeting: Meeting) -> str:
    called = formats.current().hour(meeting.starts_at)
    opened = formats.current().hour(meeting.opening_time)
    return str(_("The meeting was called for %(called)s and opened at %(opened)s.", called=called, opened=opened))


def _describe_second_call(at: datetime) -> str:
    return str(_("The meeting was opened on second call at %(hour)s.", hour=formats.current().hour(at)))


def _describe_figures(quorums: list[list[Any]]) -> str:
    return " ".join(took_part_words(Quorum(*quorum)) for quorum in quorums)


def describe_procedure(particulars: Mapping[str, Any]) -> str:
    """Say where the words of a vote came from, how people voted, and how many were there."""
    sentences = []
    if "mover" in particulars:
        sentences.append(_("Proposed by %(name)s.", name=particulars["mover"].removesuffix(".")))
    if "proposed_on" in particulars:
        day = formats.current().day(date.fromisoformat(particulars["proposed_on"]))
        sentences.append(_("This amendment was proposed on %(day)s, and was not part of the notice.", day=day))
    elif particulars["amendment"]:
        sentences.append(_("This amendment came from the floor, and was not part of the notice."))
    elif particulars["from_floor"]:
        sentences.append(_("This wording was not included in the notice."))
    if particulars["restarted"]:
        sentences.append(_("An earlier vote on this matter was stopped, and its ballots were not counted."))
    sentences.append(str(WAYS[particulars["way"]]))
    demands = particulars["secrecy_demands"]
    if particulars["secret"] and demands:
        sentences.append(
            ngettext(
                "The ballot was secret, at the request of %(num)s voter.",
                "The ballot was secret, at the request of %(num)s voters.",
                demands,
            )
        )
    elif particulars["secret"]:
        sentences.append(_("The ballot was secret."))
    elif demands:
        sentences.append(
            ngettext(
                "%(num)s voter asked for a secret ballot, which was not held.",
                "%(num)s voters asked for a secret ballot, which was not held.",
                demands,
            )
        )
    if particulars["way"] != "online":
        figures = {"here": particulars["present"], "all": particulars["voters"]}
        sentences.append(
            _("Present or represented for this vote: %(here)s of the %(all)s eligible to vote.", **figures)
        )
    if online := particulars.get("without_paper"):
        in_room = particulars["present"] - len(online)
        sentences.append(
            _(
                "Of these, %(here)s attended in person. The following attended online and had no ballot paper: "
                "%(names)s.",
                here=in_room,
                names="; ".join(online),
            )
        )
    return " ".join(sentences)


def describe_seats(election: Mapping[str, Any]) -> list[str]:
    return seat_words([Candidate(**candidate) for candidate in election["candidates"]])
