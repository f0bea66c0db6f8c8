"""A vote's page: its ballot while it is open, its result afterwards."""

from collections.abc import Callable, Sequence
from typing import Any

from flask import Response, request, url_for
from flask_babel import gettext as _
from flask_login import current_user

from govern.counting.electors import HERE
from govern.counting.motion import Roll, count_motion_groups, heard
from govern.kernel.errors import InputError, NotAllowedError
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.rules.sentences import deciding, sentences
from govern.voting.votes import signals
from govern.voting.votes.actions.casting import cast_and_store
from govern.voting.votes.forms import BallotForm, read_choice
from govern.voting.votes.queries.ballots import (
    MOST_SHOWN,
    OwnLine,
    find_own_line,
    groups_of,
    list_electors,
    list_named_ballots,
    turnout_of,
)
from govern.voting.votes.queries.life import bylaw_of_sheet, find_annulment, find_call, list_extensions, sheet_terms
from govern.voting.votes.queries.motion_papers import read_motion
from govern.voting.votes.queries.notes import find_withdrawal
from govern.voting.votes.queries.papers import find_ground
from govern.voting.votes.queries.records import VoteDetail, get_sheet
from govern.voting.votes.queries.recusals import get_recusals
from govern.voting.votes.queries.texts import list_statements
from govern.voting.votes.queries.verdicts import count_bytes
from govern.voting.votes.routes import bp, words
from govern.voting.votes.routes.beside import NOTHING, OWN, Sent, find_marked, shown_beside
from govern.voting.votes.routes.late import or_too_late
from govern.voting.votes.routes.locked import locked
from govern.voting.votes.routes.parts import tell_subjects
from govern.voting.votes.routes.results import own_vote
from govern.voting.votes.rules.access import (
    may_cast,
    may_declare,
    may_manage,
    may_propose_annulling,
    may_see,
    may_see_ballots,
    may_see_roll,
    sees_reasons,
)
from govern.voting.votes.rules.course import VoteKind, VoteState, check_open
from govern.voting.votes.rules.recusals import may_see_recusals
from govern.web.access import actor, allow
from govern.web.pages import page

COUNTED = {VoteState.CLOSED, VoteState.DECLARED}


@bp.get("/<int:vote_id>")
@allow(may_see, vote=get_sheet)
def show(vote: VoteDetail) -> Response:
    """The ballot, the result, or what a prepared vote still lacks."""
    if vote.vote.secret:
        return signals.secret_pages.get().show(vote, NOTHING)
    return show_named(vote)


@bp.post("/<int:vote_id>/ballots")
@allow(may_cast)
@or_too_late
def cast(vote_id: int) -> Response:
    """Cast or replace a ballot. The action takes the key, not the object: it reads all it needs in one statement."""
    choice = read_choice(request.form.get("choice"))
    if choice is None:
        return ask_again(get_sheet(vote_id), show_vote)
    given = {name: request.form.get(name, "") for name in ("mandate", "reason")}
    try:
        receipt = cast_and_store(actor(), vote_id, choice, **given)
    except InputError:  # what is missing stands beside its field
        return ask_again(get_sheet(vote_id), show_vote)
    if marked := find_marked(vote_id, OWN):
        return show_again(marked, Sent(cast=OWN))
    return Response(status=303, headers={"Location": f"/votes/{vote_id}?receipt={receipt}#ballot"})


@bp.get("/<int:vote_id>/ballots", endpoint="back")
@allow(may_see, vote=get_sheet)
def back_to_vote(vote: VoteDetail) -> Response:
    """Whoever reloads the address a ballot was sent to comes back to the vote."""
    return Response(status=303, headers={"Location": f"/votes/{vote.vote.id}"})


@bp.get("/<int:vote_id>/roll")
@allow(may_see_roll, vote=get_sheet)
def roll(vote: VoteDetail) -> Response:
    """The frozen roll by code, with who took part; how, once a named vote on a motion has closed."""
    closed = vote.state in COUNTED and not vote.vote.unnamed and vote.vote.kind is VoteKind.MOTION
    after, size = request.args.get("after", ""), MOST_SHOWN
    lines = (
        list_named_ballots(vote.vote, after=after, limit=size + 1)
        if closed
        else list_electors(vote.vote.id, after=after, limit=size + 1)
    )
    more = lines[size - 1][0].code if len(lines) > size else None
    return page("votes/roll.html", lines=lines[:size], closed=closed, after=after, more=more, **common(vote))


