"""The pages of a vote between options: its ballot, the look back before casting, its result."""

from collections.abc import Mapping, Sequence
from json import loads
from types import SimpleNamespace
from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError, NotAllowedError, NotFoundError, RuleBrokenError
from govern.people.accounts.queries.former_members import warn_of_former_members
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import noun_of
from govern.voting.bylaws.rules.roll import check_resolution, explain_no_vote
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.queries.contests import ContestDetail, find_further, get_contest
from govern.voting.elections.queries.counting import content_of, list_named_contents, tally_of
from govern.voting.elections.queries.seats import plan_seats
from govern.voting.elections.routes import labels as contest_labels
from govern.voting.elections.routes.blueprint import bp
from govern.voting.elections.rules.freezing import particulars_of
from govern.voting.secret_ballots.actions.casting import seal_ballot
from govern.voting.votes.forms.ballots import MarksForm
from govern.voting.votes.queries.ballots import MOST_SHOWN, OwnElector, find_own_elector
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, terms_of_vote
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.ballots import COUNTED, ballot_page, in_place, scroll_into_view
from govern.voting.votes.routes.deadline import or_too_late
from govern.voting.votes.routes.for_others import BallotForOther, find_other, mark_other, values_beside_ballot
from govern.voting.votes.routes.page_parts import KindPages
from govern.voting.votes.routes.page_values import (
    declared_values,
    secret_result_values,
    vote_page_values,
    waiting_values,
)
from govern.voting.votes.rules.access import may_cast_ballot, may_declare_result, may_see_ballots, may_see_vote
from govern.voting.votes.rules.ballots import Content, ContentKind, numbers_of, read_fields
from govern.voting.votes.rules.casting import ON_PAPER
from govern.voting.votes.rules.lifecycle import Room, VoteKind, VoteState, check_elector, check_open
from govern.voting.votes.rules.ties import describe_ties
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment

Fields = Mapping[str, Sequence[str]]


def show_contest(vote: VoteDetail) -> Response:
    """Show a vote between options: its result, its ballot or, before it opens, its options."""
    own = find_own_elector(actor(), vote.vote)
    detail = get_contest(vote.vote.id)
    if vote.state in COUNTED:
        return _show_result(vote, own, detail)
    if vote.state is VoteState.OPEN:
        return _show_ballot(vote, own, detail, None, [])
    detail = detail.with_conditions(terms_of_vote(vote))
    return page(
        "elections/prepared.html",
        own=own,
        handover=contest_labels.handover_words(detail) if vote.state is VoteState.PREPARED else [],
        **waiting_values(vote),
        **_page_values(vote, detail),
        **_explanation_values(vote, own),
    )


def describe_sent_ballot(vote: VoteDetail) -> list[tuple[str, str]]:
    """Return (option, its rank, score or mark) from the form that was sent, so that a refused ballot is not lost."""
    marked = set(request.form.getlist("mark"))
    lines = []
    for number, label in enumerate(get_contest(vote.vote.id).paper.labels, 1):
        entry = request.form.get(f"rank-{number}") or request.form.get(f"score-{number}") or ""
        if not entry and str(number) in marked:
            entry = _("Marked")
        lines.append((label, entry))
    return lines


def certificate_values(document: Mapping[str, Any]) -> dict[str, Any]:
    """Return the template values for the contest in a certificate. Older certificates have none.

    The tables are shared with the result page, so the values have the shape of those on that page.
    """
    contest = document.get("contest")
    if not contest:
        return {"contest": None}
    count = contest["figures"] | {"ties": contest["ties"], "steps": document.get("steps", ())}
    return {
        "contest": contest,
        "figures": contest["figures"],
        "tie_words": describe_ties({"outcome": document["outcome"], "count": count}),
        "result": {"outcome": document["outcome"], "count": {"winners": contest["winners"]}, "ballots": None},
        "paper": {"labels": [option["label"] for option in contest["options"]]},
        "detail": SimpleNamespace(frozen=contest),
        "contest_labels": contest_labels,
        "declined": get_contest(document["vote"]).declined,
    }


