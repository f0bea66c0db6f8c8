"""Announce, open, extend, certify and annul a vote; object to a recusal."""

from dataclasses import replace
from datetime import date, datetime, timedelta
from fractions import Fraction
from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from flask_login import current_user
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.counting.electors import Elector
from govern.counting.motion import count_motion
from govern.finance.dues.queries.accounts import list_late
from govern.finance.dunning.queries import bank_known_until
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.people.accounts.queries.people import list_invited
from govern.people.members.rules.admission import SUBJECT as ADMISSION
from govern.services.cluster.queries import list_departments, today_here
from govern.voting.bylaws.queries import as_shown, bylaw_of, terms_of
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.bylaws.rules.sentences import sentences
from govern.voting.bylaws.rules.terms import HELD
from govern.voting.votes import signals
from govern.voting.votes.actions import lifecycle
from govern.voting.votes.actions import recusals as recusals_actions
from govern.voting.votes.actions.lifecycle import announce_vote, extend_vote, open_vote
from govern.voting.votes.actions.mails import list_invited_for
from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.actions.register import annul_decision
from govern.voting.votes.forms import ContestForm, ExtensionForm, NoticeForm, OpeningForm, ReasonForm, RulingForm
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.decisions import hash_of
from govern.voting.votes.queries.motions import faults_of, find_proposed, has_brought_into_force
from govern.voting.votes.queries.roll import (
    Opening,
    Recusals,
    days_proposed,
    get_recusals,
    list_told,
    list_without_voter,
    plan_opening,
)
from govern.voting.votes.queries.votes import (
    VoteDetail,
    get_motion,
    get_vote,
    get_vote_detail,
    list_appeal_bodies,
    list_recused,
    subjects_of,
    terms_of_vote,
)
from govern.voting.votes.routes import bp, labels
from govern.voting.votes.routes.ballots import shown_by
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.access import (
    annuls,
    may_certify,
    may_extend,
    may_manage_prepared,
    may_propose_annulling,
)
from govern.voting.votes.rules.decisions import steps_of
from govern.voting.votes.rules.lifecycle import last_day
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, submitted
from govern.web.pages import page

# --- What is said of a closing time before it is set.


class Remark(NamedTuple):
    """A warning: ``title`` says what, ``text`` what to look at."""

    title: str
    text: str


def remarks(closes_at: datetime, usual_days: int) -> list[Remark]:
    """What a typing slip, or clocks that are put back, would hide in a closing time. ``usual_days``: under the rule."""
    zone = current_user.cluster.zone
    last = last_day(closes_at, zone)
    days, found = (last - clock.today(zone)).days, []
    if days > usual_days:
        title = ngettext(
            "The vote would be open for %(num)s more day", "The vote would be open for %(num)s more days", days
        )
        usual = ngettext("Usual under this rule: %(num)s day.", "Usual under this rule: %(num)s days.", usual_days)
        look = _("Check the date: an open vote can only be extended, not shortened.")
        found.append(Remark(title, f"{usual} {look}"))
    if clock.comes_twice(closes_at, zone):
        told = _("The clocks go back on that day. The vote closes when it is this time for the first time.")
        found.append(Remark(_("This time occurs twice"), told))
    return found


# --- Opening a vote: when it closes, who is recused, a last check, and then it is frozen.


@bp.get("/<int:vote_id>/opening")
@allow(may_manage_prepared, vote=get_vote_detail)
def opening(vote: VoteDetail) -> Response:
    """The form, with the closing the rule proposes, and who could not vote before the vote was withdrawn.

    With ``?closes_on=`` and nobody to recuse it is filled in already, and its check is shown.
    """
    earlier = get_vote(vote.vote.follows_id) if vote.vote.follows_id else None
    recused = list_recused(earlier.id) if earlier and earlier.withdrawn_at else {}
    chosen = request.args.get("closes_on", type=date.fromisoformat)
    if not chosen or recused:  # else the check is shown, whose roll has the told conflicts anyway
        recused |= {each.code: each.ground for each in list_told(vote.vote)}
    recusals = "\n".join(f"{code}: {ground}" for code, ground in recused.items())
    closes_on = chosen or today_here() + timedelta(days=days_proposed(vote))
    form = OpeningForm(data={"closes_on": closes_on, "recusals": recusals})
    return _check_page(form, vote) if chosen and not recusals else _form_page(form, vote)


