"""The ballot that nearly everybody in a hall gets: of a named motion, unmarked, and for one voter alone.

A thousand phones ask for it within seconds. Its words and choices are frozen while the vote is open, so each process
draws them once. Only who votes is read and drawn for each phone.
"""

from functools import lru_cache
from typing import Any, NamedTuple

from flask import current_app, render_template, url_for
from flask_babel import get_locale
from markupsafe import Markup

from govern.kernel import clock
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.local_country import chosen_country
from govern.voting.votes.forms.ballots import BallotForm
from govern.voting.votes.queries.access import find_ground
from govern.voting.votes.queries.ballots import find_plain_voter
from govern.voting.votes.queries.votes import get_vote, get_vote_detail
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.page_values import head_values
from govern.voting.votes.rules.access import may_cast_ballot
from govern.voting.votes.rules.casting import check_gates
from govern.web.access import actor
from govern.web.acting import role_for_forms, role_for_links

KEPT_VERSIONS = 16
_CACHE = "govern_blank_ballots"


class Version(NamedTuple):
    """All that the common parts depend on. A page that acts in a second role names it in their addresses."""

    vote_id: int
    language: str
    country: str
    role_in_links: str
    role_in_forms: str


class CommonParts(NamedTuple):
    proposal: Markup
    fields: Markup
    action: str
    secrecy: str
    note: str
    by_weight: bool


def describe_blank_ballot(vote_id: int) -> dict[str, Any] | None:
    """Return the values of votes/blank_ballot.html for an open vote, or None if this reader must see anything else.

    The caller has asked ``may_see_vote``.
    """
    me = actor()
    voter = find_plain_voter(me, vote_id) if may_cast_ballot(me) else None
    if voter is None:
        return None
    try:
        check_gates(me, voter, clock.now())
    except NotAllowedError, RuleBrokenError:
        return None
    if voter.vote_has_conflicts and find_ground(me, get_vote(vote_id)) is not None:
        return None
    version = Version(vote_id, str(get_locale()), chosen_country(), role_for_links(), role_for_forms())
    common = _get_common_parts(version)
    return {"voter": voter, "common": common, "vote_labels": labels}


def _get_common_parts(version: Version) -> CommonParts:
    if _CACHE not in current_app.extensions:
        current_app.extensions[_CACHE] = lru_cache(KEPT_VERSIONS)(_draw_common_parts)
    parts: CommonParts = current_app.extensions[_CACHE](version)
    return parts


def _draw_common_parts(version: Version) -> CommonParts:
    """Draw what others will get too, so nothing here may ask who is reading."""
    vote = get_vote_detail(version.vote_id)
    values = head_values(vote) | {"in_place": True, "proposal": vote.text, "own": None}
    form = BallotForm(formdata=None)
    return CommonParts(
        proposal=Markup(render_template("votes/proposal.html", **values)),  # noqa: S704 - a template escapes
        fields=Markup(render_template("votes/ballot_fields.html", form=form, **values)),  # noqa: S704
        action=url_for("votes.cast", vote_id=version.vote_id, _anchor="ballot"),
        secrecy=labels.secrecy_words(secret=False),
        note=labels.change_words(vote.vote),
        by_weight=vote.vote.counting == "weight",
    )
