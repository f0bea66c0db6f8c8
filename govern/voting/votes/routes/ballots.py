"""A vote's page: its ballot while it is open, its result afterwards."""

from collections.abc import Callable, Sequence
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.counting.electors import HERE
from govern.counting.motion import count_motion_groups, heard
from govern.counting.motion_sums import Roll
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.voting.votes import signals
from govern.voting.votes.actions.casting import cast_and_store
from govern.voting.votes.forms.ballots import BallotForm, read_choice
from govern.voting.votes.queries.ballots import (
    MOST_SHOWN,
    OwnElector,
    find_own_elector,
    list_electors,
    list_named_ballots,
)
from govern.voting.votes.queries.counting import count_bytes, groups_of, turnout_of
from govern.voting.votes.queries.motions import list_statements
from govern.voting.votes.queries.room import is_left_open
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail, get_vote_detail, list_extensions
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.deadline import describe_end, or_too_late
from govern.voting.votes.routes.for_others import (
    NOTHING_SENT,
    OWN_BALLOT,
    SentBallots,
    find_marked,
    values_beside_ballot,
)
from govern.voting.votes.routes.locks import find_ballot_lock
from govern.voting.votes.routes.notice_links import follow_notice_link
from govern.voting.votes.routes.page_values import (
    declared_values,
    head_values,
    motion_values,
    secret_result_values,
    vote_page_values,
    waiting_values,
)
from govern.voting.votes.routes.results import own_vote
from govern.voting.votes.rules.access import may_cast_ballot, may_see_ballots, may_see_roll, may_see_vote
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, check_open
from govern.web.access import actor, allow
from govern.web.errors import came_from
from govern.web.pages import page
from govern.web.shell import wants_fragment

COUNTED = {VoteState.CLOSED, VoteState.DECLARED}


@bp.get("/<int:vote_id>")
@allow(may_see_vote, vote=get_any_vote_detail, instead=follow_notice_link)
def show(vote: VoteDetail) -> Response:
    """Show a vote's page: its ballot, its result, or what a prepared vote still lacks."""
    if vote.vote.recorded and vote.decision:
        return redirect(url_for("overview.decision", decision_id=vote.decision.number))
    # A latecomer's phone asks with "waiting" until they are recorded as present.
    if wants_fragment() and "waiting" in request.args and not _has_arrived(vote):
        return Response(status=204)
    # A meeting's page fetches only the ballot, and must be told when there is none any more.
    if wants_fragment() and vote.state is not VoteState.OPEN:
        raise RuleBrokenError(describe_end(vote))
    if is_left_open(vote.vote):
        return page("votes/left_open.html", **vote_page_values(vote))
    return show_any(vote)


def _has_arrived(vote: VoteDetail) -> bool:
    """Return whether the reader is recorded as present, and the vote still open."""
    if vote.state is not VoteState.OPEN:
        return False
    own = find_own_elector(actor(), vote.vote)
    return own.elector is not None and not own.gates.away


@bp.post("/<int:vote_id>/ballots")
@allow(may_cast_ballot)
@or_too_late
def cast(vote_id: int) -> Response:
    """Cast or replace the reader's ballot on a motion, and show its receipt.

    The vote is not loaded here, because everybody votes in the last minutes and the action needs only its key.
    """
    choice = read_choice(request.form.get("choice"))
    if choice is None:
        return ask_again(get_vote_detail(vote_id), show_vote)
    fields = {name: request.form.get(name, "") for name in ("mandate", "reason")}
    try:
        receipt = cast_and_store(actor(), vote_id, choice, **fields)
    except InputError:  # what is missing stands beside its field
        return ask_again(get_vote_detail(vote_id), show_vote)
    # Ballots for other members were marked on the same page but not cast yet. A redirect would lose those marks.
    if marked := find_marked(vote_id, OWN_BALLOT):
        return show_again(marked, SentBallots(cast=OWN_BALLOT))
    # The receipt alone would take away the other ballots of somebody who has several.
    if wants_fragment() and "several" not in request.form:
        values: dict[str, Any] = {"vote_id": vote_id, "choice": choice, "receipt": receipt, "vote_labels": labels}
        return scroll_into_view(page("votes/cast.html", fragment="cast", **values))
    return redirect(url_for("votes.show", vote_id=vote_id, receipt=receipt, _anchor="ballot"), code=303)


@bp.get("/<int:vote_id>/ballots", endpoint="back")
@allow(may_see_vote, vote=get_vote_detail)
def back_to_vote(vote: VoteDetail) -> Response:
    """Whoever reloads the address a ballot was sent to comes back to the vote."""
    return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)


