"""Save the answers about the statutes, as new versions of those rules that they change."""

from dataclasses import replace
from datetime import date

from govern.kernel.actor import Actor
from govern.kernel.errors import StepMissingError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.people.bodies.actions.bodies import add_body, change_calling
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.actions import confirm_statutes
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.actions.paper_votes import check_latest
from govern.voting.bylaws.actions.versions import ProfileDraft, adopt_on_paper, adopt_ordinary, copy_version
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.paper_votes import find_voted_rule
from govern.voting.bylaws.queries.profiles import bylaw_of, find_latest_version, make_rule_code
from govern.voting.bylaws.queries.statutes import (
    ADMISSION,
    BODY_NAMES,
    StatuteRules,
    get_statute_rules,
    is_unseen_default,
    read_statutes,
)
from govern.voting.bylaws.rules.choices import PURPOSES
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.statutes import Statutes, follow_ordinary, for_elections, for_purpose


def save_statutes(actor: Actor, statutes: Statutes, *, since: date | None = None) -> None:
    """Make the rules say what was answered, and note that somebody has seen them.

    ``since``: the day from which the changes hold, by default today. The first answers held all along, so they begin
    with the default rule. RuleBrokenError where that would change what a vote has adopted.
    """
    rules = get_statute_rules(today_here())
    before = read_statutes(rules)
    assembly = rules.assembly or _add_body(actor, BodyKind.ASSEMBLY)
    ordinary = _get_ordinary(actor, assembly)
    if is_unseen_default(ordinary):
        since = ordinary.in_force_from
    since = since or today_here()

    _revise(actor, ordinary, statutes.assembly, since)
    _set_notice(actor, assembly, statutes.notice_days)
    if rules.amending is not None:
        _revise(actor, rules.amending, statutes.amending, since)
    elif statutes.amending != for_purpose(statutes.assembly, "statutes"):
        _add_rule(actor, ordinary, statutes.amending, since)
    _save_elections(actor, rules, ordinary, (before, statutes), since)
    _save_admission(actor, rules, ordinary, (before, statutes), since)

    says_more = (statutes.board, statutes.board_notice_days) != (before.board, before.board_notice_days)
    # An association whose assembly does everything needs no board.
    if rules.board is not None or says_more or not statutes.assembly_admits:
        board = rules.board or _add_body(actor, BodyKind.BOARD)
        board_rule = _get_ordinary(actor, board)
        if is_unseen_default(board_rule):
            since = board_rule.in_force_from
        _revise(actor, board_rule, statutes.board, since)
        _set_notice(actor, board, statutes.board_notice_days)
    confirm_statutes(actor)


def _add_body(actor: Actor, kind: BodyKind) -> Body:
    return add_body(actor, name=in_cluster_language(BODY_NAMES[kind]), kind=kind)


def _get_ordinary(actor: Actor, body: Body) -> RuleProfile:
    rules = get_statute_rules(today_here())
    ordinary = rules.ordinary if body.kind is BodyKind.ASSEMBLY else rules.board_ordinary
    return ordinary or adopt_ordinary(actor, body)


def _set_notice(actor: Actor, body: Body, days: int) -> None:
    if days != body.notice_days:
        change_calling(actor, body, notice_days=days, demand_percent=body.demand_percent)


def _save_elections(
    actor: Actor, rules: StatuteRules, ordinary: RuleProfile, change: tuple[Statutes, Statutes], since: date
) -> None:
    before, after = change
    has_changed = after.secret_elections != before.secret_elections
    for rule in rules.elections:
        bylaw = follow_ordinary(bylaw_of(rule), before.assembly, after.assembly)
        if has_changed:
            bylaw = for_elections(bylaw, secret=after.secret_elections)
        _revise(actor, rule, bylaw, since)
    if has_changed and not rules.elections:
        _add_rule(actor, ordinary, for_elections(after.assembly, secret=after.secret_elections), since)


def _save_admission(
    actor: Actor, rules: StatuteRules, ordinary: RuleProfile, change: tuple[Statutes, Statutes], since: date
) -> None:
    before, after = change
    rule = rules.admission
    if rule is None:
        if after.assembly_admits:
            _add_rule(actor, ordinary, for_purpose(after.assembly, "admission"), since, code=ADMISSION)
    elif after.assembly_admits:
        _revise(actor, rule, follow_ordinary(bylaw_of(rule), before.assembly, after.assembly), since)
    else:
        _adopt(actor, replace(copy_version(rule), retires=True, in_force_from=since, source=_source(rule)))


def _revise(actor: Actor, rule: RuleProfile, bylaw: Bylaw, since: date) -> None:
    stored = bylaw_of(rule)
    if (bylaw.rule, bylaw.terms, bylaw.counting) != (stored.rule, stored.terms, stored.counting):
        draft = _draft_version(rule, bylaw, since)
        _adopt(actor, replace(draft, replaces_default=rule.replaces_default or rule.is_default))


def _add_rule(actor: Actor, ordinary: RuleProfile, bylaw: Bylaw, since: date, code: str = "") -> None:
    name = in_cluster_language(PURPOSES[bylaw.terms.purpose])
    draft = _draft_version(ordinary, bylaw, since)
    code = code or make_rule_code(name)
    _adopt(actor, replace(draft, code=code, name=name, corrected_name=None, replaces_default=False))


def _draft_version(rule: RuleProfile, bylaw: Bylaw, since: date) -> ProfileDraft:
    changed = replace(copy_version(rule), rule=bylaw.rule.to_dict(), terms=bylaw.terms, counting=bylaw.counting)
    return replace(changed, in_force_from=since, source=_source(rule))


def _source(rule: RuleProfile) -> str:
    if rule.is_default or not rule.source:
        return in_cluster_language(_("Statutes"))
    return rule.source


def _adopt(actor: Actor, draft: ProfileDraft) -> None:
    if voted := find_voted_rule(draft.code, draft.body.id, draft.terms.purpose):
        current = find_latest_version(draft.code, today_here())
        way = link_to("bylaws.new", code=draft.code) if current else link_to("bylaws.new", like=draft.terms.purpose)
        raise StepMissingError(
            _("The rule %(name)s was adopted by a vote. Only another vote can replace it.", name=voted.shown_name),
            link=way,
            label=_("Put a change to the vote"),
        )
    # A version that began before the one in force would lose to it.
    if current := find_latest_version(draft.code, today_here()):
        draft = replace(draft, in_force_from=max(draft.in_force_from, current.in_force_from))
    check_latest(adopt_on_paper(actor, draft), today_here())
