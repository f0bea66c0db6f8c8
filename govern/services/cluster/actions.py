"""Changes of the cluster's profile, and the drawing of gapless numbers."""

from collections.abc import Callable, Iterable
from dataclasses import asdict
from datetime import date
from typing import Any

from sqlalchemy import delete, select, update

from govern.database import start_writing, upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.codes import make_code
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.services.audit.actions import record
from govern.services.audit.handlers import enter_as_found
from govern.services.audit.signals import unconfirmed_restore
from govern.services.cluster import queries, signals
from govern.services.cluster.models import Cluster, Department, Holiday, Logo, NumberSeries, SetupSkip, StageChange
from govern.services.cluster.queries import get_cluster
from govern.services.cluster.rules.holidays import HolidayDraft, parse_holidays
from govern.services.cluster.rules.logo import prepare_logo
from govern.services.cluster.rules.settings import Extra, check_department_end, tidy_spaces
from govern.services.cluster.rules.stages import StageDraft, check_stage
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion


def found_cluster(  # noqa: PLR0913 - one keyword per field of the profile
    actor: Actor,
    *,
    name: str,
    zone: str,
    currency: str,
    country: str = "",
    legal_form: str = "",
    territory: str = "",
    founded_on: date | None = None,
    locale: str = "en",
    help_email: str = "",
) -> None:
    """Write the one profile row; IntegrityError when the cluster exists already."""
    enter_as_found()
    cluster = Cluster(
        id=1,
        name=name,
        country=country,
        zone=zone,
        currency=currency,
        legal_form=legal_form,
        territory=territory,
        founded_on=founded_on,
        locale=locale,
        help_email=help_email,
    )
    db.session.add(cluster)
    db.session.flush()
    queries.remember_country(country)
    record(actor, "cluster.founded", "cluster", 1, after={"name": name, "zone": zone, "currency": currency})
    signals.founded.send(actor)


def change_profile(  # noqa: PLR0913 - one keyword per field of the profile
    actor: Actor,
    cluster: Cluster,
    *,
    name: str,
    legal_form: str,
    territory: str,
    founded_on: date | None,
    zone: str,
    currency: str,
    locale: str,
    help_email: str,
    country: str,
    competition_statement: str = "",
) -> None:
    """Change the cluster's profile. Refuse another currency once a tariff or the books hold amounts in this one."""
    values = {
        "name": tidy_spaces(name),
        "legal_form": tidy_spaces(legal_form),
        "territory": tidy_spaces(territory),
        "founded_on": founded_on,
        "country": country,
        "zone": zone,
        "currency": currency,
        "locale": locale,
        "help_email": help_email.strip(),
        "competition_statement": competition_statement.strip(),
    }
    if currency != cluster.currency and signals.has_amounts.get()():
        raise RuleBrokenError(
            _("The accounts are in %(currency)s. The currency can no longer be changed.", currency=cluster.currency)
        )
    before = {}
    after = {}
    for field, value in values.items():
        if value != getattr(cluster, field):
            before[field] = getattr(cluster, field)
            after[field] = value
            setattr(cluster, field, value)
    db.session.flush()
    queries.remember_country(cluster.country)
    if after:
        record(actor, "cluster.changed", "cluster", cluster.id, before=before, after=after)
    if "name" in after:
        signals.renamed.send(actor)
    if "zone" in after:
        signals.zone_changed.send(actor, before["zone"])


def choose_extras(actor: Actor, extras: Iterable[Extra]) -> None:
    """Switch these extras on and the others off."""
    chosen = set(extras)
    if Extra.BUDGETS in chosen:  # a budget is spent through the books
        chosen.add(Extra.BOOKS)
    cluster = get_cluster()
    before = cluster.extras
    cluster.extras = " ".join(sorted(chosen))
    db.session.flush()
    if cluster.extras != before:
        record(actor, "cluster.changed", "cluster", 1, before={"extras": before}, after={"extras": cluster.extras})


def set_logo(actor: Actor, image: bytes | None) -> None:
    """Show this image on pages, emails and new documents, or none any more. InputError for a file that is no image."""
    png = None if image is None else prepare_logo(image)
    start_writing()
    db.session.execute(delete(Logo))
    digest = ""
    if png is not None:
        digest = sha256_hex(png)
        db.session.add(Logo(id=1, png=png, sha256=digest))
    db.session.flush()
    record(actor, "cluster.logo_set", "cluster", 1, after={"sha256": digest})


