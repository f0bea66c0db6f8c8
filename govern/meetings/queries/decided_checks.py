"""Hold a decision that is written under an item against its rule, the notice and the attendance list."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from govern.counting.electors import Group
from govern.counting.rule import Rule
from govern.kernel import clock
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import (
    AgendaItem,
    Attendance,
    ItemConflict,
    ItemDecision,
    Meeting,
    MinutedSeat,
    MinutesDocument,
)
from govern.meetings.queries.attendance import find_replaced, list_attendance
from govern.meetings.queries.bylaws import ORDINARY, list_rules
from govern.meetings.queries.conflicts import check_objections_ruled, conflicts_of_meeting
from govern.meetings.queries.decided import list_decided, mark_of
from govern.meetings.queries.decided_corrections import DecisionCorrection, pair_corrections, why_not_correctable
from govern.meetings.queries.document import has_lost_paragraph, latest_by_item, list_minuted_documents
from govern.meetings.queries.elected import check_seating, list_minuted_seats
from govern.meetings.queries.meetings import day_of_meeting, roll_time
from govern.meetings.queries.notice import agenda_given_at, words_given_at
from govern.meetings.queries.presence import list_proxies
from govern.meetings.queries.turnout import Turnout, count_turnout, is_list_corrected
from govern.meetings.queries.votes import list_meeting_votes
from govern.meetings.rules.competition import check_released, names_no_subject
from govern.meetings.rules.differences import keeps_old_figure
from govern.meetings.rules.lifecycle import CAME, Presence, is_running
from govern.meetings.rules.presence import count_quorums
from govern.meetings.rules.voting import is_agenda_wording
from govern.services.cluster.queries import day_here, find_stage
from govern.services.cluster.rules.stages import Stage, check_binding
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import choose_for, get_profile, purpose_of, read_rule, terms_of
from govern.voting.bylaws.queries.roll import draw_up_roll
from govern.voting.bylaws.rules.days import check_notice
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.bylaws.rules.terms import rule_of_call
from govern.voting.votes import signals
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.documents import list_documents
from govern.voting.votes.queries.matters import MatterKind, check_recordable, list_drafts, list_kinds
from govern.voting.votes.queries.proposals import check_proposal
from govern.voting.votes.queries.recusals import inherit_conflicts, list_proposals, read_item_grounds
from govern.voting.votes.queries.roll import Opening, holidays_between
from govern.voting.votes.queries.rule_choice import check_rule
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.queries.wording import check_document
from govern.voting.votes.rules.lifecycle import Room
from govern.voting.votes.rules.minuted import (
    Shortfall,
    StatedOutcome,
    StatedResult,
    check_stated_result,
    count_possible_votes,
)
from govern.voting.votes.rules.recusals import Holder, settle_recusals
from govern.voting.votes.rules.room import is_second_call, why_not_in_room
from govern.voting.votes.rules.subjects import check_confidential

BINDING_PURPOSES = frozenset({"statutes", "budget", "standard"})
COUNTED_PURPOSES = frozenset({"election", "admission", "sanction"})


@dataclass(frozen=True, slots=True)
class CheckedDecision:
    """A written decision with all that confirming it would fix."""

    decided: ItemDecision
    profile: RuleProfile
    rule: Rule
    roll: list[RollLine]
    conflicts: Mapping[int, str]
    """The ground, by member, of those with a conflict of interest but no vote."""
    result: StatedResult
    confidential: bool
    correction: DecisionCorrection | None
    """Set if it is to replace a decision that stands."""
    turnout: Turnout
    kinds: Sequence[MatterKind]
    """What it is about, beyond its words."""

    @property
    def voters(self) -> Sequence[Group]:
        return self.turnout.voters

    @property
    def attended(self) -> int:
        return sum(voter.present for voter in self.voters)

    @property
    def mark(self) -> str:
        return mark_of(self.decided, self.profile.id, self.result, confidential=self.confidential)

    def check_result(self, result: StatedResult) -> None:
        """Raise InputError unless those who attended can have given this result, and name who did not count."""
        try:
            check_stated_result(result, self.rule, self.voters)
        except InputError as refused:
            if result.figures is None or result.figures.together <= count_possible_votes(result, self.voters):
                raise
            raise InputError([*refused.faults, *self.turnout.describe_uncounted()]) from refused


class DecisionChecker:
    """Checks the decisions of one meeting, and reads what they share only once."""

    def __init__(self, meeting: Meeting, written: Sequence[ItemDecision] = ()) -> None:
        """``written``: all its decisions, if the caller has read them already."""
        self._written = written
        self.meeting = meeting
        self.day = day_of_meeting(meeting)
        self.lines = list_attendance(meeting.id)
        self.came = [line for line in self.lines if line.presence in CAME]
        self.rules = list_rules(meeting)
        self._proxies = list_proxies(meeting, self.day)
        self._votes = list_meeting_votes(meeting.id)
        self._rolls: dict[int, list[RollLine]] = {}

    @cached_property
    def item_conflicts(self) -> dict[int, list[ItemConflict]]:
        return conflicts_of_meeting(self.meeting.id)

    @cached_property
    def _corrections(self) -> dict[int, DecisionCorrection]:
        written = self._written or list_decided(self.meeting.id)
        return {each.draft.id: each for each in pair_corrections(written)}

    @cached_property
    def elected(self) -> dict[int, list[MinutedSeat]]:
        """Whom each written election of the meeting elects, by its id."""
        written = self._written or list_decided(self.meeting.id)
        return list_minuted_seats([decided.id for decided in written if decided.is_election])

    @cached_property
    def _documents(self) -> list[MinutesDocument]:
        return list(latest_by_item(list_minuted_documents(self.meeting)).values())

    @property
    def lacks_attendance(self) -> bool:
        if is_running(self.meeting, clock.now()):
            return not self.came
        return any(line.presence is Presence.INVITED for line in self.lines)

    def read(self, decided: ItemDecision) -> CheckedDecision:
        """Work out what confirming would fix. This refuses nothing."""
        vote = decided.vote
        profile = self._choose_profile(decided)
        terms = terms_of(profile)
        rule = read_rule(profile.rule)
        second_call_at = self.meeting.second_call_at
        waited = second_call_at - self.meeting.starts_at if second_call_at else None
        on_second_call = is_second_call(terms, waited, reconvened=self.meeting.reconvened)
        if on_second_call:
            rule = rule_of_call(rule, terms, call=2)

        item_votes = [row.Vote for row in self._votes if row.AgendaItem.id == decided.item_id]
        # A confirmed decision keeps the conflicts with which it was confirmed.
        of_item = {} if decided.decision_id else read_item_grounds(self.item_conflicts.get(decided.item_id, ()))
        matters = _list_matters(decided, item_votes)
        roll, conflicts = inherit_conflicts(matters, self._get_roll(profile), self.day, of_item)
        barred = self._list_barred_substitutes(profile, matters, of_item)
        turnout = self._count_turnout(roll, conflicts, terms.proxies, barred)
        correction = self._corrections.get(decided.id) if decided.replaces_number else None
        kinds = list_kinds(vote, subjects_of(vote.motion_id)) if vote and not decided.is_election else []
        binds_members = purpose_of(profile) in BINDING_PURPOSES or any(kind.binds_members for kind in kinds)
        shortfalls = [
            self._judge_notice(decided, profile, binds_members=binds_members),
            self._judge_quorum(decided, rule, turnout.voters),
        ]
        result = replace(
            decided.result,
            shortfalls=[shortfall for shortfall in shortfalls if shortfall],
            recused=[self._name_recused(line) for line in roll if line.recused] + [line.name for line in barred],
            documents=list_documents(vote.motion_id) if vote else [],
            binds_members=binds_members,
            advisory=not terms.binding,
            second_call=correction.earlier.result.second_call if correction else on_second_call,
            second_call_unannounced=on_second_call and self.meeting.second_call_unannounced,
        )
        confidential = decided.item.confidential or any(each.confidential for each in item_votes)
        return CheckedDecision(
            decided, profile, rule, roll, conflicts, result, confidential, correction, turnout, kinds
        )

    def _list_barred_substitutes(
        self, profile: RuleProfile, matters: Sequence[int], of_item: Mapping[Holder, str]
    ) -> list[Attendance]:
        """Return the substitutes with a conflict of their own. The roll knows only of those whom they replace."""
        electors = {elector.seat_id: elector for elector in self._get_roll(profile)}
        barred = []
        for line in self.came:
            holder = find_replaced(line)
            if holder is None or holder.seat_id not in electors:
                continue
            in_person = replace(electors[holder.seat_id], seat_id=line.seat_id, member_id=line.member_id)
            [judged], _off_roll = inherit_conflicts(matters, [in_person], self.day, of_item)
            if judged.recused:
                barred.append(line)
        return barred

    def _name_recused(self, elector: RollLine) -> str:
        """Name the holder of a seat that belongs to no member: its label may be just "Member"."""
        if elector.member_id is not None:
            return elector.label
        holders = [line.name for line in self.lines if line.seat_id == elector.seat_id]
        return f"{', '.join(holders)} ({elector.label})" if holders else elector.label

    def _choose_profile(self, decided: ItemDecision) -> RuleProfile:
        written_under = get_profile(decided.vote.profile_id if decided.vote else decided.profile_id)
        if decided.decision_id is not None:
            return written_under
        in_force = next((rule for rule in self.rules if rule.code == written_under.code), None)
        if in_force is None and decided.vote is None:
            # The body's own rule has been entered since, in the place of the default.
            in_force = choose_for(ORDINARY, self.rules)
        return in_force or written_under

    def _get_roll(self, profile: RuleProfile) -> list[RollLine]:
        if profile.id not in self._rolls:
            self._rolls[profile.id] = draw_up_roll(
                self.meeting.body, profile.counting, terms_of(profile), self.day, roll_time(self.meeting)
            )
        return self._rolls[profile.id]

    def _count_turnout(
        self, roll: Sequence[RollLine], conflicts: Collection[int], most_proxies: int, barred: Sequence[Attendance]
    ) -> Turnout:
        came = [] if self.lacks_attendance else self.came
        return count_turnout(
            self.meeting.body_kind, roll, came, self._proxies, most=most_proxies, conflicts=conflicts, barred=barred
        )

    def _judge_quorum(self, decided: ItemDecision, rule: Rule, voters: Sequence[Group]) -> Shortfall | None:
        if decided.inquorate:
            return Shortfall.QUORUM
        if not any(voter.present for voter in voters):
            return Shortfall.QUORUM_UNKNOWN
        quorums = count_quorums(replace(rule, silence="none"), voters)
        return None if all(quorum.holds for quorum in quorums) else Shortfall.QUORUM

    def _judge_notice(self, decided: ItemDecision, profile: RuleProfile, *, binds_members: bool) -> Shortfall | None:
        if decided.item.is_late or names_no_subject(decided.item.title):
            return Shortfall.NOTICE
        shortfall = self._judge_days(decided, profile, binds_members=binds_members)
        # A late request for comments does not show that the meeting itself was called late.
        if shortfall and self._is_notice_kept_elsewhere(decided, profile):
            return Shortfall.NOTICE_UNKNOWN
        return shortfall

    def _is_notice_kept_elsewhere(self, decided: ItemDecision, profile: RuleProfile) -> bool:
        """Return whether a prepared motion was decided at a meeting of whose notice Govern has no record.

        Comments, where a rule asks for them, are made in Govern.
        """
        is_unknown = self.meeting.recorded and self.meeting.posted_on is None
        return is_unknown and decided.vote is not None and not terms_of(profile).consultation_days

    def _judge_days(self, decided: ItemDecision, profile: RuleProfile, *, binds_members: bool) -> Shortfall | None:
        meeting = self.meeting
        item = decided.item
        called_at = None if meeting.recorded and meeting.posted_on is None else agenda_given_at(meeting)
        if called_at is None and not (decided.vote and decided.vote.announced_at):
            return Shortfall.NOTICE_UNKNOWN

        # For ordinary business it is enough that the agenda named the matter. Otherwise the words must have gone out.
        terms = terms_of(profile)
        announced_at = called_at
        vote = decided.vote
        had_own_notice = vote is not None and bool(vote.announced_at or vote.lapsed_notice_at)
        # Unless the rule asks for notice of the words, the draft may have been handed round outside Govern.
        lacks_words = bool(vote and binds_members and not had_own_notice)
        if vote and (had_own_notice or (lacks_words and (terms.notice_days or terms.consultation_days))):
            announced_at = vote.announced_at
            if not terms.consultation_days:
                announced_at = words_given_at(meeting, announced_at)
        elif (
            vote is None and binds_members and not is_agenda_wording(item.title, item.purpose, item.title, decided.text)
        ):
            announced_at = None
        if announced_at is None and meeting.recorded:
            # A notice outside Govern may have had these words.
            return Shortfall.NOTICE_UNKNOWN
        if announced_at is None or announced_at > meeting.starts_at:
            return Shortfall.NOTICE

        announced_on = day_here(announced_at)
        holidays = holidays_between(announced_on, self.day) if terms.day_kind == "working" else ()
        try:
            check_notice(terms, announced_on, self.day, holidays)
        except RuleBrokenError:
            return Shortfall.NOTICE
        days_given = (self.day - day_here(called_at or announced_at)).days
        days_asked = meeting.body.notice_days if meeting.notice_days is None else meeting.notice_days
        if days_given < days_asked:
            return Shortfall.NOTICE
        return Shortfall.WORDING_UNKNOWN if lacks_words else None

    def still_supports(self, decided: ItemDecision) -> bool:
        """Return whether a confirmed decision keeps its quorum and majority with the list as it is now."""
        if not is_list_corrected(self.meeting, self.came, decided):
            return True
        checked = self.read(decided)
        quorum_shortfalls = {Shortfall.QUORUM, Shortfall.QUORUM_UNKNOWN}
        lacks_now = quorum_shortfalls.intersection(checked.result.shortfalls)
        if lacks_now.difference(decided.result.shortfalls):
            return False
        if Shortfall.QUORUM in decided.result.shortfalls and not lacks_now:
            # The same minutes would say both that there was a quorum and that there was none.
            return False
        try:
            checked.check_result(checked.result)
        except InputError:
            return False
        return True

    def find_obstacle(self, checked: CheckedDecision) -> str:
        """Return why the decision cannot be confirmed as it is, or ""."""
        try:
            self._check(checked)
        except InputError as refused:
            return " ".join(map(str, refused.faults))
        except RuleBrokenError as refused:
            return str(refused)
        return ""

    def _check(self, checked: CheckedDecision) -> None:
        decided = checked.decided
        result = checked.result
        if decided.paragraphs and has_lost_paragraph(decided, self._documents):
            raise RuleBrokenError(
                _(
                    "The paragraph this decision is based on is not in the version of the minutes that was sent "
                    "out. Send the current minutes, or edit the decision."
                )
            )
        if checked.correction:
            if checked.correction.keeps_words and checked.correction.replaces_amount:
                raise RuleBrokenError(describe_other_amount(checked.correction))
            if checked.correction.keeps_words and checked.correction.has_new_paragraph:
                # Nothing would go into the register.
                return
            _check_correction(checked.correction)
        # The register may not reach back to a meeting that is recorded afterwards.
        may_be_unknown = self.meeting.recorded and (checked.rule.can_tie or result.outcome != StatedOutcome.ADOPTED)
        if self.lacks_attendance or not (checked.attended or may_be_unknown):
            raise RuleBrokenError(_("The secretariat must first record which voters attended."))
        checked.check_result(result)
        if decided.item_id in self.item_conflicts:
            check_objections_ruled(AgendaItem.id == decided.item_id)
        check_released(decided.item, decided.title, decided.text)
        terms = terms_of(checked.profile)
        check_binding(self._stage, binding=terms.binding)
        if why := why_not_in_room(terms):
            raise RuleBrokenError(why)
        _check_shortfalls(checked)
        if result.binds_members and checked.confidential:
            raise RuleBrokenError(
                _("A rule, fee scale, standard or budget cannot be decided under a confidential item.")
            )
        if decided.vote:
            self._check_prepared(checked, decided.vote)
        if decided.is_election:
            check_seating(self.elected[decided.id], result, terms)

    @cached_property
    def _stage(self) -> Stage | None:
        reached = find_stage(self.day)
        return reached.stage if reached else None

    def _check_prepared(self, checked: CheckedDecision, vote: Vote) -> None:
        """Refuse what would also have kept the prepared vote from opening."""
        check_recordable(vote)
        if vote.body_id != self.meeting.body_id:
            raise RuleBrokenError(_("This vote has already been opened or withdrawn."))
        motion = get_motion(vote.motion_id)
        if (motion.shown_title, motion.text) != (checked.decided.title, checked.decided.text):
            raise RuleBrokenError(
                _("The motion has changed since this decision was entered. Edit the decision, or delete it.")
            )
        subjects = subjects_of(motion.id)
        if checked.confidential:
            check_confidential(subjects)
        settle_recusals(list_proposals(vote, checked.roll, self.day), {})
        check_document(motion)
        check_rule(vote, self.day)
        check_proposal(vote, motion, subjects, checked.profile, self.day)
        if checked.result.is_adopted:
            for drafts, draft_id in list_drafts(vote, subjects):
                drafts.check(draft_id, self.meeting.body, self.day)
        planned = Opening(
            motion=motion,
            subjects=subjects,
            profile=checked.profile,
            day=self.day,
            closes_at=self.meeting.starts_at,
            roll=checked.roll,
            terms=terms_of(checked.profile),
            room=Room.PAPER,
        )
        signals.before_opening.send(vote, planned)


def _check_shortfalls(checked: CheckedDecision) -> None:
    """Refuse an effect that Govern's own records speak against. Where it has none, the confirmer vouches."""
    result = checked.result
    if Shortfall.QUORUM in result.shortfalls and (result.binds_members or checked.kinds):
        raise RuleBrokenError(_("This cannot take effect, because the meeting had no quorum. Hold a new vote."))
    needs_notice = result.binds_members or any(kind.needs_notice for kind in checked.kinds)
    if Shortfall.NOTICE in result.shortfalls and needs_notice and result.is_adopted and not _is_notice_waived(checked):
        raise RuleBrokenError(_("This cannot take effect, because the required notice was not given. Hold a new vote."))


