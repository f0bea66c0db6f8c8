"""What this package adds to the application."""

from flask import Flask

from govern.reviews.signals import objected
from govern.services.jobs.signals import daily_jobs
from govern.tasks.actions import remind_of_tasks
from govern.tasks.handlers import meet_objections, task_of_objection, task_of_vacancy
from govern.tasks.routes import bp
from govern.voting.votes.signals import declared


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    daily_jobs.fill(app, {"tasks.remind": remind_of_tasks})
    declared.connect(app, task_of_vacancy, meet_objections)
    objected.connect(app, task_of_objection)
