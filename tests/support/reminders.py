"""Remind late members, since a debt costs nobody the vote without that."""

from datetime import timedelta
from unittest.mock import patch

from sqlalchemy import delete, func, select

from govern.extensions import db
from govern.finance.dues.rules.standing import DAYS_TO_ANSWER
from govern.finance.dunning.actions.sending import ask_sending, note_posted, send_in_worker
from govern.finance.dunning.models import DunningNotice
from govern.finance.dunning.queries import list_untold_cases
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail, NoticeMail
from tests.support.dues import STAFF, on_day


def remind_debtors(on=None):
    """Post a notice of arrears to every voter that is late on a day; by default just in time to count today.

    It takes no level and charges no fee. It waits for no bank statement, and leaves no email in the queue.
    """
    day = on or today_here() - timedelta(days=DAYS_TO_ANSWER)
    with on_day(day), patch("govern.finance.dunning.queries.why_bank_is_behind", return_value=""):
        if not any(case.lacks_notice for case in list_untold_cases(day)):
            return
        last_mail_id = db.session.scalar(select(func.max(Mail.id))) or 0
        run = ask_sending(STAFF, to_untold=True)
        send_in_worker({"run": run.id, "to_untold": True})
        for notice in db.session.scalars(select(DunningNotice).filter_by(run_id=run.id)).all():
            note_posted(STAFF, notice, on=day)
        emails = select(Mail.key).where(Mail.id > last_mail_id)
        db.session.execute(delete(NoticeMail).where(NoticeMail.mail_key.in_(emails)))
        db.session.execute(delete(Mail).where(Mail.id > last_mail_id))
