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
from govern.voting.bylaws.rules.roll import check_resolution, told_later
from govern.voting.elections.actions import cast_content
from govern.voting.elections.queries import (
    ContestSheet,
    content_of,
    find_further,
    get_contest,
    list_named_contents,
    tally_of,
)
from govern.voting.elections.routes import bp
from govern.voting.elections.routes import labels as contest_words
from govern.voting.secret_ballots.actions import seal_ballot
from govern.voting.votes.forms import MarksForm
from govern.voting.votes.queries.ballots import MOST_SHOWN, OwnElector, find_own_elector
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, terms_of_vote
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.ballots import (
    COUNTED,
    Other,
    Pages,
    ballot_page,
    common,
    declared,
    find_other,
    in_place,
    in_sight,
    mark_other,
    opened_beside,
    or_too_late,
    shown_beside,
    waiting,
)
from govern.voting.votes.rules.access import may_cast, may_declare, may_see, may_see_ballots
from govern.voting.votes.rules.ballots import ON_PAPER, Content, ContentKind, numbers_of, read_fields
from govern.voting.votes.rules.lifecycle import Room, VoteKind, VoteState, check_elector, check_open
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page

Fields = Mapping[str, Sequence[str]]


def show_contest(vote: VoteDetail) -> Response:
    """The page for the vote's state and this reader."""
    own, sheet = find_own_elector(actor(), vote.vote), get_contest(vote.vote.id)
    if vote.state in COUNTED:
        return _result(vote, own, sheet)
    if vote.state is VoteState.OPEN:
        return _ballot(vote, own, sheet, None, [])
    sheet = sheet.under(terms_of_vote(vote))
    return page("elections/prepared.html", own=own, **waiting(vote), **_shown(vote, sheet), **_texts(vote, own))


def written(vote: VoteDetail) -> list[tuple[str, str]]:
    """What the ballot that was sent says of each option."""
    marked, found = set(request.form.getlist("mark")), []
    for number, label in enumerate(get_contest(vote.vote.id).paper.labels, 1):
        given = request.form.get(f"rank-{number}") or request.form.get(f"score-{number}")
        found.append((label, given or (_("Marked") if str(number) in marked else "")))
    return found


def certified(document: Mapping[str, Any]) -> dict[str, Any]:
    """What the tables of figures want, out of a certificate, and who has declined since; no contest in an older one."""
    contest = document.get("contest")
    if not contest:
        return {"contest": None}
    return {
        "contest": contest,
        "figures": contest["figures"],
        "result": {"outcome": document["outcome"], "count": {"winners": contest["winners"]}},
        "paper": {"labels": [option["label"] for option in contest["options"]]},
        "sheet": SimpleNamespace(frozen=contest),
        "say": contest_words,
        "declined": get_contest(document["vote"]).declined,
    }


PAGES = Pages(
    new="elections.new",
    offer=_l("New election"),
    show=show_contest,
    written=written,
    check="elections/barred.html",
    certificate="elections/certified.html",
    certified=certified,
)


@bp.get("/<int:vote_id>/carried-ballot")
@allow(may_cast)
@or_too_late
def carried_ballot(vote_id: int) -> Response:
    """One ballot by itself, for whoever casts several: the own one, or that under ``?proxy=``."""
    return _ballot_again(_open_contest(vote_id), {"alone": ["1"]}, [])


@bp.post("/<int:vote_id>/marks/check")
@allow(may_cast)
@or_too_late
def check_marks(vote_id: int) -> Response:
    """Look back at the ballot before it is cast; nothing is written."""
    at = _open_contest(vote_id)
    fields = request.form.to_dict(flat=False)
    if "again" in fields:
        return _ballot_again(at, fields, [])
    try:
        content, _mandate = _read(at, fields)
    except InputError as refused:
        return _ballot_again(at, fields, refused.faults)
    lines, sent = contest_words.said(content, at.sheet.paper.labels), _sent(fields)
    shown = _shown(at.vote, at.sheet) | {"in_place": in_place(at.vote)}
    return in_sight(page("elections/review.html", fragment="ballots", own=at.own, lines=lines, fields=sent, **shown))


