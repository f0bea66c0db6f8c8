"""Open a vote: choose when it closes and who is recused, check it, and freeze it."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from fractions import Fraction
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.counting.electors import Elector
from govern.counting.motion import count_motion
from govern.finance.dues.queries.reductions import sum_waiting
from govern.finance.dunning.queries import UntoldDebtors, bank_known_until, list_cases, name_untold_debtors
from govern.finance.dunning.rules.access import may_remind
from govern.people.accounts.queries.people import list_invited, list_seat_holders
from govern.people.members.rules.admission import SUBJECT as ADMISSION
from govern.services.cluster.queries import today_here, translated_for, uses
from govern.services.cluster.rules.settings import Extra
from govern.services.notifications.queries import list_untold
from govern.services.notifications.rules.notices import party_of
from govern.voting.bylaws.queries.profiles import as_shown, bylaw_of
from govern.voting.bylaws.routes.statutes import ask_for_statutes
from govern.voting.bylaws.rules.choices import METHOD_EXPLANATIONS, WITH_MAJORITY
from govern.voting.bylaws.rules.roll import RollLine, explain_before_opening, is_for_late_dues
from govern.voting.bylaws.rules.sentences import sentences
from govern.voting.votes import signals
from govern.voting.votes.actions import recusals as recusals_actions
from govern.voting.votes.actions.mails import list_invited_for
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.forms.lifecycle import ConfirmedOpeningForm, OpeningForm
from govern.voting.votes.queries.confirmed_words import list_confirmed_words
from govern.voting.votes.queries.proposals import find_proposed, has_brought_into_force
from govern.voting.votes.queries.reach import recusal_topic
from govern.voting.votes.queries.recusals import get_recusals, list_entered_recusals, list_voting_sisters
from govern.voting.votes.queries.roll import Opening, days_proposed, list_without_voter, plan_opening
from govern.voting.votes.queries.rule_choice import first_vote_lacks_statutes
from govern.voting.votes.queries.subjects import list_reviewing_departments
from govern.voting.votes.queries.unreached import list_unreached
from govern.voting.votes.queries.votes import VoteDetail, get_motion, get_vote, get_vote_detail
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.advice import remark_on_footing
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.page_parts import values_of_parts
from govern.voting.votes.routes.remarks import Remark, list_closing_remarks, list_notice_remarks
from govern.voting.votes.rules.access import may_manage_prepared_vote
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message
from govern.web.pages import page

EXPLANATIONS = (*METHOD_EXPLANATIONS.values(), *(explanation for _name, explanation in WITH_MAJORITY.values()))


@bp.get("/<int:vote_id>/opening")
@allow(may_manage_prepared_vote, vote=get_vote_detail)
def opening(vote: VoteDetail) -> Response:
    """Show the form that opens a vote, with the closing day that its rule proposes and the recusals known so far.

    If ``?closes_on=`` gives the day and there are no recusals to review, skip the form and show the final check.
    """
    if first_vote_lacks_statutes() and (to_statutes := ask_for_statutes()):
        return to_statutes
    recused: dict[str, str] = {}
    if vote.vote.follows_id:
        earlier = get_vote(vote.vote.follows_id)
        if earlier.withdrawn_at:
            # A withdrawn vote hands on no recusals, since one of them may have been wrong. The form offers them.
            recused = {recusal.name_and_code: recusal.ground for recusal in get_recusals(earlier.id).proposals}
    chosen_day = request.args.get("closes_on", type=date.fromisoformat)
    # The form also lists those recused by hand. Where it is skipped, the check has them on its roll anyway.
    if not chosen_day or recused:
        recused |= {recusal.name_and_code: recusal.ground for recusal in list_entered_recusals(vote.vote)}
    recusals = "\n".join(f"{name}: {ground}" for name, ground in recused.items())
    closes_on = chosen_day or today_here() + timedelta(days=days_proposed(vote))
    form = OpeningForm(data={"closes_on": closes_on, "recusals": recusals})
    if chosen_day and not recusals:
        return _check_page(form, vote)
    return _form_page(form, vote)


@bp.post("/<int:vote_id>/check")
@allow(may_manage_prepared_vote, vote=get_vote_detail)
def check(vote: VoteDetail) -> Response:
    """Everything that opening would freeze; nothing is written."""
    form = OpeningForm()
    # "again" is the button that leads back from the check to the form, with what was typed.
    if form.validate_on_submit() and "again" not in request.form:
        return _check_page(form, vote)
    return _form_page(form, vote)


def _check_page(form: OpeningForm, vote: VoteDetail) -> Response:
    """Show what opening the vote would freeze, as a last look; or the form again if the by-laws refuse the opening."""
    planned = attempt(form, lambda: _plan_from_form(form, vote))
    if planned is None:
        return _form_page(form, vote)
    return page(
        "votes/check.html",
        vote=vote,
        form=form,
        confirming=_confirming_form(form, vote),
        untold=_has_uninformed_recusal(planned, vote),
        **_check_page_values(planned, vote),
    )


def _confirming_form(form: OpeningForm, vote: VoteDetail) -> ConfirmedOpeningForm:
    """Return the form of the box to tick: with its error after a refusal, and otherwise never ticked in advance."""
    if isinstance(form, ConfirmedOpeningForm):
        return form
    return ConfirmedOpeningForm(formdata=None).covering(list_confirmed_words(vote))


def _has_uninformed_recusal(planned: Opening, vote: VoteDetail) -> bool:
    """Whether somebody is recused by hand who has not heard of it yet."""
    recused = [line.code for line in planned.roll if line.recused]
    if not recused:
        return False
    proposed = get_recusals(vote.vote.id)
    return any(proposed.of(code) is None for code in recused)


@bp.post("/<int:vote_id>/tell-recused")
@allow(may_manage_prepared_vote, vote=get_vote_detail)
def tell_recused(vote: VoteDetail) -> Response:
    """Write to those recused by hand, so that they can object, and show the check again: the vote does not open."""
    form = OpeningForm()
    planned = None
    if form.validate_on_submit():
        planned = attempt(form, lambda: _plan_from_form(form, vote))
    if planned is None:
        return _form_page(form, vote)
    recusals_actions.tell_before_opening(actor(), vote.vote, planned.roll)
    values = _check_page_values(planned, vote)
    return page("votes/check.html", vote=vote, form=form, confirming=_confirming_form(form, vote), told=True, **values)


@bp.post("/<int:vote_id>/open")
@allow(may_manage_prepared_vote, vote=get_vote_detail)
def open_now(vote: VoteDetail) -> Response:
    """Open the vote from the page of the final check, which asks for the confirmation under competition law."""
    form = ConfirmedOpeningForm().covering(list_confirmed_words(vote))
    is_valid = form.validate_on_submit()
    # Only that box was refused, and it is on the check, not on the form before it.
    if set(form.errors) == {"competition"}:
        return _check_page(form, vote)
    if is_valid and (opened := attempt(form, lambda: _open_from_form(form, vote))):
        flash_message(_say_who_is_mailed(opened))
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return _form_page(form, vote)


def _say_who_is_mailed(opened: Opening) -> str:
    """Say how many electors hear of the opening, or that nobody can vote until an invitation is accepted."""
    voting = _list_voting_lines(opened)
    without_voter = list_without_voter(voting, opened.day)
    with_voter = len(voting) - len(without_voter)
    if not with_voter:
        return str(_("The vote is open. People can vote once they have accepted their invitation."))
    return str(
        ngettext(
            "The vote is open. %(num)s voter is being notified by email.",
            "The vote is open. %(num)s voters are being notified by email.",
            with_voter + _count_invited(without_voter),
        )
    )


def _count_invited(lines: list[RollLine]) -> int:
    """Count the electors among these for which somebody is invited to vote: those people get the mail too."""
    electors = set()
    for post, _user in list_invited_for((line.member_id, line.seat_id) for line in lines):
        if post.seat_id:
            electors.add(f"seat {post.seat_id}")
        else:
            electors.add(f"member {post.member_id}")
    return len(electors)


def _form_page(form: OpeningForm, vote: VoteDetail) -> Response:
    """Render the form that opens a vote, below what other packages say must be done or known first."""
    return page(
        "votes/opening.html",
        vote=vote,
        form=form,
        days=days_proposed(vote),
        **values_of_parts(signals.opening_parts.all(), vote),
    )


def _plan_from_form(form: OpeningForm, vote: VoteDetail) -> Opening:
    closes_at = form.closing(current_user.cluster.zone)
    return plan_opening(vote.vote, closes_at=closes_at, recusals=form.recused())


def _open_from_form(form: ConfirmedOpeningForm, vote: VoteDetail) -> Opening:
    closes_at = form.closing(current_user.cluster.zone)
    return open_vote(
        actor(), vote.vote, closes_at=closes_at, recusals=form.recused(), competition_confirmed_by=actor().signature
    )


def _list_voting_lines(planned: Opening) -> list[RollLine]:
    return [line for line in planned.roll if line.entitled and not line.recused]


def _check_page_values(planned: Opening, vote: VoteDetail) -> dict[str, Any]:
    """Return what the last look before opening a vote shows: its roll, its rule in words, and warnings."""
    voting = _list_voting_lines(planned)
    # Nobody has voted yet. Counting these electors only works out what each quorum will need.
    electors = [
        Elector(
            id=line.code,
            vote=None,
            label=line.label,
            kind=line.kind.value,
            college=line.college,
            category=line.category,
            weight=Fraction(line.weight),
        )
        for line in voting
    ]
    bylaw = replace(bylaw_of(planned.profile), rule=planned.rule, terms=planned.terms)
    concerned = []
    if planned.subjects and planned.terms.binding:
        concerned = [department.name for department in list_reviewing_departments(planned.subjects)]
    reviewing = concerned if planned.profile.review_days else []
    # No department reviews this motion, so the sentences leave out the days for that.
    if not reviewing:
        bylaw = replace(bylaw, review_days=0)
    unreviewed = _remark_on_no_review(planned, reviewing)
    unasked_payers = _remark_on_unasked_payers(planned, concerned)
    # Both are None for a motion. An election explains its own method, and adds a part to the page.
    kind = signals.vote_kinds.find(vote.vote.kind)
    kind_pages = signals.kind_pages.find(vote.vote.kind)
    if kind:
        bylaw = kind.explain(planned.asked, bylaw)
    # Standards and budgets come here straight from their draft, so the warnings of the form are repeated.
    return {
        **values_of_parts(signals.opening_parts.all(), vote),
        "planned": planned,
        "voting": voting,
        "votes": sum(line.weight for line in voting),
        "recused": [line for line in planned.roll if line.recused],
        "sisters": _offer_sisters(planned, vote),
        "without": [line for line in planned.roll if not line.entitled],
        "why_no_vote": explain_before_opening,
        "sentences": sentences(as_shown(bylaw)),
        "majority": None if kind else labels.majority(bylaw.rule, vote.body_kind),
        "method": next((each for each in bylaw.question if each in EXPLANATIONS), None),
        "quorum": [labels.quorum_words(each, vote.body_kind) for each in count_motion(planned.rule, electors).quorum],
        "reviewing": reviewing,
        "how_to_add_review": "" if reviewing or unreviewed else _say_how_to_add_review(planned),
        "has_unasked_payers": bool(unasked_payers),
        "has_budget_lines": any(subject.kind == BUDGET_LINE for subject in planned.subjects),
        "vote_labels": labels,
        "unreached": list_unreached(vote.vote.body_id),
        "untold_debtors": _name_untold_debtors(planned),
        "may_remind": may_remind(actor()),
        "untold_recused": _name_untold_recused(planned, vote),
        "remarks": [
            *remark_on_footing(planned, vote),
            *unreviewed,
            *unasked_payers,
            *_remark_on_unreachable(planned, reviewing),
            *_remark_on_no_effect(planned),
            *_remark_on_arrears(planned),
            *_remark_on_waiting_reductions(planned),
            *_remark_on_missing_delegates(planned),
            *list_notice_remarks(vote.vote),
            *list_closing_remarks(planned.closes_at, days_proposed(vote)),
        ],
        "part": kind_pages.check if kind_pages else None,
    }


def _offer_sisters(planned: Opening, vote: VoteDetail) -> list[dict[str, str]]:
    """Return the name of each sister of a member that is recused by hand, and the form's line that recuses it too."""
    offers = []
    for sister, recused in list_voting_sisters(vote.vote, planned.roll):
        # The reason goes on the record, which is in the cluster's language.
        with translated_for():
            ground = _("same owner as %(name)s, which has a conflict of interest", name=recused.label)
        offers.append({"name": sister.label, "line": f"{sister.label} ({sister.code}): {ground}"})
    return offers


