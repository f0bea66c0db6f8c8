"""What this package adds to the application."""

from flask import Flask

from govern.holdings import member_holdings
from govern.meetings.actions.agreed import correct_line, forget_mistake
from govern.meetings.actions.calendar import INVITED, NOT_AWAITED, invitation, not_awaited
from govern.meetings.actions.calling import keep_hours
from govern.meetings.actions.conflicts import lift_with_recusal
from govern.meetings.actions.decided import ask_again, follow_roles
from govern.meetings.actions.elected import MINUTED_ELECTION, follow_merge
from govern.meetings.actions.handovers import follow_handover
from govern.meetings.actions.invited import ask_whether_coming, follow_appointments, follow_name, follow_register
from govern.meetings.actions.item_votes import follow_matter, hide_item_from_tasks, note_withdrawal
from govern.meetings.actions.member_rows import give_lines_to_account
from govern.meetings.actions.missed_goals import update_missed_goals_item
from govern.meetings.actions.past_lists import follow_corrected_term
from govern.meetings.actions.replies import warn_of_quorum
from govern.meetings.holdings import list_holdings
from govern.meetings.pending import MINUTED_ELECTIONS, NOTICES_HELD_UP, OBJECTIONS_TO_RULE_ON, list_pending_items
from govern.meetings.queries.conflicts import ITEM_CONFLICTS
from govern.meetings.queries.draft_notes import list_draft_notes
from govern.meetings.queries.dues_decisions import list_decisions_on_dues
from govern.meetings.queries.hidden_items import guarded_tasks
from govern.meetings.queries.presence import PEOPLE_HERE
from govern.meetings.queries.reach import premise_of_meeting
from govern.meetings.queries.schedule import SCHEDULE
from govern.meetings.queries.seal import check_minutes
from govern.meetings.queries.votes import check_item_allows_vote, check_words_not_called, list_waiting_votes
from govern.meetings.routes.agreed import find_minuted_line
from govern.meetings.routes.ballots import describe_sensitive_words
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.document import ORIGINALS
from govern.meetings.routes.documents import KINDS
from govern.meetings.routes.enclosure import enclose_minutes, goes_as_pdf
from govern.meetings.routes.item_papers import PAPERS
from govern.meetings.routes.old_minutes import OLD_PAPERS
from govern.meetings.rules.document import ENCLOSED_MINUTES, MINUTES_FILE
from govern.meetings.rules.old_minutes import OLD_MINUTES
from govern.meetings.second_person import UNCONFIRMABLE_MINUTES, describe_missing_approver, find_missing_confirmer
from govern.pending import pending_items, rare_items
from govern.people.accounts.signals import (
    accepted_early,
    address_corrected,
    became_reachable,
    merged,
    past_corrected,
    register_changed,
    renamed,
    roles_changed,
)
from govern.people.members.signals import roll_changed
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.services.cluster.signals import zone_changed
from govern.services.documents.signals import kinds
from govern.services.jobs.signals import daily_jobs, jobs
from govern.services.notifications.signals import enclosures, premises
from govern.tasks.signals import given_by_mistake, guarded_sources, minuted_line, minuted_wrongly, missed_goals_changed
from govern.voting.bylaws.rules.purposes import find_named_purpose
from govern.voting.votes.routes.page_parts import PagePart
from govern.voting.votes.signals import (
    before_accepting_amendment,
    before_opening,
    closed_to_others,
    followed,
    item_conflicts,
    matter_kinds,
    meeting_schedule,
    opening_parts,
    people_here,
    recusal_lifted,
    withdrawn,
)


def register(app: Flask) -> None:
    """Add the pages of meetings to the application, and connect their jobs, mails and reactions to other packages."""
    app.register_blueprint(bp)
    # An earlier release may have left this job in the queue.
    jobs.fill(app, {"accounts.appointments_changed": follow_appointments})
    daily_jobs.fill(
        app,
        {
            "meetings.follow_appointments": follow_appointments,
            "meetings.warn_of_quorum": warn_of_quorum,
            "meetings.ask_again": ask_again,
        },
    )
    enclosures.fill(app, {INVITED: invitation, NOT_AWAITED: not_awaited, ENCLOSED_MINUTES: enclose_minutes})
    holders.fill(app, {"agenda_item": PAPERS, OLD_MINUTES: OLD_PAPERS, MINUTES_FILE: ORIGINALS})
    kinds.fill(app, KINDS)
    people_here.fill(app, PEOPLE_HERE)
    item_conflicts.fill(app, ITEM_CONFLICTS)
    recusal_lifted.connect(app, lift_with_recusal)
    meeting_schedule.fill(app, SCHEDULE)
    became_reachable.connect(app, follow_register)
    address_corrected.connect(app, follow_register)
    zone_changed.connect(app, keep_hours)
    accepted_early.connect(app, ask_whether_coming)
    renamed.connect(app, follow_name)
    merged.connect(app, follow_merge)
    register_changed.connect(app, follow_register)
    roll_changed.connect(app, follow_register)
    roles_changed.connect(app, follow_handover)
    roles_changed.connect(app, give_lines_to_account)
    roles_changed.connect(app, follow_roles)
    past_corrected.connect(app, follow_corrected_term)
    followed.connect(app, follow_matter)
    withdrawn.connect(app, note_withdrawal)
    matter_kinds.fill(app, {"minuted_election": MINUTED_ELECTION})
    before_accepting_amendment.connect(app, check_words_not_called)
    before_opening.connect(app, check_item_allows_vote)
    opening_parts.fill(app, {"competition": PagePart("meetings/sensitive.html", describe_sensitive_words)})
    closed_to_others.connect(app, hide_item_from_tasks)
    given_by_mistake.connect(app, forget_mistake)
    guarded_sources.fill(app, guarded_tasks)
    minuted_line.fill(app, find_minuted_line)
    minuted_wrongly.connect(app, correct_line)
    missed_goals_changed.connect(app, update_missed_goals_item)
    app.add_template_global(list_draft_notes)
    app.add_template_global(list_waiting_votes)
    app.add_template_global(list_decisions_on_dues)
    app.add_template_global(find_named_purpose)
    app.add_template_global(goes_as_pdf)
    app.add_template_global(find_missing_confirmer)
    app.add_template_global(describe_missing_approver)
    checks.connect(app, check_minutes)
    pending_items.connect(app, list_pending_items)
    rare_items.fill(
        app,
        {
            "item_objections": OBJECTIONS_TO_RULE_ON,
            "notice_held_up": NOTICES_HELD_UP,
            "minuted_elections": MINUTED_ELECTIONS,
            "unconfirmable_minutes": UNCONFIRMABLE_MINUTES,
        },
    )
    premises.fill(app, {"meeting": premise_of_meeting})
    member_holdings.connect(app, list_holdings)
