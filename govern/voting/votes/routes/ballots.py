"""A vote's page: its ballot while it is open, its result afterwards."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import wraps
from typing import Any, NamedTuple, Protocol

from flask import jsonify, redirect, request, url_for
from flask_babel import LazyString
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_login import current_user
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.counting.electors import HERE
from govern.counting.motion import Roll, count_motion_groups, heard
from govern.extensions import db
from govern.finance.dues.queries.accounts import standing_of
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries import as_shown
from govern.voting.bylaws.rules.roll import told_later
from govern.voting.bylaws.rules.sentences import deciding, sentences
from govern.voting.votes import signals
from govern.voting.votes.actions.casting import cast_and_store
from govern.voting.votes.actions.reminders import list_invited_to
from govern.voting.votes.forms import CHOICES, BallotForm, read_choice
from govern.voting.votes.models import BallotMandate, Elector
from govern.voting.votes.queries.access import find_ground
from govern.voting.votes.queries.ballots import (
    MOST_SHOWN,
    OwnElector,
    find_own_elector,
    list_electors,
    list_named_ballots,
)
from govern.voting.votes.queries.counting import count_bytes, groups_of, turnout_of
from govern.voting.votes.queries.electors import find_withdrawal
from govern.voting.votes.queries.motions import list_statements, read_motion
from govern.voting.votes.queries.roll import get_recusals
from govern.voting.votes.queries.votes import (
    VoteDetail,
    bylaw_of_vote,
    find_annulment,
    find_call,
    get_vote_detail,
    list_extensions,
    terms_of_vote,
)
from govern.voting.votes.routes import bp, labels
from govern.voting.votes.routes.labels import by_another
from govern.voting.votes.routes.results import own_vote
from govern.voting.votes.rules.access import (
    may_cast,
    may_declare,
    may_manage,
    may_propose_annulling,
    may_remind_invited,
    may_see,
    may_see_ballots,
    may_see_roll,
    sees_reasons,
)
from govern.voting.votes.rules.ballots import AWAY, Content, may_replace, rank_of
from govern.voting.votes.rules.lifecycle import TooLateError, VoteKind, VoteState, check_open
from govern.voting.votes.rules.recusals import may_see_recusals
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.pages import page, wants_fragment

# --- Ballots that one person casts: its own, and those it casts for others, side by side on one page.
#
# All of them are sent together, each is cast by its own button. What was marked on the others is shown again. Who casts
# for others is for an area above to say: it puts its ``Others`` into ``OTHERS``.

OWN = "ballot"
"""Where the own ballot stands on the page."""


class Sent(NamedTuple):
    """What became of ballots that were sent together.

    ``cast``: the place of the one just cast; ``refused``: of the one that was not, as ``form`` with ``fault``.
    """

    cast: str = ""
    refused: str = ""
    form: FlaskForm | None = None
    fault: str = ""


NOTHING = Sent()


class Other(Protocol):
    """A ballot that the reader casts for somebody else."""

    @property
    def key(self) -> str:
        """What addresses name it by."""

    @property
    def place(self) -> str:
        """Its anchor on the page, and the beginning of the names of its fields."""

    @property
    def elector(self) -> Elector:
        """Whose it is."""

    @property
    def ballot(self) -> Any:
        """The one that stands, or None."""

    @property
    def mandate(self) -> BallotMandate | None:
        """The resolution it names, where the rule asks for one."""


class Others(NamedTuple):
    """What an area adds that lets people vote for others.

    ``ballots`` and ``links``: templates on the page of an open vote, which show what ``shown`` gives them; ``listed``:
    the ballots; ``find``: the one with this key, or NotAllowedError; ``mark``: cast that one in a vote between options.
    """

    ballots: str
    links: str
    shown: Callable[[VoteDetail, OwnElector, Sent], dict[str, Any]]
    listed: Callable[[VoteDetail], Sequence[Other]]
    find: Callable[[VoteDetail, str], Other]
    mark: Callable[[int, str, Content, str], object]


def shown_beside(vote: VoteDetail, own: OwnElector, sent: Sent = NOTHING) -> dict[str, Any]:
    """What the page of an open vote shows beside the own ballot."""
    others = signals.voting_for_others.find()
    page: dict[str, Any] = {"beside": others, "carried": [], "uncast": [], "deputy_of": _deputy_of(own)}
    return page | (others.shown(vote, own, sent) if others else {})


def _deputy_of(own: OwnElector) -> int | None:
    """The member whose delegate reads this and may let a deputy vote."""
    return own.elector.member_id if own.elector and own.has_vote and actor().has(Role.DELEGATE) else None


def list_others(vote: VoteDetail) -> list[Other]:
    """The ballots that the reader casts for others in an open vote."""
    others = signals.voting_for_others.find()
    return list(others.listed(vote)) if others else []


def find_other(vote: VoteDetail, key: str) -> Other:
    """The one with this key; NotAllowedError where there is none."""
    others = signals.voting_for_others.find()
    if others is None:
        raise NotAllowedError
    return others.find(vote, key)


def mark_other(vote_id: int, other: Other, content: Content, mandate: str) -> None:
    signals.voting_for_others.get().mark(vote_id, other.key, content, mandate)


def stored_answer(vote: VoteDetail, ballot: Any) -> str | None:
    """The answer a ballot holds; None where there is none, or nobody can read it."""
    return None if ballot is None or vote.vote.secret else str(ballot.choice.value)


def find_marked(vote_id: int, cast: str) -> VoteDetail | None:
    """The vote, when another ballot sent beside the one just cast is marked and not cast; None when none is."""
    marks = {name.removesuffix("-choice"): value for name, value in request.form.items() if name.endswith("-choice")}
    marks[OWN] = request.form.get("choice", "")
    marks.pop(cast, None)
    if "all" not in request.form or not any(marks.values()):
        return None
    vote = get_vote_detail(vote_id)
    stored = {OWN: stored_answer(vote, find_own_elector(actor(), vote.vote).ballot)}
    stored |= {other.place: stored_answer(vote, other.ballot) for other in list_others(vote)}
    return vote if any(value and value != stored.get(place) for place, value in marks.items()) else None


# --- What areas above add to the pages of votes.


class PagePart(NamedTuple):
    """A template, and what it shows of a vote."""

    template: str
    shown: Callable[[VoteDetail], dict[str, Any]] = lambda _vote: {}


class Pages(NamedTuple):
    """How a vote is shown that asks something else than a motion.

    ``new``: the page that prepares one, offered as ``offer``; ``show``: its page; ``written``: what a ballot says that
    came too late, by name. Templates: ``check`` on the last look before opening (with ``planned``), ``certificate``
    with what ``certified`` reads out of the certified document.
    """

    new: str
    offer: LazyString
    show: Callable[[VoteDetail], Response]
    written: Callable[[VoteDetail], list[tuple[str, str]]]
    check: str
    certificate: str
    certified: Callable[[dict[str, Any]], dict[str, Any]]


class Secret(NamedTuple):
    """How secret votes are shown: ``show``, their page; ``opened``, what stands beside their result.

    ``key``: the template that tells who holds the key, on the page of a prepared one.
    """

    show: Callable[[VoteDetail, Sent], Response]
    opened: PagePart
    key: str


def shown_by(parts: Mapping[str, PagePart], vote: VoteDetail) -> dict[str, Any]:
    """What these templates need, and their names as ``parts``."""
    shown: dict[str, Any] = {"parts": [part.template for part in parts.values()]}
    for part in parts.values():
        shown |= part.shown(vote)
    return shown


# --- A vote that ends while somebody fills in its ballot: what was written is not lost.

WRITTEN = {
    "choice": lazy("Vote"),
    "reason": lazy("Reason"),
    "mandate": lazy("Number of the member's resolution"),
}


@bp.get("/<int:vote_id>/deadline")
@allow(may_see, vote=get_vote_detail)
def deadline(vote: VoteDetail) -> Response:
    """Whether the vote is open and until when, for an open page: the clock that counts is this one."""
    closes_at = vote.vote.closes_at
    return jsonify(
        open=vote.state is VoteState.OPEN,
        now=clock.now().isoformat(),
        closes=closes_at.isoformat() if closes_at else None,
        shown=formats.current().closing_text(closes_at) if closes_at else "",
        told=ended(vote),
    )


def ended(vote: VoteDetail) -> str:
    """``This vote closed on Fri 18 Dec 2026, 15:20``."""
    if vote.state is VoteState.WITHDRAWN:
        return str(_("This vote was withdrawn"))
    if vote.vote.closes_at is None:
        return ""
    return str(_("This vote closed on %(moment)s", moment=formats.current().closing_text(vote.vote.closes_at)))


def or_too_late(view: Callable[..., Any]) -> Callable[..., Any]:
    """For a view that takes a ballot: one that comes after the end is shown again, with the way to the vote."""

    @wraps(view)
    def kept(**given: Any) -> Any:
        try:
            return view(**given)
        except TooLateError as late:
            db.session.rollback()
            vote = get_vote_detail(given.get("vote_id") or given["ballot_id"])
            if not may_see(actor(), vote):
                raise
            now = clock.now().astimezone(formats.current().zone)
            came = f"{formats.current().day(now)}, {now:%H:%M:%S}"
            shown: dict[str, Any] = {"title": ended(vote), "told": str(late), "came": came, "written": _written(vote)}
            return page("votes/late.html", fragment="main", status=409, vote=vote, **shown)

    return kept


def _written(vote: VoteDetail) -> list[tuple[str, str]]:
    """What the ballot said, a line for each field or option: it is shown to its writer and kept nowhere.

    Those for other members that were sent beside it are shown too.
    """
    found = _answers()
    if "all" in request.form:
        for other in list_others(vote):
            answers = _answers(f"{other.place}-")
            found += [(f"{other.elector.label}: {name}", text) for name, text in answers]
    if kind := signals.kind_pages.find(vote.vote.kind):
        found += kind.written(vote)
    return [(name, text) for name, text in found if text]


def _answers(prefix: str = "") -> list[tuple[str, str]]:
    sent = {field: request.form.get(prefix + field, "").strip() for field in WRITTEN}
    if choice := read_choice(sent["choice"]):
        sent["choice"] = str(CHOICES[choice])
    return [(str(name), sent[field]) for field, name in WRITTEN.items()]


# --- Why a reader has no ballot to cast in an open vote, and the way out.


@dataclass(frozen=True, slots=True)
class Locked:
    """What is told in the place of the ballot: why there is none, and the way out."""

    title: str
    cause: str
    href: str | None = None
    href_text: str | None = None


def locked(vote: VoteDetail, own: OwnElector) -> Locked | None:
    """The locked ballot for this reader, or None when the ballot is open to it or not its business."""
    address = current_user.cluster.help_email
    ask = f"mailto:{address}" if address else None
    if own.recused:
        cause = _("Reason: %(ground)s. The papers of this item are not shown to you.", ground=own.ground)
        way_out = _(
            "If the reason is wrong, write to the secretariat soon: it can withdraw the vote and open it again."
        )
        return Locked(
            _("You may not vote on this: conflict of interest"),
            f"{cause} {way_out}",
            ask,
            _("Write to the secretariat"),
        )
    assembly = vote.body_kind is BodyKind.ASSEMBLY
    if not (actor().capacity is Capacity.MEMBER if assembly else actor().body_id == vote.body_id):
        return None
    if own.elector is None:
        cause = _("Your organisation could not vote on the day this vote opened.")
        return Locked(_("You cannot vote here"), cause, ask, _("Write to the secretariat"))
    if not own.elector.entitled:
        return _without_vote(vote, own)
    if not may_cast(actor()):
        cause = _("Only the delegate or a deputy votes for %(name)s.", name=own.elector.label)
        return Locked(_("You cannot vote here"), cause, ask, _("Write to the secretariat"))
    return _outranked(own)


def _without_vote(vote: VoteDetail, own: OwnElector) -> Locked:
    """What the roll said on its day; where dues were late, what they are today, so that nobody pays twice."""
    title, elector, frozen_on = _("You cannot vote here"), own.elector, vote.vote.record_date
    if elector is None or frozen_on is None:
        raise AssertionError("an elector stands on a roll with a record date")
    told = told_later(elector.reason, frozen_on, "you have")
    if told == elector.reason:
        fixed = _("Changes since the vote opened count from the next vote on.")
        return Locked(title, f"{told} {fixed}")
    if elector.member_id is None:
        return Locked(title, told)
    standing = standing_of(elector.member_id, today_here())
    if not standing.good:
        still = _("It is still unpaid. Once it is paid, or a plan is agreed, you can vote from the next vote on.")
        return Locked(title, f"{told} {still}", url_for("dues.restore"), _("Get the vote back"))
    settled = _("It has been paid or settled since. You can vote from the next vote on.")
    return Locked(title, f"{told} {settled}")


def _outranked(own: OwnElector) -> Locked | None:
    """What a representative is told whose ballot rules.ballots would refuse."""
    if own.gates.bound:
        cause = _(
            "You also act for somebody with a conflict of interest, so you cannot vote here. "
            "Another representative can."
        )
        return Locked(_("You cannot vote here"), cause)
    if own.gates.away:
        return Locked(_("You are not recorded as present"), str(AWAY))
    if may_replace(rank_of(actor()), own.gates.standing_rank, same_person=not by_another(own)):
        return None
    cause = _("The delegate or another deputy has already voted. You cannot change that vote.")
    return Locked(_("%(name)s has voted", name=own.elector.label if own.elector else ""), cause)


# --- A vote's page: its ballot while it is open, its result afterwards.

COUNTED = {VoteState.CLOSED, VoteState.DECLARED}


@bp.get("/<int:vote_id>")
@allow(may_see, vote=get_vote_detail)
def show(vote: VoteDetail) -> Response:
    """The ballot, the result, or what a prepared vote still lacks; a meeting's page asks for the ballot alone."""
    if wants_fragment() and vote.state is not VoteState.OPEN:
        raise RuleBrokenError(ended(vote))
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
        return ask_again(get_vote_detail(vote_id), show_vote)
    given = {name: request.form.get(name, "") for name in ("mandate", "reason")}
    try:
        receipt = cast_and_store(actor(), vote_id, choice, **given)
    except InputError:  # what is missing stands beside its field
        return ask_again(get_vote_detail(vote_id), show_vote)
    if marked := find_marked(vote_id, OWN):
        return show_again(marked, Sent(cast=OWN))
    if wants_fragment():
        shown: dict[str, Any] = {"vote_id": vote_id, "choice": choice, "receipt": receipt, "words": labels}
        return in_sight(page("votes/cast.html", fragment="cast", **shown))
    return redirect(url_for("votes.show", vote_id=vote_id, receipt=receipt, _anchor="ballot"), code=303)