def _remark_on_no_effect(planned: Opening) -> list[Remark]:
    """Warn of a motion that looks as if it changed a rule or a tariff or admitted somebody, and would not."""
    earlier = planned.motion.follows_id
    if earlier and has_brought_into_force(get_motion(earlier)) and find_proposed(planned.motion) is None:
        return [
            Remark(
                _("This vote will not change any rule or fee scale"),
                _("To change a rule or fee scale, start the vote from the page for that rule or fee scale."),
            )
        ]
    named = any(subject.kind == ADMISSION for subject in planned.subjects)
    if not named or find_proposed(planned.motion) is not None:
        return []
    return [
        Remark(
            _("This vote will not admit a new member"),
            _("To admit an applicant, start the vote from the application page."),
        )
    ]


def _remark_on_arrears(planned: Opening) -> list[Remark]:
    """Warn of members that would have no vote for late dues, and say how recent the bank statements are."""
    number = sum(1 for line in planned.roll if is_for_late_dues(line.reason))
    if not number:
        return []
    known = bank_known_until()
    title = ngettext(
        "%(num)s member cannot vote: dues are overdue", "%(num)s members cannot vote: dues are overdue", number
    )
    read = _("No bank statement has been imported.")
    if known is not None:
        read = _("Bank statements have been imported up to %(day)s.", day=formats.current().day(known))
    since = _("Record any recent payments first, so that these members can vote.")
    return [Remark(title, f"{read} {since}")]


