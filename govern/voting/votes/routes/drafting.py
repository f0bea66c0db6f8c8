"""Draft a motion, and change it while its vote is only prepared."""

from collections.abc import Collection
from datetime import timedelta
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.declarations import get_draft
from govern.kernel.errors import InputError
from govern.people.members.models import Application
from govern.people.members.queries.applications import find_application
from govern.people.members.queries.register import list_names
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.services.cluster.queries import list_departments, today_here, uses
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import find_profile_in_force, terms_of
from govern.voting.bylaws.routes.statutes import ask_for_statutes
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.votes import signals
from govern.voting.votes.actions import proposals
from govern.voting.votes.actions.main_document import ReadDocument, carry_annexes, keep_reading, read_main_document
from govern.voting.votes.actions.motions import draft_motion, revise_motion, set_concerned_member
from govern.voting.votes.actions.preparing import change_profile, prepare_vote, set_confidential
from govern.voting.votes.forms.motions import KINDS, MotionForm, motion_form, subject_data
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.proposals import (
    FIXED_WORDING,
    find_proposed,
    has_brought_into_force,
    has_fixed_words,
    rule_for_bylaws,
)
from govern.voting.votes.queries.roll import days_proposed
from govern.voting.votes.queries.rule_choice import (
    doubt_rule,
    first_vote_lacks_statutes,
    keeps_its_rule,
    list_rules_for,
    propose_rule,
    purposes_of,
)
from govern.voting.votes.queries.subjects import list_reviewers, subjects_of
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail, get_motion, get_vote_detail, lock_motion
from govern.voting.votes.queries.wording import readable_words, write_text
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.wording import find_editor
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.access import may_manage_prepared_vote, may_manage_votes
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.main_document import (
    MainDocument,
    check_typed,
    document_of,
    with_document,
    without_document,
)
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web.access import actor, allow
from govern.web.forms import Question, accepted, attempt, flash_message
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Raise the limit on the size of a request that may bring a document, before anything reads its body."""
    if endpoint in {"votes.new", "votes.edit"}:
        take_files(MOST_AT_ONCE)


@bp.route("/new", methods=["GET", "POST"])
@allow(may_manage_votes)
@reads_first
def new() -> Response:
    """Draft a motion and prepare the vote on it.

    ``?follows=`` names an earlier vote whose matter is taken up again, and ``?part=`` one subject of it.
    """
    if first_vote_lacks_statutes() and (to_statutes := ask_for_statutes()):
        return to_statutes
    earlier_id = request.values.get("follows", type=int)
    earlier = get_any_vote_detail(earlier_id) if earlier_id else None
    if earlier and (application := _find_advised_application(earlier)):
        # A copy of the motion would admit nobody.
        return redirect(url_for("members.application", application_id=application.id), code=303)
    if request.method == "POST":
        form = _make_form(earlier)
    elif earlier:
        if editor := find_objection_editor(earlier.vote.id, request.args.get("part", "")):
            return redirect(editor, code=303)
        form = _make_form(earlier, _data_to_take_up(earlier))
    else:
        usual = propose_rule("ordinary", today_here())
        form = _make_form(source=None, data={"profile": usual.code} if usual else {})
    vote = None
    if form.validate_on_submit() and not (earlier is None and _ask_about_rule(form)):
        vote = attempt(form, lambda: _draft_from_form(form, earlier))
    if vote is None:
        return _form_page(form, vote=None, source=earlier)
    # With a last day the secretariat goes straight on to opening it, unless its rule asks for notice first.
    if form.closes_on.data is None:
        return _redirect_to_prepared(vote)
    terms = terms_of(chosen_rule(form.profile.data))
    if terms.notice_days or terms.consultation_days:
        flash_message(
            _(
                "The draft vote has been saved. The rule requires you to give notice first, so you will choose the "
                "closing date when you open the vote."
            )
        )
        return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    return redirect(url_for("votes.opening", vote_id=vote.id, closes_on=form.closes_on.data), code=303)


def _ask_about_rule(form: MotionForm) -> bool:
    """Ask once, and return True, if the question suggests another rule than the one that came preselected."""
    doubt = doubt_rule(form.title.data or "", chosen_rule(form.profile.data), today_here())
    if not doubt or form.doubted.data == form.profile.data:
        return False
    form.doubted.data = form.profile.data
    form.form_errors = [Question(doubt)]
    return True


def find_objection_editor(vote_id: int, code: str) -> str | None:
    """Return the address at which a feature drafts a subject again that an objection still blocks."""
    find = signals.objection_editor.find()
    if find is None or not code:
        return None
    return find(vote_id, code)


def _data_to_take_up(earlier: VoteDetail) -> dict[str, Any]:
    """Return the data that prefills a new motion from an earlier vote, or from the subject that ``?part=`` names."""
    part = request.args.get("part", "")
    data = _stored_form_data(earlier, part) | {"follows": str(earlier.vote.id), "part": part}
    # Its words were generated from a rule or a tariff. Typed anew they would change nothing, so they are left out.
    if has_brought_into_force(earlier.motion):
        return {name: data[name] for name in ("follows", "profile")}
    return data


@bp.post("/tariffs/<int:draft_id>")
@allow(may_manage_votes, draft=get_draft)
def propose_tariff(draft: TariffDraft) -> Response:
    return _redirect_to_prepared(proposals.propose_tariff(actor(), draft))


def to_opening(vote: Vote) -> Response:
    """Lead on from a vote just prepared: to the check for the days that its rule proposes, or to its notice."""
    detail = get_vote_detail(vote.id)
    terms = terms_of(detail.profile)
    if terms.notice_days or terms.consultation_days:
        flash_message(_("The vote has been drafted. The secretariat can now give notice of it."))
        return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    flash_message(_("The vote has been drafted. Check it, then open it."))
    closes_on = today_here() + timedelta(days=days_proposed(detail))
    return redirect(url_for("votes.opening", vote_id=vote.id, closes_on=closes_on), code=303)


def to_notice_or_opening(vote: Vote) -> Response:
    """Lead on from a vote whose text was just checked: straight to its notice, if its rule asks for one."""
    terms = terms_of(get_vote_detail(vote.id).profile)
    if not terms.notice_days and not terms.consultation_days:
        return to_opening(vote)
    flash_message(_("The vote has been drafted. The secretariat can now give notice of it."))
    return redirect(url_for("votes.notice", vote_id=vote.id), code=303)


def _redirect_to_prepared(vote: Vote) -> Response:
    flash_message(_("The vote has been drafted. Check it, then open it."))
    return redirect(url_for("votes.show", vote_id=vote.id), code=303)


@bp.route("/<int:vote_id>/edit", methods=["GET", "POST"])
@allow(may_manage_prepared_vote, vote=get_vote_detail)
@reads_first
def edit(vote: VoteDetail) -> Response:
    """Change the motion or its rule while the vote is only prepared."""
    stored = _make_form(vote, _stored_form_data(vote))
    was_announced = vote.announced
    form = _make_form(vote) if request.method == "POST" else stored
    # Refuse to save over what somebody else has changed since the page was shown.
    form = form.guard(stored)

    def act() -> None:
        read = _read_file(form)
        start_writing()
        # Somebody else may have changed the motion since the form was checked.
        motion = lock_motion(vote.motion.id)
        form.guard(_make_form(vote, _stored_form_data(vote))).check_seen()
        if "text" in form:
            title = form.title.data or ""
            text = _write_words(form, document_of(motion.text), read)
            subjects = _subjects(form, vote)
        else:
            # The words are generated or come from another editor, and the form has no fields for them.
            title = motion.title
            text = motion.text
            subjects = subjects_of(motion.id)
        mover = form.mover.data or ""
        file = read.file if read else None
        revise_motion(actor(), motion, title=title, text=text, mover=mover, subjects=subjects, file=file)
        change_profile(actor(), vote.vote, chosen_rule(form.profile.data, vote))
        if "confidential" in form:
            set_confidential(actor(), vote.vote, confidential=form.confidential.data)
        set_concerned_member(actor(), motion, form.concerned_member_id)

    if form.validate_on_submit() and accepted(form, act):
        say_saved(vote, announced=was_announced)
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return _form_page(form, vote, vote)


def _read_file(form: MotionForm) -> ReadDocument | None:
    if "file" not in form or not form.file.data:
        return None
    return read_main_document(form.file.data.filename, form.file.data.read())


def _write_words(form: MotionForm, document: MainDocument | None, read: ReadDocument | None) -> str:
    """Return the typed words behind their document: the file that was ``read``, or else the one that they had."""
    typed = form.text.data or ""
    check_typed(typed)
    if read is not None:
        keep_reading(read)
        document = read.document.in_place_of(document)
    if document and any(subject.kind == "standard" for subject in form.drafts(current_user.cluster.currency)):
        # Members would have nothing to answer.
        raise InputError(_("To put a document to the vote as a standard, go to Standards and select “New standard”."))
    return with_document(typed, document)


def say_saved(vote: VoteDetail, *, announced: bool) -> None:
    """Confirm a change, and warn for as long as the vote is not the one that was ``announced``."""
    said = _("Saved.")
    if vote.differs_from_notice or (announced and not vote.announced):
        said += " " + _(
            "You have edited the vote, so its notice is no longer valid. "
            "Give notice again, or restore the wording that was sent out."
        )
    flash_message(said)


def _stored_form_data(vote: VoteDetail, only: str = "") -> dict[str, object]:
    """Return a vote's motion and rule as the data of the motion's form.

    ``only`` is the code of one subject that is taken up alone. It then gives the title, and the text is left empty.
    """
    motion = vote.motion
    touched = subjects_of(motion.id)
    own = [subject for subject in touched if subject.code == only]
    # The form has no rows for budget lines, which are carried over as they are.
    subjects = subject_data(
        [subject for subject in own or touched if subject.kind in KINDS], current_user.cluster.currency
    )
    if own:
        title = f"{only} {own[0].title}"
        return {"title": title, "mover": motion.mover, "profile": vote.profile.code, "subjects": subjects}
    return {
        "title": motion.title,
        "text": without_document(figures.split(motion.text).words),
        "mover": motion.mover,
        "profile": vote.profile.code,
        "confidential": vote.confidential,
        "subjects": subjects,
    }


def _make_form(source: VoteDetail | None, data: dict[str, object] | None = None) -> MotionForm:
    """Return the motion's form with the rules in force today, for a new vote or one that starts from ``source``."""
    proposed = find_proposed(source.motion) if source else None
    purposes = purposes_of(source.vote) if source else set()
    offered = offered_rules(purposes, source, elections=source is not None and _is_election_rule(source.profile))
    # A rule can be changed only under the rule for statutes, so no other is offered.
    if isinstance(proposed, RuleProfile):
        needed = rule_for_bylaws(proposed.code, today_here()).code
        offered = [(code, name) for code, name in offered if code == needed]
    form = motion_form(list_departments(), offered, data, reviewers=list_reviewers("standard"))
    # Words that Govern generates, or that are written in another editor, cannot be typed here.
    is_generated = source is not None and has_fixed_words(source.motion, [source.vote])
    if is_generated or (source and (_find_feature_editor(source) or _has_notation(source))):
        del form["title"], form["file"], form["text"], form["subjects"], form["confidential"]
    elif source and not request.values.get("part"):
        form.document = document_of(source.motion.text)
    concerned_id = source.motion.concerned_member_id if source else None
    if "text" in form or concerned_id:
        form.offer_members(_list_members(concerned_id), concerned_id)
    else:
        # Nobody is to be shut out of a rule, a tariff or a standard, which holds for all.
        del form["concerned"]
    return form