@bp.get("/<int:vote_id>/count-file")
@allow(may_see_ballots, vote=get_sheet)
def count_file(vote: VoteDetail) -> Response:
    """The file that ``govern count`` recounts."""
    response = Response(count_bytes(vote.vote), mimetype="application/json")
    response.headers["Content-Disposition"] = f"attachment; filename=vote-{vote.vote.id}.json"
    return response


def show_again(vote: VoteDetail, sent: Sent) -> Response:
    """The page of an open motion as the answer to one of several ballots, with what is marked on the others."""
    return signals.secret_pages.get().show(vote, sent) if vote.vote.secret else show_vote(vote, sent=sent)


def show_named(vote: VoteDetail) -> Response:
    """The page of a vote whose ballots can be read, of any kind."""
    other = signals.kind_pages.find(vote.vote.kind)
    return other.show(vote) if other else show_vote(vote)


def show_vote(vote: VoteDetail, form: BallotForm | None = None, sent: Sent = NOTHING) -> Response:
    """The page for the vote's state and this reader; ``form``: a ballot that was sent without a choice."""
    own = find_own_line(actor(), vote.vote)
    if vote.state in COUNTED:
        return _result(vote, own)
    if vote.state is VoteState.OPEN:
        return _ballot(vote, own, form, sent)
    return page("votes/prepared.html", own=own, **waiting(vote), **common(vote), **papers(vote, own))


def ask_again(vote: VoteDetail, show: Callable[[VoteDetail, BallotForm], Response]) -> Response:
    """The page as ``show`` gives it, with what is missing or wrong in the ballot beside its fields."""
    if not may_see(actor(), vote):
        raise NotAllowedError
    check_open(vote.state)
    form = BallotForm()
    form.validate()
    if read_choice(form.choice.data) is None:
        form.choice.errors = [_("Choose For, Against or Abstain.")]
    return show(vote, form)


def _ballot(vote: VoteDetail, own: OwnLine, form: BallotForm | None, sent: Sent) -> Response:
    ballot, mandate = own.ballot, own.mandate
    given = {"choice": ballot.choice.value if ballot else None, "mandate": mandate.number if mandate else ""}
    given["reason"] = own.reason
    shown = form or own_form(given, sent)
    if form is not None:
        form.ask_again(mandate.number if mandate else None)
    lock, shut = locked(vote, own), words.gate_shut(own)
    return page(
        "votes/ballot.html",
        form=shown,
        own=own,
        ballot=ballot,
        mandate=mandate,
        extensions=list_extensions(vote.vote.id),
        locked=lock,
        gate_shut=shut,
        votes_itself=own.elector is not None and lock is None and not shut,
        gate_next=url_for("votes.show", vote_id=vote.vote.id),
        turnout=turnout_of(vote.vote),
        just_cast=ballot is not None and (sent.cast == OWN or request.args.get("receipt") == ballot.receipt),
        **common(vote),
        **papers(vote, own),
        **shown_beside(vote, own, sent),
    )


def own_form(given: dict[str, Any], sent: Sent) -> BallotForm:
    """The own ballot: as it is stored, or as it was sent beside another one that was cast or refused."""
    form = BallotForm(formdata=None, data=given) if sent.cast == OWN else BallotForm(data=given)
    form.form_errors = [sent.fault] if sent.fault else []
    return form


