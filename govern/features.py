"""What an installation can do without: each feature hands in its part, and nobody else imports it."""

from collections.abc import Callable
from dataclasses import dataclass

from flask import Blueprint, url_for
from flask_babel import gettext as _

from govern.banking.queries.collecting import collect_by
from govern.budgets.actions import enter_lines, follow_entry
from govern.budgets.queries import held, spending
from govern.budgets.queries.limits import check_opening, check_subjects
from govern.budgets.queries.lines import list_planned
from govern.budgets.queries.spending_checks import check_spending
from govern.budgets.routes import bp as budgets
from govern.budgets.routes.shares import tell_kept, tell_public
from govern.budgets.routes.statements import PROOFS
from govern.budgets.rules import may_read as may_read_budget
from govern.desk.queries import accounts, leaving
from govern.desk.queries.needs import Source
from govern.desk.routes.dossiers import BEFORE, Before
from govern.direct_debits.handlers import COLLECTOR
from govern.direct_debits.queries import find_orders
from govern.direct_debits.routes import bp as direct_debits
from govern.direct_debits.routes import link as debits_link
from govern.discussion import queries as discussion_queries
from govern.discussion.actions.amendments import left_in_text, settle_by_vote
from govern.discussion.actions.carrying import follow_text, reopen_amendment
from govern.discussion.actions.departments import tell_departments
from govern.discussion.queries import check_comments, check_discussed, export_discussion
from govern.discussion.routes import bp as discussion
from govern.discussion.routes.elsewhere import tell_discussion, tell_unanswered
from govern.discussion.routes.papers import PAPERS as PAPERS_OF_COMMENTS
from govern.dues.routes.ledger import MORE as MORE_OF_DUES
from govern.insights.actions import count_figures
from govern.insights.queries import STANDARDS
from govern.insights.queries import pending_items as engagement_needs
from govern.insights.routes import bp as insights
from govern.insights.routes.elsewhere import PROOFS as PROOFS_OF_INDICATORS
from govern.insights.routes.elsewhere import warn_of_promotion
from govern.insights.rules import may_open as may_read_insights
from govern.invoices.queries.papers import name_orders
from govern.jobs.actions import handler
from govern.kernel.findings import Check
from govern.ledger.queries.uses import USES, Uses
from govern.meetings.queries import register as room
from govern.papers import queries as hung
from govern.proxies import queries as proxy_queries
from govern.proxies.routes import CARRIED
from govern.proxies.routes import bp as proxies
from govern.reviews.routes import LIMITS as REVIEW_LIMITS
from govern.room_votes import queries as room_votes
from govern.standards.actions.editions import enter_adopted
from govern.standards.actions.following import follow_commitments
from govern.standards.queries import CHANGED, check_editions, in_force, inspect
from govern.standards.queries import pending_items as standard_needs
from govern.standards.routes import bp as standards
from govern.standards.routes.evidence import PAPERS as PAPERS_OF_EVIDENCE
from govern.standards.rules import may_read as may_read_standards
from govern.tasks.routes import SOURCE_LINKS
from govern.votes.handlers import (
    before_notice,
    before_opening,
    before_settling,
    on_announced,
    on_annulled,
    on_declared,
    on_reworded,
    on_withdrawn,
)
from govern.votes.queries.evidence import Exported
from govern.votes.queries.records import VoteDetail
from govern.votes.routes import beside
from govern.votes.routes.parts import LINKS as VOTE_LINKS
from govern.votes.routes.parts import OPENING, TOUCHED, Part
from govern.web.shell import NavEntry


@dataclass(frozen=True, slots=True)
class Feature:
    """An area that all others do without: what it adds to the application.

    ``under``: the area whose entry of the navigation its pages belong to; ``join`` hands in what it answers when others
    ask; ``needs``: what waits for people; ``exports``: its part of an exported decision; ``checks``: what
    ``govern check`` verifies of it; ``entry``: its own one of the navigation, where it has one.
    """

    pages: Blueprint
    join: Callable[[], None]
    under: str = ""
    needs: Source | None = None
    exports: Callable[[VoteDetail], Exported] | None = None
    checks: tuple[Check, ...] = ()
    entry: NavEntry | None = None