def _list_members(concerned_id: int | None) -> list[tuple[int, str]]:
    # The one that is stored may since have been marked as a mistake, and must not drop out of the form unseen.
    members = list_names(with_mistaken=concerned_id is not None)
    return [(member.id, f"{member.name} ({member.code})") for member in members]


def _is_election_rule(rule: RuleProfile) -> bool:
    return terms_of(rule).is_for_elections


def _is_announced(vote: VoteDetail) -> bool:
    return vote.state is VoteState.PREPARED and keeps_its_rule(vote.vote)


def offered_rules(
    purposes: Collection[str] = (), vote: VoteDetail | None = None, *, elections: bool = False
) -> list[tuple[str, str]]:
    """Return code and name of the rules for these purposes, and of the one under which ``vote`` was announced.

    Those for elections come only where asked for, and then first.
    """
    rules = list(list_rules_for(purposes, today_here()))
    if vote and vote.vote.amends_id is not None:
        rules = [rule for rule in rules if rule.body_id == vote.vote.body_id]
    if vote and vote.profile.code not in {rule.code for rule in rules} and _is_announced(vote):
        rules.append(vote.profile)
    for_elections = [rule for rule in rules if _is_election_rule(rule)]
    offered = [rule for rule in rules if rule not in for_elections]
    if elections:
        offered = for_elections + offered
    choices = []
    for rule in offered:
        name = rule.shown_name
        if rule.body.name not in name:
            name = f"{name} ({rule.body.name})"
        choices.append((rule.code, name))
    return choices


