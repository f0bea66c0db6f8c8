"""Secret votes: which may be opened, who can open their ballots, and how they are counted without electors. Pure.

An opened ballot says nothing but its content: not who, not for how many votes, not of which college. So all electors
of a secret vote must count alike in everything its rule looks at. Casting votes cannot be told from others and are
refused.
"""

from collections.abc import Sequence
from datetime import timedelta
from hashlib import sha256
from typing import Protocol

from govern.kernel.actor import Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.voting.votes.rules.access import VoteHead, is_closed_to, sees_every_vote
from govern.voting.votes.rules.lifecycle import VoteState

SHORTEST_PASSPHRASE = 14
RETENTION = timedelta(days=30)
"""How long after closing copies of the database may live that hold ballots still tied to their electors."""
REMINDER_PERIOD = timedelta(days=30)
INVALID = "invalid"


def check_holders(holders: Sequence[int], needed: int) -> None:
    """Refuse key holders among whom the key cannot be split so that ``needed`` of them open it."""
    faults: list[str] = []
    if not holders:
        faults.append(_("Choose at least one key holder."))
    if len(holders) != len(set(holders)):
        faults.append(_("You have chosen the same person twice."))
    if holders and not 1 <= needed <= len(holders):
        faults.append(_("Enter a number from 1 to %(number)s.", number=len(holders)))
    if faults:
        raise InputError(faults)


def check_passphrase(passphrase: str, again: str) -> None:
    """Refuse a passphrase that is too easy to guess, or was not typed the same twice."""
    faults: list[str] = []
    too_short = len("".join(passphrase.split())) < SHORTEST_PASSPHRASE
    too_repetitive = len(set(passphrase)) < SHORTEST_PASSPHRASE // 2
    if too_short or too_repetitive:
        faults.append(
            _(
                "Choose a passphrase that has at least %(shortest)s characters and is not repetitive, for"
                " example five words.",
                shortest=SHORTEST_PASSPHRASE,
            )
        )
    if " ".join(passphrase.split()) != " ".join(again.split()):
        faults.append(_("The passphrases do not match."))
    if faults:
        raise InputError(faults)


def check_ready(box: object | None, waiting: Sequence[str]) -> None:
    """Refuse to open a secret vote until key holders are named and none is ``waiting`` to set a passphrase."""
    if box is None:
        raise RuleBrokenError(_("This vote is secret. Choose the key holders first."))
    if waiting:
        raise RuleBrokenError(_("Before this secret vote can open, %(names)s must set a passphrase.", names=waiting))


def ballot_context(vote_id: int, elector: str) -> bytes:
    """Return the bytes that bind a sealed ballot to its vote and elector, so that nobody can cast a copy of it."""
    return f"govern ballot {vote_id} {elector}".encode()


def share_context(vote_id: int, number: int) -> bytes:
    """Return the bytes that bind a sealed share of the key to its vote and its number."""
    return f"govern key share {vote_id} {number}".encode()


def commitment_to(sealed: bytes) -> str:
    """Return the hash that receipt and log keep of a sealed ballot. Sealing is random, so it reveals nothing."""
    return sha256(sealed).hexdigest()


def hash_of_contents(contents: Sequence[str], invalid: int) -> str:
    """Return the hash of everything that was in the box, whatever the order."""
    return digest({"contents": sorted(contents), "invalid": invalid})


def hash_of_list(commitments: Sequence[str]) -> str:
    """Return the hash of all commitments, whatever the order."""
    return digest(sorted(commitments))


class KeyRingHead(Protocol):
    """A vote with the people who hold its key."""

    @property
    def detail(self) -> VoteHead:
        """The vote."""

    @property
    def state(self) -> VoteState:
        """Where the vote stands."""

    @property
    def holder_ids(self) -> Sequence[int]:
        """The people who hold the key."""


def may_open_ballots(actor: Actor, ring: KeyRingHead) -> bool:
    """Whoever holds a part of the key may help to open the ballots of a secret vote."""
    return actor.user_id in ring.holder_ids


def may_set_passphrase(actor: Actor, ring: KeyRingHead) -> bool:
    """Whoever holds a part of the key may set its passphrase until the vote opens."""
    return may_open_ballots(actor, ring) and ring.state is VoteState.PREPARED


def may_follow_ceremony(actor: Actor, ring: KeyRingHead) -> bool:
    """Whoever holds a part of the key, the secretariat, chairs and auditors may follow the opening of secret
    ballots."""
    return may_open_ballots(actor, ring) or (sees_every_vote(actor) and not is_closed_to(actor, ring.detail))