@bp.get("/<int:vote_id>/ballots", endpoint="back")
@allow(may_see, vote=get_vote_detail)
def back_to_vote(vote: VoteDetail) -> Response:
    """Whoever reloads the address a ballot was sent to comes back to the vote."""
    return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)


@bp.get("/<int:vote_id>/roll")
@allow(may_see_roll, vote=get_vote_detail)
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
@allow(may_see_ballots, vote=get_vote_detail)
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
    own = find_own_elector(actor(), vote.vote)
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


def _ballot(vote: VoteDetail, own: OwnElector, form: BallotForm | None, sent: Sent) -> Response:
    ballot, mandate = own.ballot, own.mandate
    given = {"choice": ballot.choice.value if ballot else None, "mandate": mandate.number if mandate else ""}
    given["reason"] = own.reason
    shown = form or own_form(given, sent)
    if form is not None:
        form.ask_again(mandate.number if mandate else None)
    return ballot_page(
        "votes/ballot.html",
        vote,
        own,
        form=shown,
        ballot=ballot,
        just_cast=ballot is not None and (sent.cast == OWN or request.args.get("receipt") == ballot.receipt),
        **shown_beside(vote, own, sent),
    )


def ballot_page(template: str, vote: VoteDetail, own: OwnElector, /, **shown: Any) -> Response:
    """The page of an open vote of any kind, or its ballots alone ``in_place``: for a phone on a meeting's page.

    A whole hall asks for those at once, so nothing is read that stands beside them.
    """
    place = in_place(vote)
    if place:
        around = _head(vote) | {"hidden": own.recused, "proposal": "" if own.recused else vote.text}
    else:
        around = common(vote) | papers(vote, own) | {"extensions": list_extensions(vote.vote.id)}
    if vote.vote.secret or not place:
        around["turnout"] = turnout_of(vote.vote)
    lock, shut = locked(vote, own), labels.gate_shut(own)
    around |= {"locked": lock, "gate_shut": shut, "votes_itself": own.elector is not None and lock is None and not shut}
    around |= {"own": own, "in_place": place, "gate_next": url_for("votes.show", vote_id=vote.vote.id)}
    return in_sight(page(template, fragment="ballots", **around | shown))