@bp.post("/<int:vote_id>/check")
@allow(may_manage_prepared, vote=get_vote_detail)
def check(vote: VoteDetail) -> Response:
    """Everything that opening would freeze; nothing is written."""
    form = OpeningForm()
    return _check_page(form, vote) if form.validate_on_submit() else _form_page(form, vote)


def _check_page(form: OpeningForm, vote: VoteDetail) -> Response:
    planned = attempt(form, lambda: _plan(form, vote))
    if planned is None:
        return _form_page(form, vote)
    return page("votes/check.html", vote=vote, form=form, untold=_has_untold(planned, vote), **_shown(planned, vote))


def _has_untold(planned: Opening, vote: VoteDetail) -> bool:
    """Whether somebody is recused by hand who has not heard of it yet."""
    recused = [line.code for line in planned.roll if line.recused]
    if not recused:
        return False
    proposed = get_recusals(vote.vote.id)
    return any(proposed.of(code) is None for code in recused)


@bp.post("/<int:vote_id>/tell-recused")
@allow(may_manage_prepared, vote=get_vote_detail)
def tell_recused(vote: VoteDetail) -> Response:
    """Write to those recused by hand, so that they can object, and show the check again: the vote does not open."""
    form = OpeningForm()
    planned = attempt(form, lambda: _plan(form, vote)) if form.validate_on_submit() else None
    if planned is None:
        return _form_page(form, vote)
    recusals_actions.tell_before_opening(actor(), vote.vote, planned.roll)
    return page("votes/check.html", vote=vote, form=form, told=True, **_shown(planned, vote))


@bp.post("/<int:vote_id>/open")
@allow(may_manage_prepared, vote=get_vote_detail)
def open_now(vote: VoteDetail) -> Response:
    form = OpeningForm()
    opened = attempt(form, lambda: _open(form, vote)) if form.validate_on_submit() else None
    if opened:
        voting = _voting(opened)
        without = list_without_voter(voting, opened.day)
        told = len(voting) - len(without) + _count_invited(without)
        flash_message(
            ngettext(
                "The vote is open. %(num)s member is being told by e-mail.",
                "The vote is open. %(num)s members are being told by e-mail.",
                told,
            )
            if len(without) < len(voting)
            else _("The vote is open. People can vote once they have accepted their invitation.")
        )
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return _form_page(form, vote)


def _count_invited(lines: list[RollLine]) -> int:
    """For how many of them somebody is invited to vote: those get the mail too."""
    invitations = list_invited_for((line.member_id, line.seat_id) for line in lines)
    return len({(None, post.seat_id) if post.seat_id else (post.member_id, None) for post, _user in invitations})


def _form_page(form: OpeningForm, vote: VoteDetail) -> Response:
    """The form, and above it what must be done first."""
    return page(
        "votes/opening.html",
        vote=vote,
        form=form,
        days=days_proposed(vote),
        **shown_by(signals.opening_parts.all(), vote),
    )


def _plan(form: OpeningForm, vote: VoteDetail) -> Opening:
    closes_at = form.closing(current_user.cluster.zone)
    return plan_opening(vote.vote, closes_at=closes_at, recusals=form.recused())


def _open(form: OpeningForm, vote: VoteDetail) -> Opening:
    closes_at = form.closing(current_user.cluster.zone)
    return open_vote(actor(), vote.vote, closes_at=closes_at, recusals=form.recused())


def _voting(planned: Opening) -> list[RollLine]:
    return [line for line in planned.roll if line.entitled and not line.recused]


def _shown(planned: Opening, vote: VoteDetail) -> dict[str, Any]:
    voting = _voting(planned)
    electors = [
        Elector(line.code, None, line.label, line.kind.value, line.college, line.category, weight=Fraction(line.weight))
        for line in voting
    ]
    says, reviewing = bylaw_of(planned.profile), _reviewing(planned)
    bylaw = replace(says, rule=planned.rule, review_days=says.review_days if reviewing else 0)
    kind, other = signals.vote_kinds.find(vote.vote.kind), signals.kind_pages.find(vote.vote.kind)
    if kind:
        bylaw = kind.explain(planned.asked, bylaw)
    return {
        "planned": planned,
        "voting": voting,
        "votes": sum(line.weight for line in voting),
        "recused": [line for line in planned.roll if line.recused],
        "without": [line for line in planned.roll if not line.entitled],
        "sentences": sentences(as_shown(bylaw)),
        "majority": None if kind else labels.majority(bylaw.rule),
        "method": next((each for each in bylaw.question if each in HELD.values()), None),
        "quorum": [labels.quorum_words(each) for each in count_motion(planned.rule, electors).quorum],
        "reviewing": reviewing,
        "words": labels,
        "remarks": [
            *_apart(planned),
            *_arrears(planned),
            *_voiceless(planned),
            *remarks(planned.closes_at, days_proposed(vote)),
        ],
        "part": other.check if other else None,
    }


