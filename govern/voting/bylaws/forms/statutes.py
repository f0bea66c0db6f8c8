"""The questions of the page "Your statutes". Shares are picked from lists, which also offer what is stored."""

from collections.abc import Iterable
from dataclasses import replace
from fractions import Fraction
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext
from wtforms import BooleanField, Field, IntegerField, SelectField
from wtforms.validators import NumberRange, Optional, ValidationError

from govern.counting.numbers import share_words
from govern.counting.phrases import compared
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.choices import OUTSIDE_MEETING
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.statutes import (
    Attendance,
    Statutes,
    Threshold,
    Votes,
    Voting,
    Wait,
    follow_ordinary,
    read_voting,
    write_voting,
)
from govern.voting.bylaws.rules.terms import MOST_PROXIES, days
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required, editing

NONE = "none"
SAME = "same"
NO_SECOND_CALL = "no_call"
MORE_THAN_HALF = Threshold(Fraction(1, 2), "more_than")
QUORUMS = [
    *(Threshold(Fraction(share)) for share in ("1/20", "1/10", "3/20", "1/5", "1/4", "3/10", "1/3", "2/5", "1/2")),
    MORE_THAN_HALF,
    *(Threshold(Fraction(share)) for share in ("3/5", "2/3", "3/4", "4/5", "1")),
]
MAJORITIES = [
    MORE_THAN_HALF,
    *(Threshold(Fraction(share)) for share in ("3/5", "2/3", "3/4", "4/5", "9/10", "1")),
    *(Threshold(Fraction(share), "more_than") for share in ("2/3", "3/4")),
]
WAITS = [
    *(Wait(minutes=count) for count in (10, 15, 20, 30, 45, 60, 120)),
    *(Wait(days=count) for count in (1, 2, 3, 5, 7, 8, 10, 14, 15, 21, 28, 30)),
]
PROXIES = (0, 1, 2, 3, 4, 5, 10, MOST_PROXIES)
BASES = [
    SelectChoice("cast", _l("the votes for and against")),
    SelectChoice("present", _l("everybody present, including those who abstain")),
    SelectChoice("entitled", _l("everybody entitled to vote, present or not")),
]
OUTSIDE = [SelectChoice(*choice) for choice in OUTSIDE_MEETING.items()]
NOTICE = [Required(), NumberRange(0, 366, _l("Enter a number of days from 0 to 366."))]
NUMBER = [Optional(), NumberRange(0, 10**6)]


