"""What this package adds to the application."""

from flask import Flask

from govern.holdings import member_holdings
from govern.pending import pending_items
from govern.people.accounts.signals import became_reachable, belongings, merged, renamed
from govern.people.bodies.signals import body_renamed
from govern.people.members.signals import category_renamed
from govern.reviews.signals import objections_changed
from govern.services.jobs.signals import daily_jobs
from govern.tasks.actions.following import follow_circle_name, follow_merged_person, follow_person_name
from govern.tasks.actions.handing_over import list_named_tasks
from govern.tasks.actions.reminders import remind_of_tasks, repeat_tasks
from govern.tasks.handlers import follow_objections, meet_objections, send_missed_tasks, task_of_vacancy
from govern.tasks.holdings import list_holdings
from govern.tasks.pending import list_pending_items
from govern.tasks.queries.words import state_of, who_does_it
from govern.tasks.routes.blueprint import bp
from govern.tasks.routes.rows import may_tick_off_task
from govern.tasks.rules import due_words
from govern.voting.votes.signals import settled


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_filter(due_words)
    app.add_template_filter(state_of)
    app.add_template_filter(who_does_it)
    app.add_template_global(may_tick_off_task)
    daily_jobs.fill(app, {"tasks.repeat": repeat_tasks, "tasks.remind": remind_of_tasks})
    settled.connect(app, task_of_vacancy, meet_objections)
    became_reachable.connect(app, send_missed_tasks)
    merged.connect(app, follow_merged_person)
    renamed.connect(app, follow_person_name)
    body_renamed.connect(app, follow_circle_name)
    category_renamed.connect(app, follow_circle_name)
    objections_changed.connect(app, follow_objections)
    pending_items.connect(app, list_pending_items)
    member_holdings.connect(app, list_holdings)
    belongings.connect(app, list_named_tasks)