@bp.get("/<int:vote_id>/roll")
@allow(may_see_roll, vote=get_vote_detail)
def roll(vote: VoteDetail) -> Response:
    """Show the frozen roll with who took part and, once a named vote on a motion has closed, how they voted."""
    shows_answers = vote.state in COUNTED and not vote.vote.unnamed and vote.vote.kind is VoteKind.MOTION
    after = request.args.get("after", "")
    # One line more than is shown tells whether there is a next page.
    lines: Sequence[Any]
    if shows_answers:
        lines = list_named_ballots(vote.vote, after=after, limit=MOST_SHOWN + 1)
    else:
        lines = list_electors(vote.vote.id, after=after, limit=MOST_SHOWN + 1)
    next_after = None
    if len(lines) > MOST_SHOWN:
        next_after = lines[MOST_SHOWN - 1].Elector.code
    return page(
        "votes/roll.html",
        lines=lines[:MOST_SHOWN],
        closed=shows_answers,
        after=after,
        more=next_after,
        **vote_page_values(vote),
    )


@bp.get("/<int:vote_id>/count-file")
@allow(may_see_ballots, vote=get_vote_detail)
def count_file(vote: VoteDetail) -> Response:
    """The file that ``govern count`` recounts."""
    response = Response(count_bytes(vote.vote), mimetype="application/json")
    response.headers["Content-Disposition"] = f"attachment; filename=vote-{vote.vote.id}.json"
    return response


def show_again(vote: VoteDetail, sent: SentBallots) -> Response:
    """The page of an open motion as the answer to one of several ballots, with what is marked on the others."""
    if vote.vote.secret:
        return signals.secret_pages.get().show(vote, sent)
    return show_vote(vote, sent=sent)


def show_any(vote: VoteDetail) -> Response:
    """The page of a vote of any kind, or for htmx only its ballots. The caller has asked ``may_see_vote``."""
    if vote.vote.secret:
        return signals.secret_pages.get().show(vote, NOTHING_SENT)
    return show_named(vote)


def show_named(vote: VoteDetail) -> Response:
    """The page of a vote whose ballots can be read, of any kind."""
    other = signals.kind_pages.find(vote.vote.kind)
    return other.show(vote) if other else show_vote(vote)


def show_vote(vote: VoteDetail, form: BallotForm | None = None, sent: SentBallots = NOTHING_SENT) -> Response:
    """Show a motion as its state calls for: the result, the ballot, or the page of one that is prepared or withdrawn.

    ``form`` is the reader's own ballot if it was refused. ``sent`` says what became of ballots that were sent together,
    where the reader also votes for others.
    """
    own = find_own_elector(actor(), vote.vote)
    if vote.state in COUNTED:
        return _show_result(vote, own)
    if vote.state is VoteState.OPEN:
        return _show_ballot(vote, own, form, sent)
    return page(
        "votes/prepared.html", own=own, **waiting_values(vote), **vote_page_values(vote), **motion_values(vote, own)
    )


def ask_again(vote: VoteDetail, show: Callable[[VoteDetail, BallotForm], Response]) -> Response:
    """Show the page again through ``show``, with what is missing or wrong in the ballot beside its fields."""
    if not may_see_vote(actor(), vote):
        raise NotAllowedError
    check_open(vote.state)
    form = BallotForm()
    form.validate()
    if read_choice(form.choice.data) is None:
        form.choice.errors = [_("Choose For, Against or Abstain.")]
    return show(vote, form)


def _show_ballot(vote: VoteDetail, own: OwnElector, form: BallotForm | None, sent: SentBallots) -> Response:
    """Show the ballot of an open motion: ``form`` where it was refused, otherwise what is stored.

    ``sent`` says what became of ballots that were sent together, where the reader also votes for others.
    """
    ballot = own.ballot
    # The number of the member's own resolution: None if the rule asks for none, "" if it is still missing.
    resolution = own.mandate.number if own.mandate else None
    if form is None:
        choice = ballot.choice.value if ballot else None
        form = own_form({"choice": choice, "mandate": resolution or "", "reason": own.reason}, sent)
    else:
        # This puts an error on that field if it is required and empty.
        form.ask_again(resolution)
    # After casting, the browser is sent here with the receipt in the address.
    just_cast = ballot is not None and (sent.cast == OWN_BALLOT or request.args.get("receipt") == ballot.receipt)
    beside = values_beside_ballot(vote, own, sent)
    return ballot_page("votes/ballot.html", vote, own, form=form, ballot=ballot, just_cast=just_cast, **beside)


