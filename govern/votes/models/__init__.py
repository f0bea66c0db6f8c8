"""Motions, rule profiles, votes with their frozen rule and roll, contests, ballots, decisions."""

from govern.votes.models.life import Annulment, BallotMandate, Certificate, VoteCall, VoteExtension
from govern.votes.models.records import (
    Ballot,
    BallotReceipt,
    Decision,
    Elector,
    Motion,
    OptionBallot,
    RollBlock,
    Subject,
    SubjectShare,
    Vote,
)
from govern.votes.models.standing import Conflict, RecusalContest
from govern.votes.models.texts import BallotReason, TextVersion

__all__ = [
    "Annulment",
    "Ballot",
    "BallotMandate",
    "BallotReason",
    "BallotReceipt",
    "Certificate",
    "Conflict",
    "Decision",
    "Elector",
    "Motion",
    "OptionBallot",
    "RecusalContest",
    "RollBlock",
    "Subject",
    "SubjectShare",
    "TextVersion",
    "Vote",
    "VoteCall",
    "VoteExtension",
]