def in_sight(step: Response) -> Response:
    """A step of a ballot in place may be much shorter than the one before: the phone scrolls to its top."""
    if wants_fragment():
        step.headers["HX-Reswap"] = "outerHTML show:top"
    return step


def in_place(vote: VoteDetail) -> str:
    """The block that a ballot replaces where it is asked for alone, else ""."""
    return f"ballots-{vote.vote.id}" if wants_fragment() else ""


def own_form(given: dict[str, Any], sent: Sent) -> BallotForm:
    """The own ballot: as it is stored, or as it was sent beside another one that was cast or refused."""
    form = BallotForm(formdata=None, data=given) if sent.cast == OWN else BallotForm(data=given)
    form.form_errors = [sent.fault] if sent.fault else []
    return form


def _result(vote: VoteDetail, own: OwnElector) -> Response:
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
        headline=labels.headline(vote.rule, result),
        outcome=labels.tag_of(vote.vote, result.outcome),
        bars=[
            labels.bar_of(criterion, found, counted.within(criterion.within).of(criterion.count, None, HERE))
            for criterion, found in zip(vote.rule.criteria, result.criteria, strict=True)
        ],
        lines=_own_first(lines[:MOST_SHOWN], own),
        more=len(lines) > MOST_SHOWN,
        may_see_ballots=named,
        statements=list_statements(vote.vote) if named and not own.recused else [],
        mine=own_vote(own.elector, None if vote.vote.secret else own.ballot and own.ballot.choice, own.ballot),
        counted=url_for("votes.count", vote_id=vote.vote.id),
        **opened_beside(vote),
        **declared(vote),
        **common(vote),
        **papers(vote, own),
    )