def _is_notice_waived(checked: CheckedDecision) -> bool:
    """Return whether every voter came. They cannot waive it for those who may comment, or who must be heard."""
    concerns_others = terms_of(checked.profile).consultation_days or any(kind.is_personal for kind in checked.kinds)
    return checked.attended == len(checked.voters) and not concerns_others


def describe_other_amount(correction: DecisionCorrection) -> str:
    return _(
        "The amount in the minutes no longer matches decision %(number)s. Correct the minutes or the decision.",
        number=correction.number,
    )


def _check_correction(correction: DecisionCorrection) -> None:
    if correction.keeps_words:
        raise RuleBrokenError(
            _(
                "Decision %(number)s must be undone first. Two people have to do this on the decision's page.",
                number=correction.number,
            )
        )
    if why := why_not_correctable(correction.earlier):
        raise RuleBrokenError(why)
    draft = correction.draft
    if not draft.is_election and keeps_old_figure(
        draft.paragraphs or draft.item.minute, correction.earlier.text, draft.text
    ):
        raise RuleBrokenError(_("The text of the minutes still has the old figure. Correct it there too."))


def list_offered_rules(meeting: Meeting) -> list[RuleProfile]:
    """Return the rules under which a decision can be written, the ordinary one first."""
    rules = list_rules(meeting)
    ordinary = choose_for(ORDINARY, rules)
    offered: list[RuleProfile] = []
    for rule in rules:
        terms = terms_of(rule)
        if rule is ordinary:
            offered.insert(0, rule)
        elif terms.method == "motion" and purpose_of(rule) not in COUNTED_PURPOSES:
            offered.append(rule)
    return offered