def chosen_rule(code: str, vote: VoteDetail | None = None) -> RuleProfile:
    """The version of the rule that holds today, or that an announced ``vote`` keeps; InputError where there is none."""
    found = find_profile_in_force(code, today_here())
    if found is None and vote and vote.profile.code == code and _is_announced(vote):
        return vote.profile
    if found is None:
        raise InputError(_("Choose a rule that is in force."))
    return found


def _draft_from_form(form: MotionForm, earlier: VoteDetail | None) -> Vote:
    """Create the motion and its vote from the validated form. ``earlier`` is the vote whose matter it takes up."""
    read = _read_file(form)
    start_writing()
    # Only a vote that decided nothing hands on its conflicts of interest, its confidentiality and its documents.
    follows = None
    if earlier and _has_decided_nothing(earlier):
        follows = earlier.vote
    rule = chosen_rule(form.profile.data)
    mover = form.mover.data or ""
    # The form has no text where the words are generated, so the earlier proposal is repeated as it is.
    if earlier and "text" not in form:
        vote = proposals.repeat_proposal(actor(), earlier, rule, mover=mover, follows=follows)
        set_concerned_member(actor(), get_motion(vote.motion_id), form.concerned_member_id)
        is_confidential = earlier.confidential
    else:
        # Once a text has been decided on, its amendments go with its file.
        kept = form.document if read is None or follows else None
        motion = draft_motion(
            actor(),
            title=form.title.data or "",
            text=_write_words(form, kept, read),
            mover=mover,
            subjects=_subjects(form, earlier),
            follows=earlier.motion if earlier else None,
            file=read.file if read else None,
        )
        set_concerned_member(actor(), motion, form.concerned_member_id)
        vote = prepare_vote(actor(), motion, rule, follows=follows)
        is_confidential = form.confidential.data
    if follows is not None and not follows.recorded:
        carry_annexes(actor(), get_motion(follows.motion_id), vote.motion_id)
    set_confidential(actor(), vote, confidential=is_confidential)
    return vote


