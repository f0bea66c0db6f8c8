"""List, draft, withdraw and declare votes."""

from datetime import timedelta
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.declarations import get_draft
from govern.kernel import clock
from govern.kernel.errors import InputError
from govern.services.cluster.queries import get_cluster, list_departments, today_here
from govern.services.files.routes import send_table
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_in_force, list_in_force, terms_of
from govern.voting.bylaws.rules.roll import NO_QUORUM
from govern.voting.votes import signals
from govern.voting.votes.actions import declaring, lifecycle
from govern.voting.votes.actions.lifecycle import change_profile, prepare_vote, set_confidential, withdraw_vote
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.forms import KINDS, MotionForm, ReasonForm, motion_form, subject_data
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.lists import VIEWS, VoteFilter, votes_statement
from govern.voting.votes.queries.motions import (
    FIXED,
    find_proposed,
    has_brought_into_force,
    readable,
    rule_for_bylaws,
    write_text,
)
from govern.voting.votes.queries.roll import days_proposed
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, list_reviewers, subjects_of
from govern.voting.votes.routes import bp, labels
from govern.voting.votes.routes.wording import find_editor
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.access import may_declare, may_manage, may_manage_prepared, may_read, may_withdraw
from govern.voting.votes.rules.lifecycle import SubjectDraft, VoteState, state_of
from govern.web import paging
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message
from govern.web.pages import page
from govern.web.sheets import Cell


@bp.get("/")
@allow(may_read)
def index() -> Response:
    chosen = _chosen()
    statement, backwards = paging.keyset(votes_statement(actor(), chosen), Vote.id)
    rows = paging.cut(db.session.execute(statement).all(), backwards=backwards, key="key")
    return page(
        "votes/index.html",
        fragment="list",
        chosen=chosen,
        found=rows,
        words=labels,
        state_of=lambda vote: state_of(vote, clock.now()),
        own=_own,
        **list_frame(chosen.view),
    )


def list_frame(view: str) -> dict[str, Any]:
    return {"view": view, "may_manage": may_manage(actor()), "others": signals.kind_pages.all().values()}


def _chosen() -> VoteFilter:
    view = request.args.get("view", "open")
    return VoteFilter(view if view in VIEWS else "all", request.args.get("q", "").strip())


@bp.get("/export")
@allow(may_read)
def export() -> Response:
    """All pages of the list as it is filtered, for spreadsheets."""
    zone = clock.zone_of(get_cluster().zone)
    head = [_("Question"), _("Decision"), _("Body"), _("State"), _("Closes"), _("You")]
    rows: list[list[Cell]] = [
        [
            row.title,
            row.number or "",
            row.body_name,
            labels.tag_of(row.Vote, row.outcome)[1],
            row.Vote.closes_at.astimezone(zone) if row.Vote.closes_at else "",
            _own(row)[1],
        ]
        for row in db.session.execute(votes_statement(actor(), _chosen()))
    ]
    return send_table(f"votes-{today_here()}", head, rows)


def _own(row: Row[Any]) -> tuple[str, str]:
    """Whether the reader has voted: kind of tag and word; no word where it is not called."""
    if row.Elector is None:
        return "", ""
    if row.Elector.recused:
        return "mute", _("Conflict of interest")
    if not row.Elector.entitled:
        return "mute", _("No vote")
    if row.ballot_at:
        return "ok", _("Voted")
    if state_of(row.Vote, clock.now()) is VoteState.OPEN:
        return "warn", _("Not voted yet")
    return "mute", _("Did not vote")


# --- Drafting motions, withdrawing votes, declaring results.


@bp.route("/new", methods=["GET", "POST"])
@allow(may_manage)
def new() -> Response:
    """Draft a motion and prepare the vote on it; ``?follows=`` names a vote to begin with, ``?part=`` one subject."""
    key = request.values.get("follows", type=int)
    earlier = get_vote_detail(key) if key else None
    form = _form(earlier) if request.method == "POST" else _form(earlier, _taken_up(earlier) if earlier else {})
    vote = attempt(form, lambda: _draft(form, earlier)) if form.validate_on_submit() else None
    if vote is None:
        return _form_page(form, None, earlier)
    if form.closes_on.data is None:
        return _prepared(vote)
    terms = terms_of(chosen_rule(form.profile.data))
    if terms.notice_days or terms.consultation_days:
        flash_message(_("The vote is prepared. Its rule asks for notice first: choose the last day when you open it."))
        return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    return redirect(url_for("votes.opening", vote_id=vote.id, closes_on=form.closes_on.data), code=303)