def _result(vote: VoteDetail, own: OwnLine) -> Response:
    groups = groups_of(vote.vote)
    result, sums = count_motion_groups(vote.rule, groups, vote.count), Roll(groups)
    counted = Roll(heard(vote.rule, groups))  # where silence counts, the silent are not missing beside the bars
    named = may_see_ballots(actor(), vote) and not vote.vote.unnamed
    lines = list_named_ballots(vote.vote, limit=MOST_SHOWN + 1) if named else []
    return page(
        "votes/result.html",
        own=own,
        result=result,
        sums=sums,
        headline=words.headline(vote.rule, result),
        outcome=words.tag_of(vote.vote, result.outcome),
        bars=[
            words.bar_of(criterion, found, counted.within(criterion.within).of(criterion.count, None, HERE))
            for criterion, found in zip(vote.rule.criteria, result.criteria, strict=True)
        ],
        lines=_own_first(lines[:MOST_SHOWN], own),
        more=len(lines) > MOST_SHOWN,
        may_see_ballots=named,
        statements=list_statements(vote.vote) if named and not own.recused else [],
        mine=own_vote(own.elector, None if vote.vote.secret else own.ballot and own.ballot.choice, _caster(own)),
        counted=url_for("votes.count", vote_id=vote.vote.id),
        **opened_beside(vote),
        **declared(vote),
        **common(vote),
        **papers(vote, own),
    )


def _caster(own: OwnLine) -> int | None:
    return own.gates.standing_user if own.ballot else None


def _own_first(lines: Sequence[Any], own: OwnLine) -> list[Any]:
    """The named ballots with the reader's own at the top, also where the list is cut before it."""
    if own.elector is None or not lines:
        return list(lines)
    mine = next((line for line in lines if line[0] == own.elector), None)
    others = [line for line in lines if line is not mine]
    return [mine or (own.elector, own.ballot.choice if own.ballot else None, None), *others]


def opened_beside(vote: VoteDetail) -> dict[str, Any]:
    """What stands beside the result of a secret vote, and its template as ``opened``."""
    opened = signals.secret_pages.get().opened if vote.vote.secret else None
    return {"opened": opened.template, **opened.shown(vote)} if opened else {"opened": None}


def waiting(vote: VoteDetail) -> dict[str, Any]:
    """What a vote that is not open waits for, or why it was withdrawn."""
    told = vote.state is VoteState.WITHDRAWN and find_ground(actor(), vote.vote) is None
    withdrawn = find_withdrawal(vote.vote.id) if told else ""
    sealed = vote.state is VoteState.PREPARED and sheet_terms(vote).secrecy == "secret"
    key = signals.secret_pages.get().key if sealed else None

    def may_object() -> bool:
        return may_see_recusals(actor(), get_recusals(vote.vote.id))

    return {"planned": find_call(vote.vote.id), "withdrawn": withdrawn, "key": key, "may_object": may_object}


def declared(vote: VoteDetail) -> dict[str, Any]:
    """What became of a result, on the page of either kind of vote."""
    decision = vote.decision
    return {
        "may_annul": may_propose_annulling(actor(), vote) and sheet_terms(vote).annulling != "nobody",
        "annulment": find_annulment(decision.id) if decision and vote.vote.annulled_at else None,
        "decision_href": words.decision_href(decision.number) if decision else None,
    }


def common(vote: VoteDetail) -> dict[str, Any]:
    """What every page of a vote shows."""
    noun = _("members") if vote.body_kind is BodyKind.ASSEMBLY else _("seats")
    bylaw, other = bylaw_of_sheet(vote), signals.kind_pages.find(vote.vote.kind)
    return {
        "prepare_again": other.new if other else "votes.new",
        "vote": vote,
        "links": [part.template for part in signals.title_links.all().values()],
        "state": words.stage_tag(vote),
        "stage": words.stage_of_sheet(vote),
        "rule": sentences(bylaw),
        "deciding": deciding(bylaw),
        "terms": sheet_terms(vote),
        "noun": noun,
        "words": words,
        "may_manage": may_manage(actor()),
        "may_declare": may_declare(actor(), vote),
        "may_see_roll": may_see_roll(actor(), vote),
        "sees_reasons": sees_reasons(actor()),
        "currency": current_user.cluster.currency,
    }


def papers(vote: VoteDetail, own: OwnLine) -> dict[str, Any]:
    """Text and subjects of the motion; nothing of them for whoever is recused."""
    if own.recused:
        return {"hidden": True, "proposal": "", "subjects": [], "chain": []}
    papers = read_motion(vote.motion.id)
    told = tell_subjects(vote, papers.subjects)
    return {"hidden": False, "proposal": vote.words, "told_of_subjects": told, **papers._asdict()}
