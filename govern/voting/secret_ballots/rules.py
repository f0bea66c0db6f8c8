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
from govern.voting.votes.rules.access import VoteHead, is_closed_to, sees_everything
from govern.voting.votes.rules.lifecycle import VoteState

SHORTEST = 14
RETENTION = timedelta(days=30)
"""How long after closing copies of the database may live that hold ballots still tied to their electors."""
REMINDED = timedelta(days=30)
INVALID = "invalid"


def check_holders(holders: Sequence[int], needed: int) -> None:
    """InputError unless the key can be split so."""
    faults: list[str] = []
    if not holders:
        faults.append(_("Choose at least one key holder."))
    if len(holders) != len(set(holders)):
        faults.append(_("You chose the same person twice."))
    if holders and not 1 <= needed <= len(holders):
        faults.append(_("Enter a number from 1 to %(number)s.", number=len(holders)))
    if faults:
        raise InputError(faults)


def check_passphrase(passphrase: str, again: str) -> None:
    """InputError for a passphrase that is too easy to guess, or was not typed twice alike."""
    faults: list[str] = []
    if len("".join(passphrase.split())) < SHORTEST or len(set(passphrase)) < SHORTEST // 2:
        faults.append(
            _(
                "Choose a passphrase of at least %(shortest)s characters that do not repeat, for example five words.",
                shortest=SHORTEST,
            )
        )
    if " ".join(passphrase.split()) != " ".join(again.split()):
        faults.append(_("The two passphrases are different."))
    if faults:
        raise InputError(faults)


def check_ready(box: object | None, waiting: Sequence[str]) -> None:
    """RuleBrokenError before everybody named has set a passphrase."""
    if box is None:
        raise RuleBrokenError(_("This vote is secret. Choose the key holders first."))
    if waiting:
        raise RuleBrokenError(
            _("Before this secret vote can open, a passphrase is needed from: %(names)s.", names=waiting)
        )


def bound(vote_id: int, elector: str) -> bytes:
    """What a sealed ballot belongs to: nobody can cast a copy of another's."""
    return f"govern ballot {vote_id} {elector}".encode()


def bound_share(vote_id: int, number: int) -> bytes:
    """What a sealed share of a key belongs to."""
    return f"govern key share {vote_id} {number}".encode()


def commitment_to(sealed: bytes) -> str:
    """What receipt and audit log keep of a sealed ballot; its random one-time key makes it say nothing."""
    return sha256(sealed).hexdigest()


def hash_of_contents(contents: Sequence[str], invalid: int) -> str:
    """Hash of everything that was in the box, in no order."""
    return digest({"contents": sorted(contents), "invalid": invalid})


def hash_of_list(commitments: Sequence[str]) -> str:
    """Hash of the list of all commitments, in the order of the hashes themselves."""
    return digest(sorted(commitments))


class Ring(Protocol):
    """A vote with the people who hold its key."""

    @property
    def sheet(self) -> VoteHead:
        """The vote."""

    @property
    def state(self) -> VoteState:
        """Where the vote stands."""

    @property
    def holder_ids(self) -> Sequence[int]:
        """The people who hold the key."""


def may_hold(actor: Actor, ring: Ring) -> bool:
    """Whoever holds a part of the key may help to open the ballots of a secret vote."""
    return actor.user_id in ring.holder_ids


def may_set_passphrase(actor: Actor, ring: Ring) -> bool:
    """Whoever holds a part of the key may set its passphrase until the vote opens."""
    return may_hold(actor, ring) and ring.state is VoteState.PREPARED


def may_follow(actor: Actor, ring: Ring) -> bool:
    """Whoever holds a part of the key, the secretariat, chairs and auditors may follow the opening of secret
    ballots."""
    return may_hold(actor, ring) or (sees_everything(actor) and not is_closed_to(actor, ring.sheet))