def _taken_up(earlier: VoteDetail) -> dict[str, Any]:
    part = request.args.get("part", "")
    data = _kept(earlier, part) | {"follows": str(earlier.vote.id), "part": part}
    if has_brought_into_force(earlier.motion):  # the same words typed anew would bring nothing
        return {name: data[name] for name in ("follows", "profile")}
    return data


@bp.post("/tariffs/<int:draft_id>")
@allow(may_manage, draft=get_draft)
def propose_tariff(draft: TariffDraft) -> Response:
    return _prepared(lifecycle.propose_tariff(actor(), draft))


def to_opening(vote: Vote) -> Response:
    """Lead on from a vote just prepared: to the check for the days that its rule proposes, or to its notice."""
    detail = get_vote_detail(vote.id)
    terms = terms_of(detail.profile)
    if terms.notice_days or terms.consultation_days:
        flash_message(_("The vote is prepared. The secretariat can now give notice of it."))
        return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    flash_message(_("The vote is prepared. Check it, then open it."))
    closes_on = today_here() + timedelta(days=days_proposed(detail))
    return redirect(url_for("votes.opening", vote_id=vote.id, closes_on=closes_on), code=303)


def _prepared(vote: Vote) -> Response:
    flash_message(_("The vote is prepared. Check it, then open it."))
    return redirect(url_for("votes.show", vote_id=vote.id), code=303)


@bp.route("/<int:vote_id>/edit", methods=["GET", "POST"])
@allow(may_manage_prepared, vote=get_vote_detail)
def edit(vote: VoteDetail) -> Response:
    """Change the motion or its rule while the vote is only prepared."""
    stored, announced = _form(vote, _kept(vote)), vote.announced
    form = (_form(vote) if request.method == "POST" else stored).guard(stored)

    def act() -> None:
        motion, free = vote.motion, "text" in form
        revise_motion(
            actor(),
            motion,
            title=form.title.data or "" if free else motion.title,
            text=form.text.data or "" if free else motion.text,
            mover=form.mover.data or "",
            subjects=_subjects(form, vote) if free else subjects_of(motion.id),
        )
        change_profile(actor(), vote.vote, chosen_rule(form.profile.data))
        set_confidential(actor(), vote.vote, confidential=form.confidential.data)

    if form.validate_on_submit() and accepted(form, act):
        say_saved(vote, announced=announced)
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return _form_page(form, vote, vote)


def say_saved(vote: VoteDetail, *, announced: bool) -> None:
    """Tell of a change, and where the notice that had been ``announced`` no longer holds."""
    said = _("Saved.")
    if announced and not vote.announced:
        said += " " + _("You changed the vote, so you must give notice again.")
    flash_message(said)


@bp.route("/<int:vote_id>/withdraw", methods=["GET", "POST"])
@allow(may_withdraw, vote=get_vote_detail)
def withdraw(vote: VoteDetail) -> Response:
    form = ReasonForm()
    if form.validate_on_submit():
        withdraw_vote(actor(), vote.vote, reason=form.reason.data or "")
        flash_message(_("The vote is withdrawn. Its ballots are not counted."))
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return page("votes/withdraw.html", form=form, vote=vote)


@bp.post("/<int:vote_id>/declare")
@allow(may_declare, vote=get_vote_detail)
def declare(vote: VoteDetail) -> Response:
    """Declare the result, which has been computed and shown since the closing."""
    decision = declaring.declare(actor(), vote.vote, seen=request.form.get("seen", ""))
    flash_message(_("Decision %(number)s is in the register.", number=decision.number))
    return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)