def _own_first(lines: Sequence[Any], own: OwnElector) -> list[Any]:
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
    sealed = vote.state is VoteState.PREPARED and terms_of_vote(vote).secrecy == "secret"
    key = signals.secret_pages.get().key if sealed else None

    def may_object() -> bool:
        return may_see_recusals(actor(), get_recusals(vote.vote.id))

    return {"planned": find_call(vote.vote.id), "withdrawn": withdrawn, "key": key, "may_object": may_object}


def declared(vote: VoteDetail) -> dict[str, Any]:
    """What became of a result, on the page of either kind of vote."""
    decision = vote.decision
    return {
        "may_annul": may_propose_annulling(actor(), vote) and terms_of_vote(vote).annulling != "nobody",
        "annulment": find_annulment(decision.id) if decision and vote.vote.annulled_at else None,
        "decision_href": url_for("overview.decision", decision_id=decision.number) if decision else None,
    }


def _head(vote: VoteDetail) -> dict[str, Any]:
    return {"vote": vote, "terms": terms_of_vote(vote), "noun": labels.noun_of(vote), "words": labels}


def common(vote: VoteDetail) -> dict[str, Any]:
    bylaw, other = bylaw_of_vote(vote), signals.kind_pages.find(vote.vote.kind)
    return _head(vote) | {
        "prepare_again": other.new if other else "votes.new",
        "links": [part.template for part in signals.title_links.all().values()],
        "state": labels.stage_tag(vote),
        "stage": labels.stage_of_sheet(vote),
        "rule": sentences(as_shown(bylaw)),
        "deciding": deciding(bylaw),
        "may_manage": may_manage(actor()),
        "invited": len(list_invited_to(vote.vote)) if may_remind_invited(actor(), vote) else 0,
        "may_declare": may_declare(actor(), vote),
        "may_see_roll": may_see_roll(actor(), vote),
        "sees_reasons": sees_reasons(actor()),
        "currency": current_user.cluster.currency,
    }


def papers(vote: VoteDetail, own: OwnElector) -> dict[str, Any]:
    """Text and subjects of the motion; nothing of them for whoever is recused."""
    if own.recused:
        return {"hidden": True, "proposal": "", "subjects": [], "chain": []}
    papers = read_motion(vote.motion.id)
    told = [said for said in signals.subject_notes.send(vote, papers.subjects) if said]
    beside = papers._replace(subjects=vote.beside(papers.subjects))
    return {"hidden": False, "proposal": vote.words, "told_of_subjects": told, **beside._asdict()}
