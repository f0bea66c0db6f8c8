"""What somebody who opens a vote has read, and answers for under competition law."""

from govern.voting.votes import signals
from govern.voting.votes.queries.documents import identify_documents
from govern.voting.votes.queries.votes import VoteDetail


def list_confirmed_words(vote: VoteDetail, *, with_options: bool = True) -> list[str]:
    """Return title and text, the title and hash of each document, and the names of the options or candidates."""
    words = list(vote.title_and_text)
    for title_and_hash in identify_documents(vote.motion.id):
        words += title_and_hash
    kind = signals.vote_kinds.find(vote.vote.kind)
    if kind and with_options:
        words += kind.list_options([vote.vote.id]).get(vote.vote.id, [])
    return words