def _join_proxies() -> None:
    beside.OTHERS[:] = [CARRIED]
    leaving.MORE["proxies"] = proxy_queries.held_by
    room.carried[:] = [proxy_queries.carried_into]
    room_votes.carrying[:] = [proxy_queries.carried_in]


def _join_discussion() -> None:
    before_opening("discussion", check_discussed)
    on_reworded("discussion", follow_text)
    on_withdrawn("discussion", reopen_amendment)
    on_announced("discussion", tell_departments)
    on_declared("discussion", settle_by_vote)
    on_annulled("discussion", left_in_text)
    VOTE_LINKS["discussion"] = Part("discussion/link.html")
    OPENING["discussion"] = Part("discussion/unanswered.html", tell_unanswered)
    hung.HOLDERS["comment"] = PAPERS_OF_COMMENTS
    BEFORE["discussion"] = Before("discussion/summary.html", "discussion/paper.html", tell_discussion)


def _join_direct_debits() -> None:
    name_orders(find_orders)
    collect_by(COLLECTOR)
    MORE_OF_DUES[:] = [debits_link]


def _join_standards() -> None:
    hung.HOLDERS["evidence"] = PAPERS_OF_EVIDENCE
    before_notice("standards", inspect)
    on_declared("standards", enter_adopted)
    SOURCE_LINKS[CHANGED] = lambda _key: url_for("standards.laws")
    handler("standards.follow_commitments", daily=True)(follow_commitments)


def _join_budgets() -> None:
    before_settling("budgets", check_subjects)
    before_opening("budgets", check_opening)
    on_declared("budgets", enter_lines)
    TOUCHED["budgets"] = tell_public
    REVIEW_LIMITS["budgets"] = tell_kept
    accounts.budgets[:] = [list_planned]
    hung.HOLDERS["proof"] = PROOFS
    USES[:] = [Uses(spending.offer_lines, follow_entry, spending.list_links)]


def _join_insights() -> None:
    handler("insights.count_figures", daily=True)(count_figures)
    STANDARDS[:] = [lambda day: [held.standard.title for held in in_force(day)]]
    TOUCHED["insights"] = warn_of_promotion
    hung.HOLDERS["indicator"] = PROOFS_OF_INDICATORS


FEATURES = (
    Feature(
        discussion,
        under="votes",
        join=_join_discussion,
        needs=discussion_queries.pending_items,
        exports=export_discussion,
        checks=(check_comments,),
    ),
    Feature(
        proxies,
        under="votes",
        join=_join_proxies,
        needs=proxy_queries.pending_items,
        exports=proxy_queries.export_proxies,
    ),
    Feature(direct_debits, under="dues", join=_join_direct_debits),
    Feature(
        standards,
        join=_join_standards,
        needs=standard_needs,
        checks=(check_editions,),
        entry=NavEntry(
            label=lambda: _("Standards"),
            icon="badge-check",
            endpoint="standards.index",
            rule=may_read_standards,
            count_key="standards",
        ),
    ),
    Feature(
        budgets,
        join=_join_budgets,
        needs=held.pending_items,
        checks=(check_spending,),
        entry=NavEntry(
            label=lambda: _("Budget"), icon="coins", endpoint="budgets.index", rule=may_read_budget, count_key="budgets"
        ),
    ),
    Feature(
        insights,
        join=_join_insights,
        needs=engagement_needs,
        entry=NavEntry(
            label=lambda: _("How we stand"),
            icon="chart-column",
            endpoint="insights.index",
            rule=may_read_insights,
            count_key="insights",
        ),
    ),
)
