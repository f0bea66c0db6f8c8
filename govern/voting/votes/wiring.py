"""What this package adds to the application."""

from flask import Flask

from govern.database.titles import describe_title_correction
from govern.finance.dues.actions.votes import release_suspensions
from govern.finance.dues.signals import vote_ahead
from govern.holdings import member_holdings
from govern.pending import pending_items, rare_items
from govern.people.accounts.signals import (
    address_corrected,
    readable_votes,
    register_changed,
    vote_links,
    waiting_ballots,
)
from govern.people.bodies.signals import body_renamed
from govern.people.members.signals import roll_changed
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs, jobs
from govern.services.notifications.signals import premises, rewriters
from govern.voting.bylaws.signals import drafter
from govern.voting.votes.actions.casting import CAST_BY_LINK, CAST_FOR
from govern.voting.votes.actions.closing import TELL_WITHDRAWAL, tell_withdrawal_late
from govern.voting.votes.actions.links import VOTE_LINKS, mail_receipt
from govern.voting.votes.actions.mails import tell_delegate
from govern.voting.votes.actions.preparing import follow_voters
from govern.voting.votes.actions.proposals import draft_with_motion
from govern.voting.votes.actions.quorum_warning import rewrite_warning
from govern.voting.votes.actions.recounts import compare_counts
from govern.voting.votes.actions.reminders import ballots_waiting, begin_call
from govern.voting.votes.actions.renaming import follow_body_name
from govern.voting.votes.handlers.earlier_advice import ADVICE_TO_CHECK
from govern.voting.votes.handlers.fee_scales import FEE_SCALE
from govern.voting.votes.handlers.rule_changes import RULE_CHANGE
from govern.voting.votes.holdings import list_holdings
from govern.voting.votes.pending import VOTES_AT_RISK, list_pending_items
from govern.voting.votes.queries import checks as checks_queries
from govern.voting.votes.queries.checks import check_present
from govern.voting.votes.queries.lists import closed_votes, is_vote_ahead
from govern.voting.votes.queries.premises import premise_of_being_open, premise_of_elector, premise_of_vote
from govern.voting.votes.queries.text_checks import TEXT_CHECKS
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.wording import add_filters
from govern.voting.votes.signals import announced, matter_kinds, opened


def register(app: Flask) -> None:
    """Add the pages of votes to the application, and connect their jobs, checks and services for other packages."""
    app.register_blueprint(bp)
    body_renamed.connect(app, follow_body_name)
    add_filters(app)
    jobs.fill(app, {CAST_FOR: tell_delegate, CAST_BY_LINK: mail_receipt, TELL_WITHDRAWAL: tell_withdrawal_late})
    opened.connect(app, begin_call, release_suspensions)
    announced.connect(app, release_suspensions)
    for signal in (register_changed, roll_changed):
        signal.connect(app, follow_voters)
    address_corrected.connect(app, follow_voters)
    vote_ahead.fill(app, is_vote_ahead)
    premises.fill(app, {"vote": premise_of_vote, "vote-state": premise_of_being_open, "elector": premise_of_elector})
    rewriters.fill(app, {"turnout-low": rewrite_warning})
    rare_items.fill(app, VOTES_AT_RISK)
    daily_jobs.fill(app, {"votes.compare_counts": compare_counts, "votes.follow_voters": follow_voters})
    readable_votes.fill(app, closed_votes)
    matter_kinds.fill(app, {"rule": RULE_CHANGE, "tariff": FEE_SCALE})
    drafter.fill(app, draft_with_motion)
    checks.connect(app, *checks_queries.CHECKS, *TEXT_CHECKS, check_present)
    vote_links.fill(app, VOTE_LINKS)
    waiting_ballots.fill(app, ballots_waiting)
    app.add_template_global(describe_title_correction)
    pending_items.connect(app, list_pending_items)
    rare_items.fill(app, {"advice": ADVICE_TO_CHECK})
    member_holdings.connect(app, list_holdings)