def choose_election_rule(meeting: Meeting) -> RuleProfile:
    """Return the rule for an election that was not prepared in Govern: the body's own for that, or its ordinary one."""
    rules = list_rules(meeting)
    rule = next((rule for rule in rules if purpose_of(rule) == "election"), None) or choose_for(ORDINARY, rules)
    if rule is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    return rule


def _list_matters(decided: ItemDecision, item_votes: Sequence[Vote]) -> list[int]:
    """Return the ids of the votes whose conflicts of interest the decision takes over."""
    if decided.vote_id:
        return [decided.vote_id]
    vote_ids = [vote.id for vote in item_votes]
    if decided.item.earlier_vote_id and not any(vote.opens_at for vote in item_votes):
        vote_ids.append(decided.item.earlier_vote_id)
    return vote_ids


def check_decisions_confirmed(meeting: Meeting) -> None:
    """Refuse to approve minutes while a decision waits, or their text or attendance list no longer bears one out.

    A correction may still wait, because it can be confirmed with the minutes. See ``check_corrections_confirmed``.
    """
    written = list_decided(meeting.id)
    corrections = pair_corrections(written)
    in_correction = {decided for each in corrections for decided in (each.earlier, each.draft)}
    others = [decided for decided in written if decided not in in_correction and not decided.annulled_at]
    _refuse_drafts(meeting, others)
    latest = latest_by_item(list_minuted_documents(meeting)).values()
    for decided in others:
        if decided.decision and has_lost_paragraph(decided, latest):
            raise RuleBrokenError(
                _(
                    "The paragraph that decision %(number)s is based on has changed. "
                    "Go to the decision's page and correct the decision first.",
                    number=decided.decision.number,
                )
            )
        if Shortfall.ATTENDANCE in decided.result.shortfalls:
            raise RuleBrokenError(
                _(
                    "The attendance list has changed and is no longer consistent with the decision under item "
                    "%(item)s. Undo that decision and enter it again.",
                    item=decided.item.position,
                )
            )


def check_corrections_confirmed(meeting: Meeting) -> None:
    """Refuse to seal minutes while the correction of a decision waits."""
    _refuse_drafts(meeting, list_decided(meeting.id))


def _refuse_drafts(meeting: Meeting, written: Sequence[ItemDecision]) -> None:
    if items := dict.fromkeys(decided.item for decided in written if decided.decision is None):
        waiting = [item.position if meeting.numbers_its_items else item.shown_title for item in items]
        raise RuleBrokenError(
            _("The decisions must be confirmed first. Items still waiting: %(items)s.", items=waiting)
        )