def add_holiday(actor: Actor, *, month: int, day: int, year: int | None = None, name: str = "") -> None:
    """Add a public holiday, yearly unless ``year`` is given; InputError when it is listed already."""
    draft = HolidayDraft(month, day, year, tidy_spaces(name))
    if draft.key in queries.holiday_keys():
        raise InputError(_("This date is already in the list."))
    _add_holiday(actor, draft)


def import_holidays(actor: Actor, text: str) -> tuple[int, int]:
    """Add the days of a pasted list; returns (added, listed already). InputError naming each line that is no day."""
    drafts = parse_holidays(text, queries.country_here())
    known = queries.holiday_keys()
    fresh = {draft.key: draft for draft in drafts if draft.key not in known}
    for draft in fresh.values():
        _add_holiday(actor, draft)
    return len(fresh), len(drafts) - len(fresh)


def _add_holiday(actor: Actor, draft: HolidayDraft) -> None:
    values = {"month": draft.month, "day": draft.day, "year": draft.year, "name": draft.name}
    holiday = Holiday(**values)
    db.session.add(holiday)
    db.session.flush()
    record(actor, "holiday.added", "holiday", holiday.id, after=values)


def remove_holiday(actor: Actor, holiday: Holiday) -> None:
    """Take a day off the list; deadlines already set stay as they are."""
    draft = HolidayDraft(holiday.month, holiday.day, holiday.year, holiday.name)
    record(actor, "holiday.removed", "holiday", holiday.id, before=asdict(draft))
    db.session.delete(holiday)
    db.session.flush()


def add_department(actor: Actor, *, name: str, code: str = "", silence_agrees: bool = True) -> Department:
    """Add a public body that reviews decisions; InputError when a given code is taken, even by an ended one."""
    all_payers = queries.list_payers(ended=True)
    if not code and fold(tidy_spaces(name)) in {fold(payer.name) for payer in all_payers if payer.ended_on is None}:
        raise InputError(_("%(name)s has already been added.", name=tidy_spaces(name)))
    taken = {payer.code for payer in all_payers}
    code = (code.strip() or make_code(name, taken, longest=40)).lower()
    if code in taken:
        raise InputError(_("The code %(code)s is already in use. Choose another one.", code=code))
    department = Department(code=code, name=tidy_spaces(name), silence_agrees=silence_agrees)
    db.session.add(department)
    db.session.flush()
    after = {"code": code, "name": department.name, "silence_agrees": silence_agrees}
    record(actor, "department.added", "department", department.id, after=after)
    return department


def add_payer(actor: Actor, *, name: str, public: bool) -> Department:
    """Add somebody who pays shares of budget lines and reviews nothing; InputError where the name is taken."""
    name = tidy_spaces(name)
    all_payers = queries.list_payers(ended=True)
    names_in_use = {fold(payer.name) for payer in all_payers if payer.ended_on is None}
    if fold(name) in names_in_use:
        raise InputError(_("%(name)s is already a funder.", name=name))
    # A payer is stored as a department, which needs a code. That of an ended one stays taken.
    codes = {payer.code for payer in all_payers}
    number = 1
    while f"payer-{number}" in codes:
        number += 1
    payer = Department(code=f"payer-{number}", name=name, reviews=False, public=public)
    db.session.add(payer)
    db.session.flush()
    record(actor, "payer.added", "department", payer.id, after={"code": payer.code, "name": name, "public": public})
    return payer


def delete_department(actor: Actor, department: Department) -> None:
    delete_unused(Deletion(department, department.name))
    record(
        actor,
        "department.deleted",
        "department",
        department.id,
        before={"code": department.code, "name": department.name},
    )


def rename_department(actor: Actor, department: Department, *, name: str) -> None:
    """Give a department another name. Certificates and decisions that are already written keep the old one."""
    old_name = department.name
    department.name = tidy_spaces(name)
    db.session.flush()
    if department.name != old_name:
        after = {"name": department.name}
        record(actor, "department.renamed", "department", department.id, before={"name": old_name}, after=after)


def set_silence(actor: Actor, department: Department, *, agrees: bool) -> None:
    """Choose whether the department's silence agrees to later decisions, or they wait for its answer."""
    if department.silence_agrees == agrees:
        return
    department.silence_agrees = agrees
    db.session.flush()
    record(actor, "department.silence_changed", "department", department.id, after={"silence_agrees": agrees})
    signals.silence_changed.send(actor, department)


