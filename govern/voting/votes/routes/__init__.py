"""The pages of votes. Importing this package attaches their views to the blueprint."""

from govern.voting.votes.routes import (
    ballots,
    certificates,
    deadline,
    drafting,
    invited,
    lifecycle,
    lists,
    opening,
    recusals,
    results,
    unreached,
)
