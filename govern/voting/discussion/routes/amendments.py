"""Amendments: the author's form, the words side by side, and what is decided about them."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import texts
from govern.voting.discussion.actions import amendments as actions
from govern.voting.discussion.forms import AmendmentForm, DistanceForm, WithdrawalForm
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.amendments import describe_decider, get_amendment, is_undecided, list_amendments
from govern.voting.discussion.queries.forum import Forum, get_forum
from govern.voting.discussion.routes import labels
from govern.voting.discussion.routes.blueprint import bp
from govern.voting.discussion.routes.text import clause_of, common_values
from govern.voting.discussion.rules.access import (
    may_accept_amendment,
    may_amend_motion,
    may_manage_discussion,
    may_order_amendments,
    may_read_discussion,
)
from govern.voting.discussion.rules.amendments import AmendmentState, is_to_document, may_withdraw_amendment
from govern.voting.votes.forms.motions import PassageForm
from govern.voting.votes.routes import wording
from govern.voting.votes.routes.notice_links import show_lapsed_notice
from govern.voting.votes.rules.main_document import document_of, read_amendment
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, submitted
from govern.web.pages import page
from govern.web.shell import wants_fragment


@bp.route("/<int:vote_id>/amendments/new", methods=["GET", "POST"])
@allow(may_amend_motion, vote=get_forum)
def new_amendment(vote: Forum) -> Response:
    """Propose other words for the clause that ``?clause=`` names, by default the first."""
    form = AmendmentForm()
    clauses = texts.split(vote.text)
    if not form.is_submitted():
        chosen = clause_of(vote, request.args.get("clause", "")) or clauses[0]
        form.words.data = chosen.text
        form.clause.data = chosen.key
        form.seen.data = chosen.hash
    clause = texts.find_clause(clauses, form.clause.data or "", form.seen.data or "")
    # Some clauses, such as a budget line, are edited in fields of their own and not as free words.
    passage_form = wording.find_form(clause.text) if clause else None

    def act() -> Amendment:
        if passage_form is None:
            new_text = form.words.data or ""
        else:
            new_text = passage_form.written()
        return actions.propose_amendment(
            actor(),
            vote,
            clause_key=form.clause.data or "",
            seen=form.seen.data or "",
            new_text=new_text,
            reason=form.reason.data or "",
            mover=form.mover.data or "",
        )

    # Both forms are always validated, so that the page shows all errors at once.
    is_valid = form.validate_on_submit()
    if passage_form is not None and not passage_form.validate_on_submit():
        is_valid = False
    proposed = attempt(form, act) if is_valid else None
    if proposed is None:
        return _form_page(form, passage_form, clause, vote)
    if wants_fragment():
        # It was moved from the floor of a meeting, whose page listens for this event.
        return Response(status=204, headers={"HX-Trigger": "amended"})
    flash_message(_("Your amendment has been proposed. It will be decided before the motion."))
    return _redirect_to_amendment(vote, proposed)


@bp.get("/<int:vote_id>/amendments/<int:number>")
@allow(may_read_discussion, vote=get_forum, instead=show_lapsed_notice)
def amendment(vote: Forum, number: int) -> Response:
    """Show an amendment: the old and the new words side by side, and its state."""
    amendment = get_amendment(vote.motion.id, number)
    return _amendment_page(vote, amendment)


@bp.post("/<int:vote_id>/amendments/<int:number>/order")
@allow(may_order_amendments, vote=get_forum)
def order_amendment(vote: Forum, number: int) -> Response:
    amendment = get_amendment(vote.motion.id, number)
    form = editing(DistanceForm, distance=amendment.distance)
    if submitted(
        form, lambda: actions.order_amendment(actor(), vote, amendment, distance=form.distance.data or 0), _("Saved.")
    ):
        return _redirect_to_amendment(vote, amendment)
    return _amendment_page(vote, amendment, form)


@bp.post("/<int:vote_id>/amendments/<int:number>/accept")
@allow(may_accept_amendment, vote=get_forum)
def accept_amendment(vote: Forum, number: int) -> Response:
    amendment = get_amendment(vote.motion.id, number)
    actions.accept_amendment(actor(), vote, amendment)
    if amendment.state is AmendmentState.ADOPTED and is_to_document(amendment):
        flash_message(_("The amendment now appears above the document and takes precedence over it."))
    elif amendment.state is AmendmentState.ADOPTED:  # else its page says why it has lapsed
        flash_message(_("The text has been changed. Other amendments to the same wording have lapsed."))
    return _redirect_to_amendment(vote, amendment)


@bp.post("/<int:vote_id>/amendments/<int:number>/withdraw")
@allow(may_amend_motion, vote=get_forum)
def withdraw_amendment(vote: Forum, number: int) -> Response:
    amendment = get_amendment(vote.motion.id, number)
    reason = ""
    # Only the secretariat is asked why. The author has a button.
    if actor().is_staff:
        form = WithdrawalForm()
        if not form.validate_on_submit():
            return _amendment_page(vote, amendment, form)
        reason = form.reason.data or ""
    actions.withdraw_amendment(actor(), vote, amendment, reason=reason)
    flash_message(_("Amendment withdrawn"))
    return _redirect_to_amendment(vote, amendment)


@bp.post("/<int:vote_id>/amendments/<int:number>/vote")
@allow(may_manage_discussion, vote=get_forum)
def vote_on_amendment(vote: Forum, number: int) -> Response:
    amendment = get_amendment(vote.motion.id, number)
    prepared = actions.put_amendment_to_vote(actor(), vote, amendment)
    flash_message(_("The vote has been drafted. Check it, then open it."))
    return redirect(url_for("votes.show", vote_id=prepared.id), code=303)


def _redirect_to_amendment(vote: Forum, amendment: Amendment) -> Response:
    return redirect(url_for(".amendment", vote_id=vote.vote.id, number=amendment.id), code=303)


def _form_page(
    form: AmendmentForm, passage_form: PassageForm | None, clause: texts.Clause | None, vote: Forum
) -> Response:
    """Show the form for an amendment: as a page, or as a fragment within a meeting."""
    if wants_fragment():
        template = "discussion/from_floor.html"
    else:
        template = "discussion/new_amendment.html"
    # The page lists the errors of one form only.
    form_with_errors: AmendmentForm | PassageForm = form
    if passage_form is not None and passage_form.errors:
        form_with_errors = passage_form
    return page(
        template,
        fragment="floor",
        form=form_with_errors,
        amendment=form,
        passage_form=passage_form,
        clause=clause,
        # An adopted amendment to the document is changed by another amendment to the document.
        clauses=[offered for offered in texts.split(vote.text) if read_amendment(offered.text) is None],
        for_others=actor().is_staff,
        place=labels.place_or_gone(clause),
        **common_values(vote),
    )


def _amendment_page(
    vote: Forum, amendment: Amendment, refused: DistanceForm | WithdrawalForm | None = None
) -> Response:
    """Show an amendment, with the actions that the reader may take while it is undecided, and the ``refused`` form."""
    me = actor()
    if isinstance(refused, DistanceForm):
        order = refused
    else:
        stored = DistanceForm(formdata=None, distance=amendment.distance)
        order = stored.guard(stored)
    withdrawal = refused if isinstance(refused, WithdrawalForm) else WithdrawalForm(formdata=None)
    # All of them are compared, because the page names those that collide with this one.
    proposals = labels.proposals_of(texts.split(vote.text), list_amendments(vote.motion.id))
    is_open = is_undecided(amendment)
    return page(
        "discussion/amendment.html",
        form=refused,
        order=order,
        withdrawal=withdrawal if me.is_staff else None,
        decider=describe_decider(amendment, vote.vote) if amendment.settled_by else None,
        proposal=next(proposal for proposal in proposals if proposal.amendment.id == amendment.id),
        caution=_caution_for(vote, amendment),
        changes=wording.compare(amendment.old_text, amendment.new_text),
        may_accept=is_open and may_accept_amendment(me, vote),
        may_order=is_open and may_order_amendments(me, vote),
        may_vote=is_open and may_manage_discussion(me, vote),
        may_withdraw=may_withdraw_amendment(me, amendment) and may_amend_motion(me, vote),
        **common_values(vote),
    )


def _caution_for(vote: Forum, amendment: Amendment) -> str:
    """Say so if it amends a file that has been replaced since."""
    document = document_of(vote.text)
    change = read_amendment(amendment.new_text)
    if document is None or change is None:
        return ""
    return document.caution_for(change)