class StatutesForm(EditForm):
    """Made by ``statutes_form``."""

    notice_days = IntegerField(_l("Days of notice for a meeting"), NOTICE)
    votes = SelectField(
        _l("Votes per member"),
        choices=[
            SelectChoice(Votes.ONE_EACH, _l("one vote each")),
            SelectChoice(Votes.WEIGHTED, _l("weighted, and the quorum counts members")),
            SelectChoice(Votes.WEIGHTED_QUORUM, _l("weighted, and the quorum counts votes")),
        ],
    )
    quorum = SelectField(_l("Quorum"))
    number = IntegerField(_l("Minimum number of members"), NUMBER)
    either = BooleanField(_l("Either the share or the number is enough"))
    second_call = SelectField(_l("Second call if there is no quorum"))
    second_quorum = SelectField(_l("Quorum on second call"))
    majority = SelectField(_l("Majority"))
    base = SelectField(_l("Counted from"), choices=BASES)
    proxies = SelectField(_l("Proxies that one person may hold"), coerce=int)
    elections = SelectField(
        _l("Elections"),
        choices=[SelectChoice("named", _l("by open vote")), SelectChoice("secret", _l("secret, with one vote each"))],
    )
    outside = SelectField(_l("Deciding outside a meeting"), choices=OUTSIDE)
    admits = SelectField(
        _l("Who admits new members?"),
        choices=[SelectChoice("board", _l("the board")), SelectChoice("assembly", _l("the general assembly"))],
    )
    amending_majority = SelectField(_l("Majority"))
    amending_base = SelectField(_l("Counted from"), choices=[SelectChoice(SAME, _l("the same as above")), *BASES])
    amending_quorum = SelectField(_l("Quorum"))
    amending_second_quorum = SelectField(_l("Quorum on second call"))
    board_notice_days = IntegerField(_l("Days of notice for a meeting"), NOTICE)
    board_quorum = SelectField(_l("Quorum"))
    board_number = IntegerField(_l("Minimum number of board members"), NUMBER)
    board_majority = SelectField(_l("Majority"))
    board_base = SelectField(_l("Counted from"), choices=BASES)
    casting_vote = BooleanField(_l("In a tie, the chair's vote decides"))
    board_outside = SelectField(_l("Deciding outside a meeting"), choices=OUTSIDE)
    since = DateField(_l("Changes apply from"), [Optional()])

    def validate_since(self, field: Field) -> None:
        if field.data and field.data > today_here():
            raise ValidationError(_("Enter today's date or an earlier one."))

    def validate_either(self, field: Field) -> None:
        if field.data and self.number.data and self.votes.data == Votes.WEIGHTED_QUORUM:
            raise ValidationError(_("You can only tick this if the quorum counts members."))

    def validate_casting_vote(self, field: Field) -> None:
        can_tie = self.board_majority.data == _key(MORE_THAN_HALF) and self.board_base.data != "entitled"
        if field.data and not can_tie:
            raise ValidationError(
                _("The chair can only decide a tie if more than half of the votes, or of those present, is needed.")
            )

    def read(self, stored: Statutes) -> Statutes:
        """Return the statutes with what was answered."""
        assembly = self._read_assembly(stored.assembly)
        return Statutes(
            assembly=assembly,
            amending=self._read_amending(stored, assembly),
            notice_days=self.notice_days.data or 0,
            secret_elections=self.elections.data == "secret",
            assembly_admits=self.admits.data == "assembly",
            board=self._read_board(stored.board),
            board_notice_days=self.board_notice_days.data or 0,
        )

    def _read_assembly(self, stored: Bylaw) -> Bylaw:
        voting = read_voting(stored)
        answered = replace(
            voting,
            votes=Votes(self.votes.data),
            quorum=Attendance(_read_threshold(self.quorum), self.number.data or None, self.either.data),
            second_call=_read_wait(self.second_call.data),
            second_quorum=replace(voting.second_quorum, threshold=_read_threshold(self.second_quorum)),
            majority=_read_threshold(self.majority),
            base=self.base.data,
            proxies=self.proxies.data,
            outside=self.outside.data,
        )
        return write_voting(stored, answered)

    def _read_amending(self, stored: Statutes, assembly: Bylaw) -> Bylaw:
        ordinary = read_voting(assembly)
        own = read_voting(stored.amending)
        bylaw = follow_ordinary(stored.amending, stored.assembly, assembly)
        has_own_majority = self.amending_majority.data != SAME
        answered = replace(
            read_voting(bylaw),
            majority=_read_threshold(self.amending_majority) if has_own_majority else ordinary.majority,
            base=ordinary.base if self.amending_base.data == SAME else self.amending_base.data,
            quorum=_read_own_quorum(self.amending_quorum, own.quorum, ordinary.quorum),
        )
        if self.amending_second_quorum.data == NO_SECOND_CALL:
            return write_voting(bylaw, replace(answered, second_call=None))
        wait = answered.second_call or ordinary.second_call
        if self.amending_second_quorum.data == SAME:
            wait = ordinary.second_call
        second_quorum = _read_own_quorum(self.amending_second_quorum, own.second_quorum, ordinary.second_quorum)
        return write_voting(bylaw, replace(answered, second_call=wait, second_quorum=second_quorum))

    def _read_board(self, stored: Bylaw) -> Bylaw:
        voting = read_voting(stored)
        quorum = Attendance(_read_threshold(self.board_quorum), self.board_number.data or None, voting.quorum.either)
        answered = replace(
            voting,
            quorum=quorum,
            majority=_read_threshold(self.board_majority),
            base=self.board_base.data,
            casting_vote=self.casting_vote.data,
            outside=self.board_outside.data,
        )
        return write_voting(stored, answered)


def statutes_form(stored: Statutes) -> StatutesForm:
    """Return the form as it was sent, or else with what is stored."""
    form = editing(StatutesForm, **_form_data(stored))
    assembly = read_voting(stored.assembly)
    amending = read_voting(stored.amending)
    board = read_voting(stored.board)
    same = [SelectChoice(SAME, _("the same as above"))]
    form.quorum.choices = _quorum_choices(assembly.quorum)
    form.second_quorum.choices = _quorum_choices(assembly.second_quorum)
    form.amending_quorum.choices = same + _quorum_choices(amending.quorum)
    no_call = [SelectChoice(NO_SECOND_CALL, _("no second call"))]
    form.amending_second_quorum.choices = same + no_call + _quorum_choices(amending.second_quorum)
    form.board_quorum.choices = _quorum_choices(board.quorum)
    form.majority.choices = _majority_choices(assembly.majority)
    form.amending_majority.choices = same + _majority_choices(amending.majority)
    form.board_majority.choices = _majority_choices(board.majority)
    form.second_call.choices = _wait_choices(assembly.second_call)
    form.proxies.choices = [SelectChoice(most, _name_proxies(most)) for most in sorted({*PROXIES, assembly.proxies})]
    return form


