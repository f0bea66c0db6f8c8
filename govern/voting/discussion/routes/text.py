"""The text of a motion under discussion: clause by clause, and version by version."""

import math
from typing import Any

from flask import request
from werkzeug.wrappers import Response

from govern import texts
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.texts import Clause
from govern.voting.discussion.queries.amendments import list_amendments
from govern.voting.discussion.queries.comments import list_comments_with_papers
from govern.voting.discussion.queries.forum import Forum, find_window, get_forum, list_earlier_forums
from govern.voting.discussion.queries.versions import list_readable_versions
from govern.voting.discussion.routes import labels
from govern.voting.discussion.routes.blueprint import bp
from govern.voting.discussion.rules.access import (
    may_amend_motion,
    may_comment_on_motion,
    may_manage_discussion,
    may_read_discussion,
)
from govern.voting.discussion.rules.comments import is_late
from govern.voting.votes.queries.motions import count_versions
from govern.voting.votes.queries.proposals import has_fixed_words
from govern.voting.votes.routes import labels as vote_labels
from govern.voting.votes.routes.notice_links import show_lapsed_notice
from govern.voting.votes.rules.lifecycle import VoteState
from govern.web.access import actor, allow
from govern.web.markdown import as_file
from govern.web.pages import page

CLAUSES_IN_PART = 250
"""How much of a long text one page shows."""


def _part_of(clauses: list[labels.Passage]) -> dict[str, Any]:
    """Return what the page shows of a text: the part ``?part=``, and the clauses of other parts that are discussed."""
    parts = max(math.ceil(len(clauses) / CLAUSES_IN_PART), 1)
    part = min(max(request.args.get("part", 1, type=int), 1), parts)
    shown = []
    elsewhere = []
    for index, passage in enumerate(clauses):
        if index // CLAUSES_IN_PART + 1 == part:
            shown.append(passage)
        # A link to a comment names no part, so every part has all comments.
        elif passage.remarks or passage.proposals:
            elsewhere.append(passage)
    return {"clauses": shown, "elsewhere": elsewhere, "part": part, "parts": parts}


@bp.get("/<int:vote_id>/discussion")
@allow(may_read_discussion, vote=get_forum, instead=show_lapsed_notice)
def index(vote: Forum) -> Response:
    """Show the text clause by clause, with comments, answers and amendments."""
    me = actor()
    window = find_window(vote.vote, vote.terms)
    comments, papers = list_comments_with_papers(vote.motion.id)
    amendments = list_amendments(vote.motion.id)
    clauses, whole, late = labels.passages(me, vote.text, comments, amendments)
    proposals = []
    for passage in (*clauses, whole):
        proposals += passage.proposals
    return page(
        "discussion/index.html",
        **_part_of(clauses),
        whole=whole,
        earlier=[forum for forum in list_earlier_forums(vote.motion) if may_read_discussion(me, forum)],
        posted=request.args.get("posted", type=int),
        late=late,
        papers=papers,
        counts=labels.count_remarks(labels.remarks_of(me, comments)),
        proposals=proposals,
        until=labels.deadline_text(window),
        grace=labels.liaisons_deadline_text(window),
        is_over=is_late(me, vote.state, window, clock.now()),
        version=count_versions(vote.motion),
        may_comment=may_comment_on_motion(me, vote),
        # A motion whose words are written from a proposal has no free words to amend.
        may_amend=may_amend_motion(me, vote) and not has_fixed_words(vote.motion, [vote.vote]),
        may_settle=may_manage_discussion(me, vote),
        prepared=vote.state is VoteState.PREPARED,
        **common_values(vote),
    )


@bp.get("/<int:vote_id>/versions")
@allow(may_read_discussion, vote=get_forum, instead=show_lapsed_notice)
def versions(vote: Forum) -> Response:
    """List the versions of the text that the reader may see, and show two of them side by side."""
    found = list_readable_versions(actor(), vote.motion)
    old = request.args.get("old", type=int)
    new = request.args.get("new", type=int)
    compared = labels.compare(found, old, new)
    return page(
        "discussion/versions.html", fragment="compared", versions=found, compared=compared, **common_values(vote)
    )


@bp.get("/<int:vote_id>/versions/<int:number>.md")
@allow(may_read_discussion, vote=get_forum, instead=show_lapsed_notice)
def text_file(vote: Forum, number: int) -> Response:
    """Send one version of the text as a Markdown file."""
    for version in list_readable_versions(actor(), vote.motion):
        if version.number == number:
            return as_file(version.text, f"vote-{vote.vote.id}-version-{number}")
    raise NotFoundError


def clause_of(vote: Forum, key: str) -> Clause | None:
    """Return the clause with this key, or None for an empty key (the whole text). Raise NotFoundError if it is gone."""
    if not key:
        return None
    found = texts.find_clause(texts.split(vote.text), key)
    if found is None:
        raise NotFoundError
    return found


def common_values(vote: Forum) -> dict[str, Any]:
    """Return the template values that every page of a discussion needs."""
    return {"vote": vote, "discussion_labels": labels, "state": vote_labels.stage_tag(vote)}