def _name_untold_debtors(planned: Opening) -> UntoldDebtors:
    untold = {line.member_id for line in planned.roll if line.is_untold_debtor}
    cases = list_cases(today_here()) if untold else []
    return name_untold_debtors([case for case in cases if case.member_id in untold])


def _name_untold_recused(planned: Opening, vote: VoteDetail) -> list[str]:
    """Name those who are about to lose their chance to object to a recusal, because its email has not reached them."""
    recused = {party_of(line.member_id, line.seat_id) for line in planned.roll if line.recused}
    untold = list_untold(recusal_topic(vote.vote.id)) if recused else []
    return [telling.name for telling in untold if telling.party in recused]


def _remark_on_waiting_reductions(planned: Opening) -> list[Remark]:
    """Name the members without a vote for late dues whose debt a second person has yet to reduce."""
    suspended = [line for line in planned.roll if is_for_late_dues(line.reason)]
    waiting = sum_waiting() if suspended else {}
    names = [line.label for line in suspended if line.member_id in waiting]
    if not names:
        return []
    title = _("A reduction is waiting for a second person's approval: %(names)s", names=formats.current().value(names))
    return [
        Remark(
            title,
            _(
                "A reduction may restore the member's right to vote, so ask for a decision on it before you open "
                "the vote."
            ),
        )
    ]