def end_department(actor: Actor, department: Department, *, on: date, reason: str) -> None:
    """Put no new decision before the department from ``on``; RuleBrokenError while it has a liaison."""
    db.session.refresh(department, with_for_update=True)
    appointments = [
        appointment.user.name
        for appointment in signals.liaison_appointments.get()(on)
        if appointment.department_id == department.id
    ]
    check_department_end(department.ended_on, appointments, reason)
    department.ended_on = on
    db.session.flush()
    record(actor, "department.ended", "department", department.id, after={"on": on, "reason": reason.strip()})


def record_stage(actor: Actor, draft: StageDraft) -> StageChange:
    """Record that the cluster is in another stage from a day on; InputError names everything that the draft lacks."""
    cluster = queries.get_cluster()
    db.session.refresh(cluster, with_for_update=True)  # so that two stages cannot both follow the same one
    today = clock.today(cluster.zone)
    stages = queries.list_stages()
    if stages:
        latest = stages[0]
        check_stage(draft, latest.stage, latest.valid_from, today)
        before = {"stage": latest.stage}
    else:
        check_stage(draft, None, None, today)
        before = None
    values: dict[str, Any] = {
        "stage": draft.stage,
        "valid_from": draft.valid_from,
        "document": tidy_spaces(draft.document),
        "reason": draft.reason.strip(),
        "obstacle": draft.obstacle.strip(),
        "owner": tidy_spaces(draft.owner),
        "decide_by": draft.decide_by,
    }
    change = StageChange(**values, recorded_at=clock.now())
    db.session.add(change)
    db.session.flush()
    record(actor, "cluster.stage_set", "cluster", 1, before=before, after=values)
    return change


def confirm_statutes(actor: Actor) -> None:
    """Note that somebody has compared the voting rules with the statutes."""
    cluster = queries.get_cluster()
    cluster.statutes_confirmed_on = queries.today_here()
    record(actor, "statutes.confirmed", "cluster", cluster.id, after={"on": cluster.statutes_confirmed_on})


def skip_step(actor: Actor, step: str) -> None:
    """Say that a step of the set-up list is not needed here; nothing happens the second time."""
    if db.session.get(SetupSkip, step) is None:
        db.session.add(SetupSkip(step=step, at=clock.now()))
        db.session.flush()
        record(actor, "setup.skipped", "cluster", 1, after={"step": step})


def note_setup(step: str) -> None:
    """Remember an answer or a finished step of the set-up list. Only Home reads it, so it is not logged."""
    db.session.execute(upsert_into(SetupSkip).values(step=step, at=clock.now()).on_conflict_do_nothing())


def draw_number(series: str, year: int) -> int:
    """Return the next number of ``series`` in ``year``, starting at 1.

    There are no gaps: the counter's row stays locked until the caller's transaction ends, so a rollback gives the
    number back and nobody else can draw in between.
    """
    db.session.execute(upsert_into(NumberSeries).values(name=series, year=year, last=0).on_conflict_do_nothing())
    here = (NumberSeries.name == series, NumberSeries.year == year)
    db.session.execute(update(NumberSeries).where(*here).values(last=NumberSeries.last + 1))
    is_unconfirmed = unconfirmed_restore.get()().is_not(None)
    number, must_wait = db.session.execute(select(NumberSeries.last, is_unconfirmed).where(*here)).one()
    if must_wait:
        # The original may have given this number after the backup was made.
        raise RuleBrokenError(
            _(
                "This restored copy of Govern will not issue new document numbers until the administrator has "
                "confirmed the restore."
            )
        )
    return number


def continue_numbering(actor: Actor, series: str, year: int, last: int, *, find_highest: Callable[[], int]) -> None:
    """Let the next number of ``series`` in ``year`` follow ``last``, which was given outside Govern.

    ``find_highest`` returns the highest number in use. It is asked once the counter is locked, so that nobody draws
    one in between. A slip of the hand can be corrected as long as no higher number is in use.
    """
    db.session.execute(upsert_into(NumberSeries).values(name=series, year=year, last=0).on_conflict_do_nothing())
    here = (NumberSeries.name == series, NumberSeries.year == year)
    was = db.session.scalars(select(NumberSeries.last).where(*here).with_for_update()).one()
    if last == was:
        return
    highest = find_highest()
    if last < highest:
        raise RuleBrokenError(
            _(
                "Number %(number)s has already been issued, so the last number cannot be lower. "
                "Enter that number or a higher one.",
                number=highest,
            )
        )
    db.session.execute(update(NumberSeries).where(*here).values(last=last))
    after = {"series": series, "year": year, "was": was, "last": last}
    record(actor, "numbering.continued", "cluster", get_cluster().id, after=after)
