"""Writing, editing, correcting and deleting a decision under an agenda item."""

from dataclasses import asdict

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import decided as actions
from govern.meetings.actions.decided_corrections import correct_decided
from govern.meetings.actions.minuted_elections import mark_seats_checked
from govern.meetings.forms.decided import DecidedForm, StatedFiguresForm
from govern.meetings.forms.matters import NONE
from govern.meetings.models import AgendaItem, ItemDecision
from govern.meetings.queries.bylaws import find_rule_for_title
from govern.meetings.queries.decided import get_decided, list_decided, list_replaceable
from govern.meetings.queries.decided_checks import list_offered_rules
from govern.meetings.queries.decided_corrections import (
    ProposedWords,
    find_correction,
    propose_words,
    why_not_correctable,
)
from govern.meetings.queries.document import has_lost_paragraph, list_latest_for
from govern.meetings.queries.elected import list_bodies_to_elect
from govern.meetings.queries.matters import WaitingMatter, list_matters_of
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.papers import may_read_papers
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.writing import back_to_item
from govern.meetings.rules.access import may_manage_meetings, may_oversee_meeting
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.minutes import check_unapproved
from govern.texts.differences import list_differences
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.queries.matters import PREPARED, MatterKey
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import PlainForm, editing, flash_message, submitted
from govern.web.pages import page


def may_edit_decided(reader: Actor, decided: ItemDecision) -> bool:
    """The secretariat and chairs may edit a decision in the minutes. Once it is confirmed, that corrects it."""
    return may_oversee_meeting(reader, decided.item) and may_read_papers(reader, decided.item)