def _remark_on_missing_delegates(planned: Opening) -> list[Remark]:
    """Warn of members and seats that have a vote but no person who can cast it yet."""
    without = list_without_voter(_list_voting_lines(planned), planned.day)
    if not without:
        return []
    if without[0].seat_id:
        title = ngettext(
            "%(num)s seat holder has not accepted their seat yet",
            "%(num)s seat holders have not accepted their seats yet",
            len(without),
        )
        holders = list_seat_holders([line.seat_id or 0 for line in without], planned.day)
        advice = ngettext(
            "%(names)s can vote after accepting the seat, which already counts towards the total.",
            "%(names)s can vote after accepting their seats, which already count towards the total.",
            len(without),
            names=formats.current().value([user.name for _post, user in holders]),
        )
        return [Remark(title, advice)]
    invited = list_invited({line.member_id for line in without if line.member_id}, planned.day)
    found = []
    if names := [line.label for line in without if line.member_id in invited]:
        title = ngettext(
            "%(num)s voting representative has not accepted the invitation yet",
            "%(num)s voting representatives have not accepted the invitation yet",
            len(names),
        )
        advice = _("They can vote once they have accepted: %(names)s.", names=formats.current().value(names))
        found.append(Remark(title, advice))
    if names := [line.label for line in without if line.member_id not in invited]:
        title = ngettext(
            "%(num)s member has no voting representative", "%(num)s members have no voting representative", len(names)
        )
        advice = _(
            "Nobody can vote on behalf of %(names)s. Invite a voting representative, who will be able to take part "
            "until the vote closes.",
            names=formats.current().value(names),
        )
        found.append(Remark(title, advice))
    return found


