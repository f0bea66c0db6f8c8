"""Amendments: the author's form, the words side by side, and what is decided about them."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import texts
from govern.voting.discussion import queries as read
from govern.voting.discussion import rules as may
from govern.voting.discussion.actions import amendments as actions
from govern.voting.discussion.forms import AmendmentForm, DistanceForm
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries import Forum
from govern.voting.discussion.routes import bp, labels
from govern.voting.discussion.routes.comments import clause_of, frame
from govern.voting.discussion.rules import AmendmentState
from govern.voting.votes.forms import PassageForm
from govern.voting.votes.routes import wording
from govern.voting.votes.rules import figures
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, submitted
from govern.web.pages import page, wants_fragment


@bp.route("/<int:vote_id>/amendments/new", methods=["GET", "POST"])
@allow(may.may_amend, vote=read.get_forum)
def new_amendment(vote: Forum) -> Response:
    """Propose other words for the clause of ``?clause=``."""
    form = AmendmentForm()
    if not form.is_submitted():
        first = clause_of(vote, request.args.get("clause", "")) or texts.split(vote.text)[0]
        form.words.data, form.clause.data, form.seen.data = first.text, first.key, first.hash
    clause = texts.find_clause(texts.split(vote.text), form.clause.data or "", form.seen.data or "")
    own = wording.find_form(clause.text) if clause else None

    def act() -> Amendment:
        return actions.propose_amendment(
            actor(),
            vote,
            clause_key=form.clause.data or "",
            seen=form.seen.data or "",
            new_text=form.words.data or "" if own is None else own.written(),
            reason=form.reason.data or "",
            mover=form.mover.data or "",
        )

    is_valid = [each.validate_on_submit() for each in (form, own) if each is not None]
    made = attempt(form, act) if all(is_valid) else None
    if made is None:
        return _form_page(form, own, clause, vote)
    if wants_fragment():
        return Response(status=204, headers={"HX-Trigger": "amended"})
    flash_message(
        _("Your amendment is proposed. If the proposer does not accept it, there is a vote on it before the motion.")
    )
    return _to(vote, made)


@bp.get("/<int:vote_id>/amendments/<int:number>")
@allow(may.may_read_discussion, vote=read.get_forum)
def amendment(vote: Forum, number: int) -> Response:
    """The words side by side, and where it stands."""
    found = read.get_amendment(vote.motion.id, number)
    return _page(vote, found, editing(DistanceForm, distance=found.distance))


@bp.post("/<int:vote_id>/amendments/<int:number>/order")
@allow(may.may_order, vote=read.get_forum)
def order_amendment(vote: Forum, number: int) -> Response:
    found = read.get_amendment(vote.motion.id, number)
    form = editing(DistanceForm, distance=found.distance)
    if submitted(
        form, lambda: actions.order_amendment(actor(), vote, found, distance=form.distance.data or 0), _("Saved.")
    ):
        return _to(vote, found)
    return _page(vote, found, form)


@bp.post("/<int:vote_id>/amendments/<int:number>/accept")
@allow(may.may_accept, vote=read.get_forum)
def accept_amendment(vote: Forum, number: int) -> Response:
    found = read.get_amendment(vote.motion.id, number)
    actions.accept_amendment(actor(), vote, found)
    if found.state is AmendmentState.ADOPTED:  # else its page says why it has lapsed
        flash_message(_("The text is changed. Other amendments to the same words have lapsed."))
    return _to(vote, found)


@bp.post("/<int:vote_id>/amendments/<int:number>/withdraw")
@allow(may.may_amend, vote=read.get_forum)
def withdraw_amendment(vote: Forum, number: int) -> Response:
    found = read.get_amendment(vote.motion.id, number)
    actions.withdraw_amendment(actor(), vote, found)
    flash_message(_("Amendment withdrawn"))
    return _to(vote, found)


@bp.post("/<int:vote_id>/amendments/<int:number>/vote")
@allow(may.may_settle, vote=read.get_forum)
def vote_on_amendment(vote: Forum, number: int) -> Response:
    found = read.get_amendment(vote.motion.id, number)
    made = actions.put_amendment_to_vote(actor(), vote, found)
    flash_message(_("The vote is prepared. Check it, then open it."))
    return redirect(url_for("votes.show", vote_id=made.id), code=303)


def _to(vote: Forum, found: Amendment) -> Response:
    return redirect(url_for(".amendment", vote_id=vote.vote.id, number=found.id), code=303)


def _form_page(form: AmendmentForm, own: PassageForm | None, clause: texts.Clause | None, vote: Forum) -> Response:
    return page(
        "discussion/from_floor.html" if wants_fragment() else "discussion/new_amendment.html",
        fragment="floor",
        form=own if own is not None and own.errors else form,
        amendment=form,
        passage_form=own,
        clause=clause,
        clauses=texts.split(vote.text),
        for_others=actor().is_staff,
        place=labels.place_of(clause) if clause else labels.GONE,
        is_figures=clause is not None and figures.is_line(clause.text),
        **frame(vote),
    )


def _page(vote: Forum, found: Amendment, form: DistanceForm) -> Response:
    me, every = actor(), read.list_amendments(vote.motion.id)
    shown = labels.proposals_of(texts.split(vote.text), every)
    is_open = read.is_undecided(found)
    return page(
        "discussion/amendment.html",
        form=form,
        proposal=next(each for each in shown if each.amendment.id == found.id),
        changes=wording.compare(found.old_text, found.new_text),
        may_accept=is_open and may.may_accept(me, vote),
        may_order=is_open and may.may_order(me, vote),
        may_vote=is_open and may.may_settle(me, vote),
        may_withdraw=may.may_withdraw_amendment(me, found) and may.may_amend(me, vote),
        **frame(vote),
    )