def _apart(planned: Opening) -> list[Remark]:
    """Where a motion takes up a rule, a tariff or an application, and would not change it."""
    earlier = planned.motion.follows_id
    if earlier and has_brought_into_force(get_motion(earlier)) and find_proposed(planned.motion) is None:
        return [Remark(_("This vote changes no rule and no tariff"), _("To change one, start from its own page."))]
    named = any(subject.kind == ADMISSION for subject in subjects_of(planned.motion.id))
    if not named or find_proposed(planned.motion) is not None:
        return []
    return [Remark(_("This vote admits nobody"), _("To admit an applicant, start the vote from its application."))]


def _arrears(planned: Opening) -> list[Remark]:
    """How many would have no vote for arrears, and how well the bank is known that says so."""
    late = {member_id for member_id, one in list_late(planned.day).items() if not one.good}
    number = sum(1 for line in planned.roll if not line.entitled and line.member_id in late)
    if not number:
        return []
    known = bank_known_until()
    title = ngettext("%(num)s member cannot vote: dues are late", "%(num)s members cannot vote: dues are late", number)
    read = _("No bank statement has been imported.")
    if known is not None:
        read = _("You have bank statements up to %(day)s.", day=formats.current().day(known))
    since = _("Book later payments first, so that these members can vote.")
    return [Remark(title, f"{read} {since}")]


def _voiceless(planned: Opening) -> list[Remark]:
    """Members that could vote, if only they had somebody to do it."""
    without = list_without_voter(_voting(planned), planned.day)
    invited = list_invited({line.member_id for line in without if line.member_id}, planned.day) if without else set()
    found = []
    if names := [line.label for line in without if line.member_id in invited]:
        title = ngettext(
            "%(num)s delegate has not accepted the invitation yet",
            "%(num)s delegates have not accepted the invitation yet",
            len(names),
        )
        told = _("They can vote once they have accepted: %(names)s.", names=formats.current().value(names))
        found.append(Remark(title, told))
    if names := [line.label for line in without if line.member_id not in invited]:
        title = ngettext("%(num)s member has no delegate", "%(num)s members have no delegate", len(names))
        told = _(
            "Nobody can vote for %(names)s. Invite a delegate: it can vote until the vote closes.",
            names=formats.current().value(names),
        )
        found.append(Remark(title, told))
    return found


def _reviewing(planned: Opening) -> list[str]:
    """Names of the departments whose clocks start when the motion is adopted."""
    if not planned.profile.review_days:
        return []
    sharing = {key for subject in subjects_of(planned.motion.id) for key in subject.shares}
    if not sharing:
        return []
    return [each.name for each in list_departments(ended=True) if each.id in sharing]


# --- What may happen to a vote beside opening: notice, extension, certification, annulment.


@bp.route("/<int:vote_id>/notice", methods=["GET", "POST"])
@allow(may_manage_prepared, vote=get_vote_detail)
def notice(vote: VoteDetail) -> Response:
    form = NoticeForm()
    if submitted(
        form,
        lambda: announce_vote(actor(), vote.vote, expires_at=form.expiry(current_user.cluster.zone)),
        _("Notice is given. All voters are told by e-mail."),
    ):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return page("votes/notice.html", vote=vote, form=form, terms=terms_of(vote.profile), faults=faults_of(vote.motion))


@bp.route("/<int:vote_id>/extension", methods=["GET", "POST"])
@allow(may_extend, vote=get_vote_detail)
def extension(vote: VoteDetail) -> Response:
    form = ExtensionForm()

    def act() -> None:
        closes_at = form.closing(current_user.cluster.zone)
        extend_vote(actor(), vote.vote, closes_at=closes_at, reason=form.reason.data or "")

    if submitted(form, act, _("The vote closes later. All voters are told by e-mail.")):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return page("votes/extension.html", vote=vote, form=form, words=labels)