def _find_advised_application(vote: VoteDetail) -> Application | None:
    if vote.decision is None or not vote.decision.advisory:
        return None
    numbers = [subject.code for subject in subjects_of(vote.motion.id) if subject.kind == "admission"]
    return find_application(numbers[0]) if numbers else None


def _has_decided_nothing(vote: VoteDetail) -> bool:
    if vote.decision is None or vote.vote.annulled_at:
        return True
    return vote.decision.advisory or vote.decision.outcome == NO_QUORUM


def _subjects(form: MotionForm, source: VoteDetail | None) -> list[SubjectDraft]:
    typed = form.drafts(current_user.cluster.currency)
    if any(signals.fixes_words.send(typed)):
        raise InputError(_("To vote on an exclusion, start from the complaint's page."))
    return [*_carried_budget_lines(form, source), *typed]


def _carried_budget_lines(form: MotionForm, earlier: VoteDetail | None) -> list[SubjectDraft]:
    """The budget lines that a new vote takes over as they are: all of them, or the one that the form names."""
    touched = subjects_of(earlier.motion.id) if earlier else []
    return [each for each in touched if each.kind == figures.BUDGET_LINE and form.part.data in {None, "", each.code}]


def _form_page(form: MotionForm, vote: VoteDetail | None, source: VoteDetail | None) -> Response:
    """Render the motion's form: for changing ``vote``, or with None for a new one.

    ``source`` is the vote that the words come from. Where they cannot be typed here, they are shown with the reason.
    """
    fixed_motion = None
    carried_lines = ""
    if source and "text" not in form:
        fixed_motion = source.motion
    else:
        # With no words, this gives only the lines of figures that are taken over.
        carried_lines = write_text("", _carried_budget_lines(form, source))
    why_fixed: str = FIXED_WORDING
    if source and _has_notation(source):
        why_fixed = _("You can change the text once you have saved the draft vote.")
    draft_links = []
    if source is None:
        draft_links = [link for link in signals.draft_links.send() if uses(link.extra)]
    return page(
        "votes/edit.html",
        form=form,
        vote=vote,
        currency=current_user.cluster.currency,
        fixed=fixed_motion,
        why=why_fixed,
        editor=_find_feature_editor(source) if source else None,
        carried=carried_lines,
        draft_links=draft_links,
    )


def _has_notation(source: VoteDetail) -> bool:
    """Return whether the words hold lines that Govern reads, and that retyping them would spoil."""
    if any(subject.kind == figures.BUDGET_LINE for subject in subjects_of(source.motion.id)):
        was_advice = source.decision is not None and source.decision.advisory
        # One line that is taken up alone has words of its own.
        has_own_words = bool(request.values.get("part"))
        if was_advice or (source.state is not VoteState.PREPARED and not has_own_words):
            return True
    words = figures.split(source.text).words
    return readable_words(words) != words


def _find_feature_editor(source: VoteDetail) -> str | None:
    """Where a feature edits the text of a vote that is only prepared."""
    if source.state is not VoteState.PREPARED:
        return None
    return find_editor(source.motion)