PAGES = KindPages(
    new="elections.new",
    offer=_l("New election"),
    show=show_contest,
    written=describe_sent_ballot,
    check="elections/barred.html",
    certificate="elections/certified.html",
    certified=certificate_values,
)


@bp.get("/<int:vote_id>/carried-ballot")
@allow(may_cast_ballot)
@or_too_late
def carried_ballot(vote_id: int) -> Response:
    """Show one ballot by itself, for somebody who casts several: the own one, or that of ``?proxy=``."""
    return _show_ballot_again(_open_contest(vote_id), {"alone": ["1"]}, [])


@bp.post("/<int:vote_id>/marks/check")
@allow(may_cast_ballot)
@or_too_late
def check_marks(vote_id: int) -> Response:
    """Show voters what their ballot says before they cast it. Nothing is stored."""
    ballot = _open_contest(vote_id)
    fields = request.form.to_dict(flat=False)
    if "again" in fields:
        return _show_ballot_again(ballot, fields, [])
    try:
        content, _mandate = _read_ballot(ballot, fields)
    except InputError as refused:
        return _show_ballot_again(ballot, fields, refused.faults)
    review = page(
        "elections/review.html",
        fragment="ballots",
        own=ballot.own,
        lines=contest_labels.content_lines(content, ballot.detail.paper.labels),
        fields=_hidden_fields(fields),
        in_place=in_place(ballot.vote),
        **_page_values(ballot.vote, ballot.detail),
    )
    return scroll_into_view(review)


@bp.post("/<int:vote_id>/marks")
@allow(may_cast_ballot)
@or_too_late
def mark(vote_id: int) -> Response:
    """Cast or replace a ballot between options, the own one or one carried under a proxy."""
    ballot = _open_contest(vote_id)
    fields = request.form.to_dict(flat=False)
    try:
        content, mandate = _read_ballot(ballot, fields)
    except InputError as refused:
        return _show_ballot_again(ballot, fields, refused.faults)
    if ballot.carried is not None:
        mark_other(vote_id, ballot.carried, content, mandate)
        # In a meeting the ballot itself says so, and a message would only turn up on some later page.
        if not wants_fragment():
            flash_message(_("The vote on behalf of %(name)s has been recorded.", name=ballot.carried.elector.label))
        return redirect(url_for("votes.show", vote_id=vote_id), code=303)
    if ballot.vote.vote.secret:
        seal_ballot(actor(), vote_id, content, mandate=mandate)
        return redirect(url_for("votes.show", vote_id=vote_id, _anchor="ballot"), code=303)
    receipt = cast_content(actor(), vote_id, content, mandate=mandate)
    return redirect(url_for("votes.show", vote_id=vote_id, receipt=receipt, _anchor="ballot"), code=303)


class _OpenBallot(NamedTuple):
    """An open contest and the elector whose ballot is being filled in. ``carried`` is set if that is by proxy."""

    vote: VoteDetail
    detail: ContestDetail
    own: OwnElector
    carried: BallotForOther | None


def _open_contest(vote_id: int) -> _OpenBallot:
    """Return the ballot that the reader fills in, its own or that of ``?proxy=``. Refuse if it has none."""
    vote = get_vote_detail(vote_id)
    if vote.vote.kind is not VoteKind.OPTIONS:
        raise NotFoundError
    if not may_see_vote(actor(), vote):
        raise NotAllowedError
    check_open(vote.state)
    if vote.vote.room is Room.PAPER:
        raise RuleBrokenError(ON_PAPER)
    if key := request.values.get("proxy", ""):
        carried = find_other(vote, key)
        line = OwnElector(carried.elector, None, recused=False, ground="", mandate=carried.mandate)
        return _OpenBallot(vote, get_contest(vote_id), line, carried)
    own = find_own_elector(actor(), vote.vote)
    elector = own.elector
    reason = ""
    if elector:
        reason = explain_no_vote(elector.reason, vote.vote.record_date, "you have")
    check_elector(
        on_roll=elector is not None,
        entitled=elector is not None and elector.entitled,
        reason=reason,
        recused=own.recused,
        ground=own.ground,
    )
    return _OpenBallot(vote, get_contest(vote_id), own, None)