@bp.post("/<int:vote_id>/extension/check")
@allow(may_extend, vote=get_vote_detail)
def check_extension(vote: VoteDetail) -> Response:
    """The later closing as it would be; nothing is written, nobody is told."""
    form = ExtensionForm()
    wanted = attempt(form, lambda: _plan_extension(form, vote)) if form.validate_on_submit() else None
    if wanted is None or "again" in request.form:
        return page("votes/extension.html", vote=vote, form=form, words=labels)
    warned = remarks(wanted, vote.profile.opening_days)
    return page("votes/extension_check.html", vote=vote, form=form, words=labels, closes_at=wanted, remarks=warned)


def _plan_extension(form: ExtensionForm, vote: VoteDetail) -> datetime:
    closes_at = form.closing(current_user.cluster.zone)
    lifecycle.check_extension(vote.vote, closes_at=closes_at, reason=form.reason.data or "")
    return closes_at


@bp.get("/<int:vote_id>/certification")
@allow(may_certify, vote=get_vote_detail)
def certification(vote: VoteDetail) -> Response:
    """The computed verdict with its arithmetic, for the officer who certifies it."""
    verdict = verdict_of(vote.vote)
    return page(
        "votes/certification.html",
        vote=vote,
        steps=steps_of(verdict.to_dict()),
        outcome=labels.OUTCOMES[verdict.outcome],
        seen=hash_of(verdict),
        officer=actor().signature,
    )


@bp.route("/<int:vote_id>/annulment", methods=["GET", "POST"])
@allow(may_propose_annulling, vote=get_vote_detail)
def annul(vote: VoteDetail) -> Response:
    """Annul a declared result, or tell why this person cannot."""
    form = ReasonForm()

    def act() -> None:
        if vote.decision is None:
            raise NotFoundError
        annul_decision(actor(), vote.decision, reason=form.reason.data or "")

    if submitted(form, act, _("The result is annulled. Its number stays in the register.")):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    annulling = terms_of_vote(vote).annulling
    may = vote.vote.annulled_at is None and annuls(actor(), annulling, vote, list_appeal_bodies())
    return page("votes/annulment.html", vote=vote, form=form, may=may)


# --- Who is proposed to be recused, objections before opening, and the chair's rulings.


@bp.get("/<int:vote_id>/recusals", endpoint="recusals")
@allow(recusals.may_see_recusals, vote=get_recusals)
def show_recusals(vote: Recusals) -> Response:
    """Every recusal with its ground, the objection and the ruling."""
    return _page(vote)


@bp.post("/<int:vote_id>/recusals/contest")
@allow(recusals.may_see_recusals, vote=get_recusals)
def contest_recusal(vote: Recusals) -> Response:
    form = ContestForm()
    code, reason = form.code.data or "", form.reason.data or ""
    done = _("Your objection is saved. The chair decides before the vote opens.")
    if submitted(form, lambda: contest(actor(), vote.sheet.vote, code, reason=reason), done):
        return redirect(url_for("votes.recusals", vote_id=vote.sheet.vote.id), code=303)
    return _page(get_recusals(vote.sheet.vote.id), form)


@bp.post("/<int:vote_id>/recusals/ruling")
@allow(recusals.may_see_recusals, vote=get_recusals)
def rule_recusal(vote: Recusals) -> Response:
    form = RulingForm()
    code, lifted, reason = form.code.data or "", form.lifted.data == "lifted", form.reason.data or ""
    if submitted(form, lambda: rule_on(actor(), vote.sheet.vote, code, lifted=lifted, reason=reason), _("Saved.")):
        return redirect(url_for("votes.recusals", vote_id=vote.sheet.vote.id), code=303)
    return _page(get_recusals(vote.sheet.vote.id), form)


def _page(found: Recusals, tried: FlaskForm | None = None) -> Response:
    me, head = actor(), found.sheet
    return page(
        "votes/recusals.html",
        form=tried,
        vote=head,
        found=found,
        contestable=next((each for each in found.proposals if recusals.may_contest(me, head, each)), None),
        rulable=[each for each in found.proposals if recusals.may_rule(me, head, each) and each.lifted is None],
        contest_form=tried if isinstance(tried, ContestForm) else ContestForm(formdata=None),
        ruling_form=tried if isinstance(tried, RulingForm) else RulingForm(formdata=None),
    )