@bp.post("/<int:vote_id>/marks")
@allow(may_cast)
@or_too_late
def mark(vote_id: int) -> Response:
    """Cast or replace a ballot between options, the own one or one carried under a proxy."""
    at = _open_contest(vote_id)
    fields = request.form.to_dict(flat=False)
    try:
        content, mandate = _read(at, fields)
    except InputError as refused:
        return _ballot_again(at, fields, refused.faults)
    if at.carried is not None:
        mark_other(vote_id, at.carried, content, mandate)
        flash_message(_("The ballot of %(name)s is recorded.", name=at.carried.elector.label))
        return redirect(url_for("votes.show", vote_id=vote_id), code=303)
    if at.vote.vote.secret:
        seal_ballot(actor(), vote_id, content, mandate=mandate)
        return redirect(url_for("votes.show", vote_id=vote_id, _anchor="ballot"), code=303)
    receipt = cast_content(actor(), vote_id, content, mandate=mandate)
    return redirect(url_for("votes.show", vote_id=vote_id, receipt=receipt, _anchor="ballot"), code=303)


class _Open(NamedTuple):
    """An open contest with the line on its roll that is voted for; ``carried``: a ballot that is somebody else's."""

    vote: VoteDetail
    sheet: ContestSheet
    own: OwnElector
    carried: Other | None


def _open_contest(vote_id: int) -> _Open:
    """The open vote for somebody who has a ballot in it; NotAllowedError, saying why, for everybody else."""
    vote = get_vote_detail(vote_id)
    if vote.vote.kind is not VoteKind.OPTIONS:
        raise NotFoundError
    if not may_see(actor(), vote):
        raise NotAllowedError
    check_open(vote.state)
    if vote.vote.room is Room.PAPER:
        raise RuleBrokenError(ON_PAPER)
    if key := request.values.get("proxy", ""):
        carried = find_other(vote, key)
        line = OwnElector(carried.elector, None, recused=False, ground="", mandate=carried.mandate)
        return _Open(vote, get_contest(vote_id), line, carried)
    own = find_own_elector(actor(), vote.vote)
    elector = own.elector
    check_elector(
        on_roll=elector is not None,
        entitled=elector is not None and elector.entitled,
        reason=told_later(elector.reason, vote.vote.record_date, "you have") if elector else "",
        recused=own.recused,
        ground=own.ground,
    )
    return _Open(vote, get_contest(vote_id), own, None)


def _read(at: _Open, fields: Fields) -> tuple[Content, str]:
    """What the ballot says, and the resolution it names; InputError with what is wrong or missing."""
    content, mandate = read_fields(at.sheet.paper, fields), "".join(fields.get("mandate", ()))
    for name in (at.sheet.paper.labels[number - 1] for number in numbers_of(content)):
        if name in at.sheet.withdrawn:
            raise InputError(_("%(name)s has withdrawn and cannot be elected.", name=name))
    if at.own.elector is not None and at.own.mandate is not None:
        check_resolution(at.own.elector.code, mandate, at.own.mandate.number)
    return content, mandate


def _form(own: OwnElector, fields: Fields | None, faults: list[str]) -> MarksForm:
    """The resolution as it was sent, or as it is known; ``faults``: of the whole ballot."""
    known = own.mandate.number if own.mandate else ""
    form = MarksForm(formdata=None, data={"mandate": "".join(fields.get("mandate", ())) if fields else known})
    form.form_errors = list(faults)
    return form


def _ballot_again(at: _Open, fields: Fields | None, faults: list[str]) -> Response:
    """The ballot with what was sent, or empty."""
    if at.carried is None and "alone" not in (fields or {}):
        return _ballot(at.vote, at.own, at.sheet, fields, faults)
    stored = content_of(at.own.ballot) if at.own.ballot and not at.vote.vote.secret else None
    form, given = _form(at.own, fields, faults), _given(at.sheet, stored, None if request.method == "GET" else fields)
    shown = _shown(at.vote, at.sheet)
    return page("elections/carried_ballot.html", form=form, own=at.own, carried=at.carried, given=given, **shown)


def _sent(fields: Fields) -> list[tuple[str, str]]:
    """What the ballot holds, for hidden fields."""
    ours = ("rank-", "score-")
    kept = {"mark", "choice", "proxy", "mandate", "alone"}
    return [(n, v) for n, values in fields.items() if n in kept or n.startswith(ours) for v in values if v]


