"""The rules for which the page "Your statutes" speaks, and whether anybody has seen them."""

from dataclasses import dataclass
from datetime import date

from govern.counting.rule import parse_rule
from govern.kernel.errors import StepMissingError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import bylaw_of, choose_for, list_in_force, noun_of, terms_of
from govern.voting.bylaws.rules.patterns import NAMED, ORDINARY
from govern.voting.bylaws.rules.roll import BY_HEADS
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.statutes import Statutes, for_purpose

ADMISSION = "admission"
"""The code of the rule by which members are admitted, whichever body has it. Without one, the board admits."""
USUAL_NOTICE_DAYS = 7
BODY_NAMES = {BodyKind.ASSEMBLY: _("General assembly"), BodyKind.BOARD: _("Board")}


@dataclass(frozen=True, slots=True)
class StatuteRules:
    """The bodies and rules in force. Any may be missing: a new cluster has no board, an old one may have no rule."""

    assembly: Body | None
    ordinary: RuleProfile | None
    amending: RuleProfile | None
    elections: list[RuleProfile]
    admission: RuleProfile | None
    board: Body | None
    board_ordinary: RuleProfile | None
    others: list[RuleProfile]
    """Those of which the page asks nothing."""

    @property
    def asked(self) -> list[RuleProfile]:
        rules = [self.ordinary, self.amending, *self.elections, self.admission, self.board_ordinary]
        return [rule for rule in rules if rule is not None]


def find_statute_bodies() -> tuple[Body | None, Body | None]:
    """Return the assembly and the board: the first of each kind."""
    bodies = list_bodies()
    assembly = next((body for body in bodies if body.kind is BodyKind.ASSEMBLY), None)
    board = next((body for body in bodies if body.kind is BodyKind.BOARD), None)
    return assembly, board


def get_statute_rules(day: date) -> StatuteRules:
    assembly, board = find_statute_bodies()
    in_force = list_in_force(day)
    of_assembly = [rule for rule in in_force if rule.body is assembly]
    rules = StatuteRules(
        assembly=assembly,
        ordinary=choose_for("ordinary", of_assembly),
        amending=choose_for("statutes", of_assembly),
        elections=[rule for rule in of_assembly if terms_of(rule).is_for_elections],
        admission=next((rule for rule in of_assembly if rule.code == ADMISSION), None),
        board=board,
        board_ordinary=choose_for("ordinary", [rule for rule in in_force if rule.body is board]),
        others=[],
    )
    rules.others.extend(rule for rule in in_force if rule not in rules.asked)
    return rules


def read_statutes(rules: StatuteRules) -> Statutes:
    """Return what these rules say. For one that is missing, it is what a new body begins with."""
    assembly = _bylaw_or_default(rules.ordinary, rules.assembly, BodyKind.ASSEMBLY)
    election_terms = [terms_of(rule) for rule in rules.elections] or [assembly.terms]
    return Statutes(
        assembly=assembly,
        amending=bylaw_of(rules.amending) if rules.amending else for_purpose(assembly, "statutes"),
        notice_days=rules.assembly.notice_days if rules.assembly else USUAL_NOTICE_DAYS,
        secret_elections=all(terms.secrecy == "secret" for terms in election_terms),
        assembly_admits=rules.admission is not None,
        board=_bylaw_or_default(rules.board_ordinary, rules.board, BodyKind.BOARD),
        board_notice_days=rules.board.notice_days if rules.board else USUAL_NOTICE_DAYS,
    )


def _bylaw_or_default(rule: RuleProfile | None, body: Body | None, kind: BodyKind) -> Bylaw:
    if rule is not None:
        return bylaw_of(rule)
    name = body.name if body else BODY_NAMES[kind]
    return Bylaw(parse_rule(dict(ORDINARY)), NAMED, BY_HEADS, name, noun_of(kind))


def are_statutes_confirmed() -> bool:
    return get_cluster().statutes_confirmed_on is not None


def is_unseen_default(rule: RuleProfile | None) -> bool:
    """Return whether Govern gave this rule, and nobody has compared it with the statutes yet."""
    return (rule is None or rule.is_default) and not are_statutes_confirmed()


def statutes_missing_error() -> StepMissingError:
    message = _("The secretariat must first enter or confirm what your statutes say about voting.")
    return StepMissingError(message, link=link_to("bylaws.statutes"), label=_("Your statutes"))