def _read_ballot(ballot: _OpenBallot, fields: Fields) -> tuple[Content, str]:
    """Return what the sent ballot says and the member's resolution that it names, or raise InputError."""
    paper = ballot.detail.paper
    content = read_fields(paper, fields)
    for number in numbers_of(content):
        name = paper.labels[number - 1]
        # The candidate may have withdrawn after the ballot was shown.
        if name in ballot.detail.withdrawn:
            raise InputError(_("%(name)s has withdrawn and cannot be elected.", name=name))
    mandate = _text_of(fields, "mandate")
    own = ballot.own
    if own.elector is not None and own.mandate is not None:
        check_resolution(own.elector.code, mandate, own.mandate.number)
    return content, mandate


def _text_of(fields: Fields, name: str) -> str:
    return "".join(fields.get(name, ()))


def _build_form(own: OwnElector, fields: Fields | None, faults: list[str]) -> MarksForm:
    """Return the form that holds the number of the member's resolution and the faults of the whole ballot."""
    mandate = ""
    if fields:
        mandate = _text_of(fields, "mandate")
    elif own.mandate:
        mandate = own.mandate.number
    form = MarksForm(formdata=None, data={"mandate": mandate})
    form.form_errors = list(faults)
    return form


def _show_ballot_again(ballot: _OpenBallot, fields: Fields | None, faults: list[str]) -> Response:
    """Show the ballot with what was sent, as part of the vote's page or by itself."""
    has_own_page = ballot.carried is not None or "alone" in (fields or {})
    if not has_own_page:
        return _show_ballot(ballot.vote, ballot.own, ballot.detail, fields, faults)
    stored = None
    if ballot.own.ballot and not ballot.vote.vote.secret:
        stored = content_of(ballot.own.ballot)
    sent = None if request.method == "GET" else fields
    alone = page(
        "elections/carried_ballot.html",
        fragment="ballots",
        form=_build_form(ballot.own, fields, faults),
        own=ballot.own,
        carried=ballot.carried,
        field_values=_field_values(ballot.detail, stored, sent),
        in_place=in_place(ballot.vote),
        **_page_values(ballot.vote, ballot.detail),
    )
    return scroll_into_view(alone)


def _hidden_fields(fields: Fields) -> list[tuple[str, str]]:
    """Return (name, value) of the filled fields of a ballot, for the review page to send them again."""
    hidden = []
    for name, values in fields.items():
        if name in {"mark", "choice", "proxy", "mandate", "alone"} or name.startswith(("rank-", "score-")):
            hidden += [(name, value) for value in values if value]
    return hidden


def _show_ballot(
    vote: VoteDetail, own: OwnElector, detail: ContestDetail, fields: Fields | None, faults: list[str]
) -> Response:
    """Show the page of the open vote with the reader's own ballot."""
    cast = None
    receipt = None
    content = None
    lines = []
    if vote.vote.secret:
        # Of a sealed ballot only the receipt can be shown.
        receipt = own.ballot
    elif own.ballot:
        cast = own.ballot
        content = content_of(cast)
        lines = contest_labels.content_lines(content, detail.paper.labels)
    return ballot_page(
        "elections/ballot.html",
        vote,
        own,
        form=_build_form(own, fields, faults),
        me=actor().user_id,
        cast=cast,
        receipt=receipt,
        said=lines,
        handover=contest_labels.handover_words(detail),
        field_values=_field_values(detail, content, fields),
        **_contest_values(vote, detail),
        **values_beside_ballot(vote, own),
    )


def _field_values(detail: ContestDetail, content: Content | None, fields: Fields | None) -> dict[int, str]:
    """Return, by option number, what its field shows: what was just sent, or else what was cast before."""
    kind = detail.paper.kind
    if kind is ContentKind.CHOICE:
        if fields:
            return {1: _text_of(fields, "choice")}
        return {1: str((content or {}).get("choice", ""))}
    if fields is not None:
        return _sent_values(fields)
    if content is None:
        return {}
    if kind is ContentKind.APPROVE:
        return dict.fromkeys(numbers_of(content), "1")
    marks: Any = next(iter(content.values()))
    if kind is ContentKind.SCORES:
        return {int(number): str(score) for number, score in marks.items()}
    ranks: dict[int, str] = {}
    for rank, numbers in enumerate(marks, 1):
        ranks |= dict.fromkeys(numbers, str(rank))
    return ranks