def _form_data(stored: Statutes) -> dict[str, Any]:
    assembly = read_voting(stored.assembly)
    amending = read_voting(stored.amending)
    board = read_voting(stored.board)
    return {
        "notice_days": stored.notice_days,
        "votes": assembly.votes,
        "quorum": _key(assembly.quorum.threshold),
        "number": assembly.quorum.number,
        "either": assembly.quorum.either,
        "second_call": _wait_key(assembly.second_call),
        "second_quorum": _key(assembly.second_quorum.threshold),
        "majority": _key(assembly.majority),
        "base": assembly.base,
        "proxies": assembly.proxies,
        "elections": "secret" if stored.secret_elections else "named",
        "outside": assembly.outside,
        "admits": "assembly" if stored.assembly_admits else "board",
        "amending_majority": SAME if amending.majority == assembly.majority else _key(amending.majority),
        "amending_base": SAME if amending.base == assembly.base else amending.base,
        "amending_quorum": _own_key(amending.quorum, assembly.quorum),
        "amending_second_quorum": _own_second_call_key(amending, assembly),
        "board_notice_days": stored.board_notice_days,
        "board_quorum": _key(board.quorum.threshold),
        "board_number": board.quorum.number,
        "board_majority": _key(board.majority),
        "board_base": board.base,
        "casting_vote": board.casting_vote,
        "board_outside": board.outside,
    }


def _key(threshold: Threshold | None) -> str:
    """Return the value of a choice, such as ``at_least 2/3``."""
    return f"{threshold.comparison} {threshold.share}" if threshold else NONE


def _own_key(own: Attendance, ordinary: Attendance) -> str:
    return SAME if own == ordinary else _key(own.threshold)


def _own_second_call_key(own: Voting, ordinary: Voting) -> str:
    if (own.second_call, own.second_quorum) == (ordinary.second_call, ordinary.second_quorum):
        return SAME
    return _key(own.second_quorum.threshold) if own.second_call else NO_SECOND_CALL


def _read_threshold(field: Field) -> Threshold | None:
    if field.data == NONE:
        return None
    comparison, share = field.data.split()
    return Threshold(Fraction(share), comparison)


def _read_own_quorum(field: Field, own: Attendance, ordinary: Attendance) -> Attendance:
    if field.data == SAME:
        return ordinary
    threshold = _read_threshold(field)
    # Its number is not asked for, and stays as long as its share does.
    return own if threshold == own.threshold else Attendance(threshold)


def _wait_key(wait: Wait | None) -> str:
    return f"{wait.minutes} {wait.days}" if wait else NONE


def _read_wait(key: str) -> Wait | None:
    return None if key == NONE else Wait(*map(int, key.split()))


def _quorum_choices(stored: Attendance) -> list[SelectChoice]:
    return [SelectChoice(NONE, _("no minimum share")), *_threshold_choices(QUORUMS, stored.threshold)]


def _majority_choices(stored: Threshold | None) -> list[SelectChoice]:
    choices = _threshold_choices(MAJORITIES, stored)
    if stored is None:
        choices.insert(0, SelectChoice(NONE, _("set for each college")))
    return choices


def _threshold_choices(usual: Iterable[Threshold], stored: Threshold | None) -> list[SelectChoice]:
    offered = {*usual, stored} if stored else set(usual)
    in_order = sorted(offered, key=lambda threshold: (threshold.share, threshold.comparison))
    return [SelectChoice(_key(threshold), _name_threshold(threshold)) for threshold in in_order]


def _name_threshold(threshold: Threshold) -> str:
    if threshold.share == 1:
        return str(_("all"))
    return compared(threshold.comparison, share_words(threshold.share))


def _wait_choices(stored: Wait | None) -> list[SelectChoice]:
    offered = {*WAITS, stored} if stored else set(WAITS)
    choices = [SelectChoice(NONE, _("no second call"))]
    for wait in sorted(offered, key=lambda wait: (wait.days, wait.minutes)):
        if wait.minutes:
            name = ngettext("%(num)s minute later", "%(num)s minutes later", wait.minutes)
        else:
            name = _("another meeting, at least %(days)s later", days=days(wait.days))
        choices.append(SelectChoice(_wait_key(wait), name))
    return choices


def _name_proxies(most: int) -> str:
    if not most:
        return str(_("none: proxies are not allowed"))
    return str(_("no limit")) if most == MOST_PROXIES else str(most)