def _ballot(
    vote: VoteDetail, own: OwnElector, sheet: ContestSheet, fields: Fields | None, faults: list[str]
) -> Response:
    secret = vote.vote.secret
    cast = None if secret else own.ballot
    content = content_of(cast) if cast else None
    return ballot_page(
        "elections/ballot.html",
        vote,
        own,
        form=_form(own, fields, faults),
        me=actor().user_id,
        cast=cast,
        receipt=own.ballot if secret else None,
        said=contest_words.said(content, sheet.paper.labels) if content is not None else [],
        given=_given(sheet, content, fields),
        **_asked(vote, sheet),
        **shown_beside(vote, own),
    )


def _given(sheet: ContestSheet, content: Content | None, fields: Fields | None) -> dict[int, str]:
    """What stands in the ballot for each option: what was sent, else what was cast, else nothing."""
    if sheet.paper.kind is ContentKind.CHOICE:
        return {1: "".join(fields.get("choice", ())) if fields else str((content or {}).get("choice", ""))}
    if fields is not None:
        marked = {int(number): "1" for number in fields.get("mark", ()) if number.isdecimal()}
        prefixes = ("rank-", "score-")
        entered = {n.partition("-")[2]: values[0] for n, values in fields.items() if n.startswith(prefixes) and values}
        return marked | {int(number): text for number, text in entered.items() if number.isdecimal()}
    if content is None:
        return {}
    if sheet.paper.kind is ContentKind.APPROVE:
        return dict.fromkeys(numbers_of(content), "1")
    value: Any = next(iter(content.values()))
    if sheet.paper.kind is ContentKind.SCORES:
        return {int(number): str(score) for number, score in value.items()}
    return {number: str(rank) for rank, numbers in enumerate(value, 1) for number in numbers}


def _result(vote: VoteDetail, own: OwnElector, sheet: ContestSheet) -> Response:
    tally, may_count = tally_of(vote.vote, sheet, vote.count), may_see_ballots(actor(), vote)
    named = may_count and not vote.vote.unnamed
    result, size = tally.result, MOST_SHOWN
    lines = list_named_contents(vote.vote, limit=size + 1) if named else []
    told = [(elector, loads(text) if text else None, holder) for elector, text, holder in lines[:size]]
    stands = vote.decision is not None and vote.vote.annulled_at is None
    seated = stands and result.outcome == "elected" and may_declare(actor(), vote)
    return page(
        "elections/result.html",
        own=own,
        result=result,
        figures=result.count.figures,
        cast=tally.cast,
        blank=tally.blank,
        declined=sheet.declined,
        further=find_further(vote.vote) if "further" in result.count.figures else None,
        headline=contest_words.headline(result),
        outcome=labels.tag_of(vote.vote, result.outcome),
        colleges=tally.colleges,
        ballots=told,
        more=len(lines) > size,
        may_see_ballots=named,
        may_count_again=may_count,
        **opened_beside(vote),
        may_seat=seated and sheet.contest.body_id is not None,
        turnout=tally.turnout,
        **declared(vote),
        **_shown(vote, sheet),
        **_texts(vote, own),
    )


def _texts(vote: VoteDetail, own: OwnElector) -> dict[str, Any]:
    """The explanation; nothing of it for whoever is recused."""
    return {"hidden": own.recused, "proposal": "" if own.recused else vote.text, "subjects": []}


def _shown(vote: VoteDetail, sheet: ContestSheet) -> dict[str, Any]:
    return common(vote) | _asked(vote, sheet)


def _asked(vote: VoteDetail, sheet: ContestSheet) -> dict[str, Any]:
    quorum = [each.sentence(labels.noun_of(vote)) for each in vote.rule.quorum]
    return {
        "sheet": sheet,
        "paper": sheet.paper,
        "contest": sheet.contest,
        "asks": contest_words.asks(sheet.paper),
        "say": contest_words,
        "rule": contest_words.rules_of(sheet) + quorum,
        "on_paper": ON_PAPER if vote.vote.room is Room.PAPER else "",
        "note": labels.secrecy_words(secret=vote.vote.secret),
    }
