"""Counting any vote from the database; nothing here answers before the vote has closed."""

from govern.counting.versions import NOW
from govern.kernel.canonical import canonical_bytes
from govern.voting.votes import signals
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.ballots import count_file, result_of
from govern.voting.votes.queries.kinds import Verdict


def verdict_of(vote: Vote, count: int = NOW) -> Verdict:
    """The result of any vote, counted from its ballots now; RuleBrokenError before closing. ``count``: by which one."""
    kind = signals.vote_kinds.find(vote.kind)
    return kind.verdict_of(vote, count) if kind else result_of(vote, count)


def count_bytes(vote: Vote) -> bytes:
    """The file that ``govern count`` recounts, of any vote; RuleBrokenError before closing."""
    kind = signals.vote_kinds.find(vote.kind)
    return b"".join(kind.count_lines(vote)) if kind else canonical_bytes(count_file(vote)) + b"\n"
