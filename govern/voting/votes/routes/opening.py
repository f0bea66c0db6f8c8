"""Opening a vote: when it closes, who is recused, a last check, and then it is frozen."""

from dataclasses import replace
from datetime import timedelta
from fractions import Fraction
from typing import Any

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from flask_login import current_user
from werkzeug.wrappers import Response as Redirect

from govern.counting.electors import Elector
from govern.counting.motion import count_motion
from govern.finance.dues.queries.invoices import list_late
from govern.finance.dunning.queries import bank_known_until
from govern.people.members.rules.admission import SUBJECT as ADMISSION
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries import bylaw_of
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.bylaws.rules.sentences import sentences
from govern.voting.votes import signals
from govern.voting.votes.actions import recusals as recusals_actions
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.forms import OpeningForm
from govern.voting.votes.queries.life import list_recused
from govern.voting.votes.queries.motion_papers import read_motion
from govern.voting.votes.queries.proposals import find_proposed, has_brought_into_force
from govern.voting.votes.queries.records import VoteDetail, get_motion, get_sheet, get_vote, subjects_of
from govern.voting.votes.queries.roll import Opening, days_proposed, list_without_voter, plan_opening
from govern.voting.votes.routes import bp, words
from govern.voting.votes.routes.closing import Remark, remarks
from govern.voting.votes.routes.parts import shown_by
from govern.voting.votes.rules.access import may_manage_prepared
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message
from govern.web.pages import page


@bp.get("/<int:vote_id>/opening")
@allow(may_manage_prepared, vote=get_sheet)
def opening(vote: VoteDetail) -> Response:
    """The form, with the closing the rule proposes, and who could not vote before the vote was withdrawn."""
    earlier = get_vote(vote.vote.follows_id) if vote.vote.follows_id else None
    recused = list_recused(earlier.id) if earlier and earlier.withdrawn_at else {}
    recusals = "\n".join(f"{code}: {ground}" for code, ground in recused.items())
    closes_on = today_here() + timedelta(days=days_proposed(vote))
    return _form_page(OpeningForm(data={"closes_on": closes_on, "recusals": recusals}), vote)


@bp.post("/<int:vote_id>/check")
@allow(may_manage_prepared, vote=get_sheet)
def check(vote: VoteDetail) -> Response:
    """Everything that opening would freeze; nothing is written."""
    form = OpeningForm()
    planned = attempt(form, lambda: _plan(form, vote)) if form.validate_on_submit() else None
    if planned is None:
        return _form_page(form, vote)
    return page("votes/check.html", vote=vote, form=form, **_shown(planned, vote))


@bp.post("/<int:vote_id>/tell-recused")
@allow(may_manage_prepared, vote=get_sheet)
def tell_recused(vote: VoteDetail) -> Response:
    """Write to those recused by hand, so that they can object, and show the check again: the vote stays as it is."""
    form = OpeningForm()
    planned = attempt(form, lambda: _plan(form, vote)) if form.validate_on_submit() else None
    if planned is None:
        return _form_page(form, vote)
    recusals_actions.tell_recused(vote.vote, planned.roll)
    return page("votes/check.html", vote=vote, form=form, told=True, **_shown(planned, vote))


@bp.post("/<int:vote_id>/open")
@allow(may_manage_prepared, vote=get_sheet)
def open_now(vote: VoteDetail) -> Response | Redirect:
    """Freeze and open."""
    form = OpeningForm()
    opened = attempt(form, lambda: _open(form, vote)) if form.validate_on_submit() else None
    if opened:
        told = len(_voting(opened)) - len(list_without_voter(_voting(opened), opened.day))
        flash_message(
            ngettext(
                "The vote is open. %(num)s member is being told by e-mail.",
                "The vote is open. %(num)s members are being told by e-mail.",
                told,
            )
            if told
            else _("The vote is open. People can vote once they have accepted their invitation.")
        )
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return _form_page(form, vote)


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
    says, reviewing = bylaw_of(planned.profile, vote.body_name, vote.body_kind), _reviewing(planned)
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
        "sentences": sentences(bylaw),
        "majority": words.majority(bylaw.rule) if bylaw.rule.criteria else bylaw.question[0],
        "quorum": [words.quorum_words(each) for each in count_motion(planned.rule, electors).quorum],
        "reviewing": reviewing,
        "words": words,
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
    late = {member_id for member_id, one in list_late(planned.day).items() if one.suspended}
    number = sum(1 for line in planned.roll if not line.entitled and line.member_id in late)
    if not number:
        return []
    known = bank_known_until()
    title = ngettext("%(num)s member cannot vote: dues are late", "%(num)s members cannot vote: dues are late", number)
    read = _("No bank statement has been imported.")
    if known is not None:
        read = _("Bank statements are imported until %(day)s.", day=formats.current().day(known))
    since = _("Who paid since then gets its vote once the payment is booked.")
    return [Remark(title, f"{read} {since}")]


def _voiceless(planned: Opening) -> list[Remark]:
    """Members that could vote, if only they had somebody to do it."""
    names = [line.label for line in list_without_voter(_voting(planned), planned.day)]
    if not names:
        return []
    title = ngettext("%(num)s member has no delegate", "%(num)s members have no delegate", len(names))
    told = _(
        "Nobody can vote for %(names)s. Invite a delegate: it can vote until the vote closes.",
        names=formats.current().value(names),
    )
    return [Remark(title, told)]


def _reviewing(planned: Opening) -> list[str]:
    """Names of the departments whose clocks start when the motion is adopted."""
    if not planned.profile.review_days:
        return []
    return sorted({name for line in read_motion(planned.motion.id).subjects for name, _minor in line.shares})