def _kept(vote: VoteDetail, only: str = "") -> dict[str, object]:
    """What the form of a vote holds; ``only``: the code of a subject whose words are written anew."""
    motion, touched = vote.motion, subjects_of(vote.motion.id)
    own = [each for each in touched if each.code == only]
    subjects = subject_data([each for each in own or touched if each.kind in KINDS], current_user.cluster.currency)
    if own:
        title = f"{only} {own[0].title}"
        return {"title": title, "mover": motion.mover, "profile": vote.profile.code, "subjects": subjects}
    return {
        "title": motion.title,
        "text": figures.split(motion.text)[0],
        "mover": motion.mover,
        "profile": vote.profile.code,
        "confidential": vote.confidential,
        "subjects": subjects,
    }


def _form(source: VoteDetail | None, data: dict[str, object] | None = None) -> MotionForm:
    """The form with the rules that are in force today; without words where those of ``source`` are not free."""
    proposed = find_proposed(source.motion) if source else None
    offered = offered_rules(elections=source is not None and _elects(source.profile))
    if isinstance(proposed, RuleProfile):
        needed = rule_for_bylaws(proposed.code, today_here()).code
        offered = [rule for rule in offered if rule[0] == needed]
    form = motion_form(list_departments(), offered, data, reviewers=list_reviewers("standard"))
    if proposed is not None or (source and (_editor(source) or _has_notation(source))):
        del form["title"], form["text"], form["subjects"]
    return form


def _elects(rule: RuleProfile) -> bool:
    terms = terms_of(rule)
    return terms.purpose == "election" or terms.method != "motion"


def offered_rules(*, elections: bool = False) -> list[tuple[str, str]]:
    """Code and name of the rules in force today; those for elections only where asked for, and then first."""
    rules = list_in_force(today_here())
    electing = list(filter(_elects, rules))
    offered = (electing if elections else []) + [each for each in rules if each not in electing]
    return [(it.code, it.name if it.body.name in it.name else f"{it.name} ({it.body.name})") for it in offered]


def chosen_rule(code: str) -> RuleProfile:
    """The version of the rule that holds today; InputError where there is none."""
    found = find_profile_in_force(code, today_here())
    if found is None:
        raise InputError(_("Choose a rule that is in force."))
    return found


def _draft(form: MotionForm, earlier: VoteDetail | None) -> Vote:
    undecided = earlier and (not earlier.decision or earlier.vote.annulled_at or earlier.decision.outcome == NO_QUORUM)
    follows = earlier.vote if earlier and undecided else None
    rule, mover = chosen_rule(form.profile.data), form.mover.data or ""
    if earlier and "text" not in form:
        vote = lifecycle.repeat_proposal(actor(), earlier, rule, mover=mover, follows=follows)
    else:
        motion = draft_motion(
            actor(),
            title=form.title.data or "",
            text=form.text.data or "",
            mover=mover,
            subjects=_subjects(form, earlier),
            follows=earlier.motion if earlier else None,
        )
        vote = prepare_vote(actor(), motion, rule, follows=follows)
    set_confidential(actor(), vote, confidential=form.confidential.data)
    return vote


def _subjects(form: MotionForm, source: VoteDetail | None) -> list[SubjectDraft]:
    return [*_carried(form, source), *form.drafts(current_user.cluster.currency)]


def _carried(form: MotionForm, earlier: VoteDetail | None) -> list[SubjectDraft]:
    """The budget lines that a new vote takes over as they are: all of them, or the one that the form names."""
    touched = subjects_of(earlier.motion.id) if earlier else []
    return [each for each in touched if each.kind == figures.BUDGET_LINE and form.part.data in {None, "", each.code}]


def _form_page(form: MotionForm, vote: VoteDetail | None, source: VoteDetail | None) -> Response:
    fixed = source.motion if source and "text" not in form else None
    why = _("You can change the text once the vote is prepared.") if source and _has_notation(source) else FIXED
    told: dict[str, Any] = {"fixed": fixed, "why": why, "editor": source and _editor(source)}
    told["carried"] = write_text("", _carried(form, source)) if not fixed else ""
    return page("votes/edit.html", form=form, vote=vote, currency=current_user.cluster.currency, **told)


def _has_notation(source: VoteDetail) -> bool:
    words = figures.split(source.text)[0]
    return readable(words) != words


def _editor(source: VoteDetail) -> str | None:
    """Where a feature edits the text of a vote that is only prepared."""
    return find_editor(source.motion) if source.state is VoteState.PREPARED else None