def _sent_values(fields: Fields) -> dict[int, str]:
    """Return, by option number, the mark ("1"), rank or score that was sent, valid or not."""
    sent = {int(number): "1" for number in fields.get("mark", ()) if number.isdecimal()}
    for name, values in fields.items():
        prefix, _dash, number = name.partition("-")
        if prefix in {"rank", "score"} and number.isdecimal() and values:
            sent[int(number)] = values[0]
    return sent


def _show_result(vote: VoteDetail, own: OwnElector, detail: ContestDetail) -> Response:
    """Show the count of a closed vote and, to those who may see them, the ballots by name."""
    tally = tally_of(vote.vote, detail, vote.count)
    result = tally.result
    may_count_again = may_see_ballots(actor(), vote)
    shows_names = may_count_again and not vote.vote.unnamed
    ballots = []
    if shows_names:
        # One more than is shown tells whether the list is cut short.
        for elector, text, holder, voter in list_named_contents(vote.vote, limit=MOST_SHOWN + 1):
            content = loads(text) if text else None
            ballots.append((elector, content, holder, voter))
    further = None
    if "further" in result.count.figures:
        further = find_further(vote.vote)
    is_in_force = vote.decision is not None and vote.decision.takes_effect and vote.vote.annulled_at is None
    fills_seats = is_in_force and result.outcome == "elected" and detail.contest.body_id is not None
    places = []
    if vote.decision is not None and fills_seats:
        places = plan_seats(vote.decision, detail, today_here())
        if not particulars_of(detail.frozen):
            # Earlier versions kept no record of who waits, so only the seats that were given are certain.
            places = [place for place in places if place.appointment]
    return page(
        "elections/result.html",
        places=places,
        seat_warnings=warn_of_former_members(
            [place.appointment.id for place in places if place.appointment], today_here()
        ),
        today=today_here(),
        me=actor().user_id,
        own=own,
        result=result,
        figures=result.count.figures,
        cast=tally.cast,
        blank=tally.blank,
        declined=detail.declined,
        further=further,
        headline=contest_labels.headline(result),
        outcome=labels.tag_of(vote.vote, result.outcome),
        colleges=tally.colleges,
        ballots=ballots[:MOST_SHOWN],
        more=len(ballots) > MOST_SHOWN,
        may_see_ballots=shows_names,
        may_count_again=may_count_again,
        may_seat=fills_seats and may_declare_result(actor(), vote),
        turnout=tally.turnout,
        **secret_result_values(vote),
        **declared_values(vote),
        **_page_values(vote, detail),
        **_explanation_values(vote, own),
    )


def _explanation_values(vote: VoteDetail, own: OwnElector) -> dict[str, Any]:
    """Return the template values for the explanation, which is hidden from anybody who is recused."""
    return {"hidden": own.recused, "proposal": "" if own.recused else vote.text, "subjects": []}


def _page_values(vote: VoteDetail, detail: ContestDetail) -> dict[str, Any]:
    return vote_page_values(vote) | _contest_values(vote, detail)


def _contest_values(vote: VoteDetail, detail: ContestDetail) -> dict[str, Any]:
    quorum = [quorum.sentence(noun_of(vote.body_kind)) for quorum in vote.rule.quorum]
    return {
        "detail": detail,
        "paper": detail.paper,
        "contest": detail.contest,
        "instruction": contest_labels.instruction(detail.paper),
        "contest_labels": contest_labels,
        "rule": contest_labels.rules_of(detail) + quorum,
        "on_paper": ON_PAPER if vote.vote.room is Room.PAPER else "",
        "note": labels.secrecy_words(secret=vote.vote.secret),
    }
