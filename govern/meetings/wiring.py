"""What this package adds to the application."""

from flask import Flask

from govern.meetings.actions import invitations
from govern.meetings.actions.agenda import follow_missed
from govern.meetings.actions.attendance import follow_appointments, warn_of_quorum
from govern.meetings.actions.item_votes import follow_matter, hide_item_from_tasks, note_withdrawal
from govern.meetings.actions.minutes import forget_mistake
from govern.meetings.queries.minutes import check_minutes
from govern.meetings.queries.presence import PEOPLE_HERE
from govern.meetings.queries.votes import check_unheld
from govern.meetings.routes import bp
from govern.meetings.routes.agenda import PAPERS
from govern.meetings.routes.ballots import tell_sensitive
from govern.meetings.routes.documents import KINDS
from govern.people.accounts.actions.appointments import CHANGED_JOB
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.services.documents.signals import kinds
from govern.services.jobs.signals import daily_jobs, jobs
from govern.services.notifications.signals import enclosures
from govern.tasks.signals import given_by_mistake, missed_goals_changed
from govern.voting.votes.routes.ballots import PagePart
from govern.voting.votes.signals import (
    before_opening,
    closed_to_others,
    followed,
    opening_parts,
    people_here,
    withdrawn,
)


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    jobs.fill(app, {CHANGED_JOB: follow_appointments})
    daily_jobs.fill(
        app, {"meetings.follow_appointments": follow_appointments, "meetings.warn_of_quorum": warn_of_quorum}
    )
    enclosures.fill(
        app, {invitations.INVITED: invitations.invitation, invitations.NOT_AWAITED: invitations.not_awaited}
    )
    holders.fill(app, {"agenda_item": PAPERS})
    kinds.fill(app, KINDS)
    people_here.fill(app, PEOPLE_HERE)
    followed.connect(app, follow_matter)
    withdrawn.connect(app, note_withdrawal)
    before_opening.connect(app, check_unheld)
    opening_parts.fill(app, {"competition": PagePart("meetings/sensitive.html", tell_sensitive)})
    closed_to_others.connect(app, hide_item_from_tasks)
    given_by_mistake.connect(app, forget_mistake)
    missed_goals_changed.connect(app, follow_missed)
    checks.connect(app, check_minutes)
