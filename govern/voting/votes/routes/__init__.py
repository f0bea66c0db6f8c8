"""The pages of votes. Importing this package attaches their views to the blueprint."""

from govern.voting.votes.routes import (
    advice,
    ballots,
    certificates,
    deadline,
    drafting,
    lifecycle,
    lists,
    opening,
    recusals,
    reminders,
    results,
    unreached,
)