def _remark_on_no_review(planned: Opening, reviewing: Sequence[str]) -> list[Remark]:
    """Warn of a standard that would take effect unreviewed in a cluster that has its decisions reviewed."""
    is_standard = any(subject.kind == "standard" for subject in planned.subjects)
    if reviewing or not is_standard or not planned.terms.binding or not uses(Extra.MINISTRIES):
        return []
    return [Remark(_("No department will review this"), _say_how_to_add_review(planned))]


def _remark_on_unasked_payers(planned: Opening, concerned: Sequence[str]) -> list[Remark]:
    """Warn of a budget that a department pays for, or may, and would not review."""
    if not planned.terms.binding or not any(subject.kind == BUDGET_LINE for subject in planned.subjects):
        return []
    remarks = []
    if concerned and not planned.profile.review_days:
        title = _("Pays for this budget but will not review it: %(names)s", names=", ".join(concerned))
        remarks.append(Remark(title, _say_how_to_add_review(planned)))
    for ways_out in signals.unreviewed_grants.send(planned.motion, planned.subjects):
        title = _("A department may be paying for this budget without reviewing it")
        remarks += [Remark(title, way_out) for way_out in ways_out]
    return remarks


def _remark_on_unreachable(planned: Opening, reviewing: Sequence[str]) -> list[Remark]:
    if not reviewing:
        return []
    way_out = _(
        "The review period will not start until the department is notified. Appoint a liaison with a working "
        "email address and no conflict of interest, or send the department a letter after the vote."
    )
    names = signals.unreachable_departments.get()(planned.motion.id)
    return [Remark(_("Cannot be reached by email: %(department)s", department=name), way_out) for name in names]


def _say_how_to_add_review(planned: Opening) -> str:
    """Say what would give the motion a review."""
    kinds = {subject.kind for subject in planned.subjects}
    if not planned.terms.binding:
        return ""
    if not planned.profile.review_days:
        return str(_("The rule for this vote does not allow departments any time for a review."))
    if "standard" in kinds:
        return str(
            _(
                "To have the standard reviewed, go to its page, select Edit and tick the department before you open "
                "the vote. If the department is not listed, add it under Settings > Government liaisons."
            )
        )
    if BUDGET_LINE in kinds:
        return str(_("A government department reviews the budget lines that it helps to fund."))
    return str(
        _(
            "If you want a department to review a motion that you wrote yourself, edit the motion and specify the "
            "department under More."
        )
    )