def ballot_page(template: str, vote: VoteDetail, own: OwnElector, /, **extra: Any) -> Response:
    """Render an open vote of any kind: its whole page, or only its ballots for a phone on a meeting's page."""
    # The id of the block that htmx replaces, or "" for the whole page.
    swapped_block = in_place(vote)
    if swapped_block:
        # A whole hall asks for its ballots at once, so nothing is read that the page would show beside them.
        values = head_values(vote)
        values["hidden"] = own.recused
        values["proposal"] = "" if own.recused else vote.text
    else:
        values = vote_page_values(vote) | motion_values(vote, own)
        values["extensions"] = list_extensions(vote.vote.id)
    if vote.vote.secret or not swapped_block:
        values["turnout"] = turnout_of(vote.vote)
    lock = find_ballot_lock(vote, own)
    must_confirm_interests = labels.gate_shut(own)
    values |= {
        "locked": lock,
        "gate_shut": must_confirm_interests,
        "gate_next": _page_of_ballot(vote) if must_confirm_interests else "",
        "votes_itself": own.elector is not None and lock is None and not must_confirm_interests,
        "own": own,
        # Whoever runs a vote comes to see whether it will reach its quorum.
        "turnout_leads": not swapped_block and values["may_manage"] and own.elector is None,
        "has_waited": bool(swapped_block) and "waiting" in request.args,
        "in_place": swapped_block,
    }
    return scroll_into_view(page(template, fragment="ballots", **(values | extra)))


def _page_of_ballot(vote: VoteDetail) -> str:
    """Return the address of the page that shows this ballot: a meeting's, or the vote's own."""
    meeting_page = came_from() if wants_fragment() else ""
    return meeting_page or url_for("votes.show", vote_id=vote.vote.id)


def scroll_into_view(step: Response) -> Response:
    """Have a phone scroll to the top of a swapped ballot, which may be much shorter than the step before."""
    if wants_fragment():
        step.headers["HX-Reswap"] = "outerHTML show:top"
    return step


def in_place(vote: VoteDetail) -> str:
    """Return the id of the block that htmx replaces when it asks for the ballot alone, else ""."""
    return f"ballots-{vote.vote.id}" if wants_fragment() else ""


def own_form(stored: dict[str, Any], sent: SentBallots) -> BallotForm:
    """Return the form of the reader's own ballot: as it is stored, or as it was sent beside another ballot."""
    # It has just been stored, so what the request sent for it is not needed.
    if sent.cast == OWN_BALLOT:
        form = BallotForm(formdata=None, data=stored)
    else:
        form = BallotForm(data=stored)
    form.form_errors = [sent.fault] if sent.fault else []
    return form


def _show_result(vote: VoteDetail, own: OwnElector) -> Response:
    """Show the result of a closed motion, counted from its ballots, with the names where the reader may see them."""
    groups = groups_of(vote.vote)
    result = count_motion_groups(vote.rule, groups, vote.count)
    # Where the rule counts silence as an answer, the silent are in the bars and not also listed beside them.
    counted = Roll(heard(vote.rule, groups))
    bars = []
    for criterion, figures in zip(vote.rule.criteria, result.criteria, strict=True):
        # None stands for the absent, HERE for those present in a meeting who did not vote.
        did_not_vote = counted.within(criterion.within).of(criterion.count, None, HERE)
        bars.append(labels.bar_of(criterion, figures, did_not_vote))
    lines: Sequence[Any] = []
    statements: Sequence[Any] = []
    shows_names = may_see_ballots(actor(), vote) and not vote.vote.unnamed
    if shows_names:
        lines = list_named_ballots(vote.vote, limit=MOST_SHOWN + 1)
        # The reasons speak of the matter, which is kept from whoever is recused.
        if not own.recused:
            statements = list_statements(vote.vote)
    own_choice = None
    if own.ballot and not vote.vote.secret:
        own_choice = own.ballot.choice
    return page(
        "votes/result.html",
        own=own,
        result=result,
        sums=Roll(groups),
        headline=labels.headline(vote.rule, result),
        outcome=labels.tag_of(vote.vote, result.outcome),
        bars=bars,
        lines=_own_first(lines[:MOST_SHOWN], own),
        more=len(lines) > MOST_SHOWN,
        may_see_ballots=shows_names,
        statements=statements,
        mine=own_vote(own.elector, own_choice, own.ballot),
        counted=url_for("votes.count", vote_id=vote.vote.id),
        **secret_result_values(vote),
        **declared_values(vote),
        **vote_page_values(vote),
        **motion_values(vote, own),
    )


def _own_first(lines: Sequence[Any], own: OwnElector) -> list[Any]:
    """Put the reader's own ballot at the top of the named ballots, also where the list is cut off before it."""
    if own.elector is None or not lines:
        return list(lines)
    own_choice = own.ballot.choice if own.ballot else None
    own_line = (own.elector, own_choice, None)
    others = []
    for line in lines:
        if line.Elector == own.elector:
            own_line = line
        else:
            others.append(line)
    return [own_line, *others]