@bp.route("/items/<int:agenda_item_id>/decided", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def new_decided(agenda_item: AgendaItem) -> Response:
    item = agenda_item
    form = DecidedForm()
    matters = _list_matters(item)
    titles = {matter.key: matter.title for matter in matters}
    under_item = [matter.key for matter in matters if matter.item_id == item.id]
    if len(under_item) == 1:
        form.offer_matters(titles, chosen=under_item[0])
    else:
        form.offer_matters(titles)
    form.offer_replaceable(list_replaceable(item.meeting_id), is_new=True)
    rules = _offer_rules(form, item)

    def act() -> None:
        if form.confidential.data:
            actions.close_item(actor(), item, closed=True)
        actions.add_decided(actor(), item, form.to_draft())
        actions.ask_to_confirm(item.meeting)

    if submitted(form, act, _("The decision has been saved. It will take effect once it is confirmed.")):
        return back_to_item(item)
    if not form.errors:
        check_unapproved(item.state, item.minutes_state)
    return page(
        "meetings/edit_decided.html",
        form=form,
        item=item,
        vote=_find_chosen_vote(form),
        rules=rules,
        decided=None,
    )


@bp.route("/decided/<int:decided_id>/edit", methods=["GET", "POST"])
@allow(may_edit_decided, decided=get_decided)
def edit_decided(decided: ItemDecision) -> Response:
    """Edit a draft. For a confirmed decision, write the draft that corrects it."""
    item = decided.item
    is_confirmed = decided.decision is not None
    correction = find_correction(decided)
    if correction and is_confirmed and request.method == "GET":
        return redirect(url_for(".edit_decided", decided_id=correction.draft.id), code=303)
    # A draft that repeats a confirmed election only asks whether its new paragraph means the same.
    if decided.is_election and not is_confirmed and not (correction and correction.keeps_words):
        return redirect(url_for(".edit_elected", decided_id=decided.id), code=303)
    latest = list_latest_for(actor(), item.meeting)
    proposed = propose_words(decided, latest, list_decided(item.meeting_id))
    form = editing(DecidedForm, **_to_fields(decided, proposed))
    if not is_confirmed:
        _offer_to_change_matter(form, decided)
        # A chair may have a conflict of interest in another item.
        replaceable = list_replaceable(item.meeting_id, by=decided)
        form.offer_replaceable(replaceable, is_new=False, with_words=actor().is_staff)
    rules = _offer_rules(form, item)
    earlier = correction.earlier if correction else decided
    why_fixed = "" if decided.vote_id and not is_confirmed else why_not_correctable(earlier)

    def act() -> None:
        if is_confirmed:
            correct_decided(actor(), decided, form.to_draft())
        elif why_fixed:
            raise RuleBrokenError(why_fixed)
        else:
            actions.edit_decided(actor(), decided, form.to_draft())
            actions.close_item(actor(), item, closed=bool(form.confidential.data))
        actions.ask_to_confirm(item.meeting)

    if submitted(form, act, _("The decision has been saved. It will take effect once it is confirmed.")):
        return back_from_decided(item)
    if not form.errors:
        check_unapproved(item.state, item.minutes_state)
        if decided.annulled_at:
            raise RuleBrokenError(_("This decision has not been confirmed, or has been undone."))
        if why_fixed and not (is_confirmed and has_lost_paragraph(decided, latest)):
            raise RuleBrokenError(why_fixed)
    vote = get_any_vote_detail(earlier.vote_id) if why_fixed and earlier.vote_id else _find_chosen_vote(form)
    return page(
        "meetings/edit_decided.html",
        form=form,
        item=item,
        vote=vote,
        rules=rules,
        decided=decided,
        why_fixed=why_fixed,
        paragraph_differences=list_differences(earlier.paragraphs, proposed.paragraphs),
    )


@bp.post("/decided/<int:decided_id>/delete")
@allow(may_edit_decided, decided=get_decided)
def delete_decided(decided: ItemDecision) -> Response:
    item = decided.item
    actions.delete_decided(actor(), decided)
    flash_message(_("The decision has been deleted from the minutes."))
    return back_from_decided(item)


@bp.route("/decided/<int:decided_id>/figures", methods=["GET", "POST"])
@allow(may_manage_meetings, decided=get_decided)
def correct_figures(decided: ItemDecision) -> Response:
    form = editing(StatedFiguresForm, obj=decided.result.figures)
    if submitted(form, lambda: actions.correct_figures(actor(), decided, form.read_figures()), _("Saved.")):
        return back_to_item(decided.item)
    return page("meetings/correct_figures.html", form=form, decided=decided)


@bp.route("/decided/<int:decided_id>/seats", methods=["GET", "POST"])
@allow(may_manage_meetings, decided=get_decided)
def check_seats(decided: ItemDecision) -> Response:
    """Ask whether a decision in words elects anybody. In sealed minutes, no election can take its place."""
    form = PlainForm()
    if submitted(form, lambda: mark_seats_checked(actor(), decided), _("Saved.")):
        return redirect(url_for("overview.home"), code=303)
    can_be_replaced = decided.item.minutes_state is not MinutesState.APPROVED and not why_not_correctable(decided)
    bodies = [] if can_be_replaced else list_bodies_to_elect(decided.item.meeting)
    return page("meetings/check_seats.html", form=form, decided=decided, can_be_replaced=can_be_replaced, bodies=bodies)


def back_from_decided(item: AgendaItem) -> Response:
    if may_manage_meetings(actor()):
        return back_to_item(item)
    return redirect(url_for("meeting_decisions.confirm", meeting_id=item.meeting_id), code=303)


def _offer_rules(form: DecidedForm, item: AgendaItem) -> list[RuleProfile]:
    rules = list_offered_rules(item.meeting)
    form.rule.choices = [SelectChoice(rule.id, rule.shown_name) for rule in rules]
    if not form.rule.data and (meant := find_rule_for_title(item.title, rules)):
        form.rule.data = meant.id
    return rules


def _list_matters(item: AgendaItem) -> list[WaitingMatter]:
    return [matter for matter in list_matters_of(item.meeting) if matter.item_id in {None, item.id}]


def _offer_to_change_matter(form: DecidedForm, decided: ItemDecision) -> None:
    titles = {}
    chosen: MatterKey | str = NONE
    if decided.vote_id is not None:
        chosen = MatterKey(PREPARED, decided.vote_id)
        titles[chosen] = decided.title
    # A chair may have a conflict of interest in what else waits.
    if actor().is_staff:
        titles |= {matter.key: matter.title for matter in _list_matters(decided.item)}
    form.offer_matters(titles, chosen)


def _find_chosen_vote(form: DecidedForm) -> VoteDetail | None:
    matter = form.chosen_matter
    return get_any_vote_detail(matter.id) if matter and matter.kind == PREPARED else None


def _to_fields(decided: ItemDecision, proposed: ProposedWords) -> dict[str, object]:
    result = proposed.result
    values: dict[str, object] = {
        "outcome": None if proposed.lacks_outcome else result.outcome.value,
        "weighted": result.weighted,
        "secret": result.secret,
        "inquorate": decided.inquorate,
        "replaces": decided.replaces_number or "",
        "confidential": decided.item.confidential,
    }
    if decided.vote_id is None or decided.decision:
        rule_id = decided.vote.profile_id if decided.vote else decided.profile_id
        values |= {"text": proposed.text, "title": proposed.title, "mover": decided.mover, "rule": rule_id}
    else:
        # For the case that she has chosen the wrong matter.
        values["text"] = decided.paragraphs
    if result.figures:
        values |= asdict(result.figures)
    return values
