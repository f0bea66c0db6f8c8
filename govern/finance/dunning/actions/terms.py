"""Set the terms and texts of reminders, and the exceptions for one member."""

from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.queries.small_amount import find_small_amount
from govern.finance.dunning.models import DunningHold, DunningOverride, DunningTerms, DunningText
from govern.finance.dunning.rules.schedule import Terms, check_terms, levels_text
from govern.finance.dunning.rules.texts import check_language, check_text, find_language
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here

LONGEST = 200


def set_terms(actor: Actor, terms: Terms) -> None:
    """Set new terms of reminders from now on. Earlier ones stay on record."""
    check_terms(terms)
    small_minor = find_small_amount(today_here())
    if small_minor is not None and terms.tolerance_minor not in (0, small_minor):
        raise RuleBrokenError(
            _(
                "The write-off limit now determines which amounts are too small for a reminder. "
                "Change that limit instead."
            )
        )
    levels = levels_text(terms.levels)
    values = {"tolerance_minor": terms.tolerance_minor, "bank_days": terms.bank_days, "gap_days": terms.gap_days}
    row = DunningTerms(levels=levels, **values, user_id=actor.user_id or 0, recorded_at=clock.now())
    db.session.add(row)
    db.session.flush()
    record(actor, "dunning.terms_set", "dunning_terms", row.id, after=values | {"levels": levels})


def set_text(actor: Actor, *, level: int, language: str, subject: str, body: str) -> None:
    """Set the cluster's own text of a level in a language, replacing the one before."""
    check_text(subject, body)
    language = check_language(language)
    texts = db.session.scalars(select(DunningText).where(DunningText.level == level))
    text = next((one for one in texts if find_language(one.language) == language), None) or DunningText(level=level)
    text.language = language
    text.subject = subject.strip()
    text.body = body.replace("\r\n", "\n").strip() + "\n"
    db.session.add(text)
    db.session.flush()
    after = {"level": level, "language": language, "subject": text.subject, "body": text.body}
    record(actor, "dunning.text_set", "dunning_text", text.id, after=after)


def set_override(actor: Actor, member: Member, *, extra_days: int, language: str, no_fee: bool) -> None:
    if extra_days < 0:
        raise InputError(_("The number of extra days cannot be negative."))
    language = check_language(language) if language else ""
    row = db.session.get(DunningOverride, member.id) or DunningOverride(member_id=member.id)
    row.extra_days = extra_days
    row.language = language
    row.no_fee = no_fee
    db.session.add(row)
    db.session.flush()
    after = {"extra_days": extra_days, "language": language, "no_fee": no_fee}
    record(actor, "dunning.override_set", "member", member.id, after=after)


def pause_reminders(actor: Actor, member: Member, *, until_on: date, reason: str, today: date) -> DunningHold:
    """Send ``member`` no reminder up to ``until_on``. Its vote is not touched: that needs a relief by two people."""
    if not reason.strip():
        raise InputError(_("Enter a reason for pausing reminders."))
    if until_on < today:
        raise InputError(_("Choose a date after today."))
    values = {"member_id": member.id, "until_on": until_on, "reason": reason.strip()[:LONGEST]}
    row = DunningHold(**values, set_at=clock.now(), set_by_id=actor.user_id or 0, set_by=actor.name)
    db.session.add(row)
    db.session.flush()
    record(actor, "dunning.held", "member", member.id, after=values)
    return row


def end_pause(actor: Actor, pause: DunningHold) -> None:
    if pause.lifted_at is not None:
        raise RuleBrokenError(_("This pause has already ended."))
    pause.lifted_at = clock.now()
    db.session.flush()
    record(actor, "dunning.lifted", "member", pause.member_id, after={"hold": pause.id})
