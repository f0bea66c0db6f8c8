"""The statutes said back as a short text, in the sentences that ballots and certificates use. Pure."""

from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.voting.bylaws.rules.choices import STRICTER, WEIGHED
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.statutes import Statutes
from govern.voting.bylaws.rules.terms import MOST_PROXIES, days


def describe_statutes(statutes: Statutes) -> list[tuple[str, list[str]]]:
    """Return the heading and the sentences of each paragraph."""
    assembly = [
        _describe_notice(statutes.notice_days),
        WEIGHED[statutes.assembly.counting],
        *_describe_count(statutes.assembly),
        _describe_proxies(statutes.assembly),
        *_describe_outside(statutes.assembly),
        _("Elections are secret, and each member has one vote.")
        if statutes.secret_elections
        else _("Elections are open."),
    ]
    board = [
        _describe_notice(statutes.board_notice_days),
        *_describe_count(statutes.board),
        *_describe_outside(statutes.board),
    ]
    if statutes.assembly_admits:
        assembly.append(_("The assembly admits new members."))
    else:
        board.append(_("The board admits new members."))
    amending = _describe_count(statutes.amending)
    if amending == _describe_count(statutes.assembly):
        amending = [_("The same as for other decisions.")]
    return [(statutes.assembly.body, assembly), (_("Changing the statutes"), amending), (statutes.board.body, board)]


def _describe_notice(count: int) -> str:
    if not count:
        return _("Meetings need no notice.")
    return _("Notice of a meeting is given at least %(days)s before.", days=days(count))


def _describe_count(bylaw: Bylaw) -> list[str]:
    quorums = bylaw.rule.quorums(bylaw.noun)
    majority = bylaw.rule.sentences(bylaw.noun)[len(quorums) :]
    return [*quorums, *_describe_second_call(bylaw), *majority]


def _describe_second_call(bylaw: Bylaw) -> list[str]:
    call = bylaw.terms.second_call
    if call is None or not bylaw.rule.quorum:
        return []
    wait = days(call.after_days)
    if call.after_minutes:
        wait = ngettext("%(num)s minute", "%(num)s minutes", call.after_minutes)
    if not call.quorum:
        return [_("Otherwise there is a second call %(wait)s later, which needs no quorum.", wait=wait)]
    quorums = [quorum.sentence(bylaw.noun) for quorum in call.quorum]
    return [_("Otherwise there is a second call %(wait)s later.", wait=wait), *quorums]


def _describe_proxies(bylaw: Bylaw) -> str:
    most = bylaw.terms.proxies
    if not most:
        return _("Proxies are not allowed.")
    if most == MOST_PROXIES:
        return _("One person may hold any number of proxies.")
    return ngettext("One person may hold %(num)s proxy.", "One person may hold %(num)s proxies.", most)


def _describe_outside(bylaw: Bylaw) -> list[str]:
    outside = bylaw.terms.outside_meeting
    if outside in STRICTER:
        return [STRICTER[outside]]
    if outside == "advice":
        return [_("Outside a meeting, a vote is only advice.")]
    sentences: list[str] = [_("An online vote counts in the same way as a vote in a meeting.")]
    if bylaw.terms.second_call and bylaw.rule.quorum:
        sentences.append(_("Without a quorum it is repeated online, as the second call."))
    return sentences
