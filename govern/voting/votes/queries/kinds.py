"""What a package must answer that adds a kind of vote other than motions, such as elections."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any, Protocol

from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.votes.models import Vote
from govern.voting.votes.rules.ballots import BallotPaper


class Verdict(Protocol):
    """What the ballots of a vote give."""

    @property
    def outcome(self) -> str:
        """In one word."""

    def to_dict(self) -> dict[str, object]:
        """The stored result of the decision."""


class Kind(Protocol):
    """``asked``: the question as that area keeps it, and nobody else looks into."""

    def get(self, vote: Vote) -> Any:
        """What was asked."""

    def describe_for_notice(self, vote: Vote) -> dict[str, Any]:
        """What of it cannot change without new notice."""

    def plan(self, vote: Vote, profile: RuleProfile) -> Any:
        """What opening the vote now would ask; RuleBrokenError where it cannot open."""

    def paper(self, vote: Vote) -> BallotPaper:
        """What its ballots can say."""

    def list_options(self, vote_ids: Collection[int]) -> dict[int, list[str]]:
        """The names of what can be chosen in each of these votes."""

    def repeats(self, asked: Any, earlier_id: int) -> bool:
        """Whether an earlier vote asked the same."""

    def copy(self, vote_id: int, further_id: int) -> None:
        """Ask the same in a further call."""

    def explain(self, asked: Any, bylaw: Bylaw) -> Bylaw:
        """The by-law as it holds for this question."""

    def certify(self, asked: Any, result: Mapping[str, Any]) -> dict[str, object]:
        """What the certificate says beside what it says of every vote."""

    def verdict_of(self, vote: Vote, count: int) -> Verdict:
        """Counted from the ballots now, by this count; RuleBrokenError before closing."""

    def count_lines(self, vote: Vote) -> Iterator[bytes]:
        """The file that ``govern count`` recounts; RuleBrokenError before closing."""
