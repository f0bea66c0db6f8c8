"""Changes of the cluster's profile, and the drawing of gapless numbers."""

from collections.abc import Iterable
from dataclasses import asdict
from datetime import date
from itertools import count
from typing import Any

from sqlalchemy import delete, select, update

from govern.database import start_writing, upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.services.audit.actions import record
from govern.services.audit.handlers import enter_as_found
from govern.services.cluster import queries, rules, signals
from govern.services.cluster.models import Cluster, Department, Holiday, Logo, NumberSeries, SetupSkip, StageChange
from govern.services.cluster.queries import get_cluster


def found_cluster(  # noqa: PLR0913 - one keyword per field of the profile
    actor: Actor,
    *,
    name: str,
    zone: str,
    currency: str,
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
    record(actor, "cluster.founded", "cluster", 1, after={"name": name, "zone": zone, "currency": currency})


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
    competition_statement: str = "",
) -> None:
    """RuleBrokenError for another currency once a tariff or the books hold amounts in the present one."""
    after = {
        "name": rules.clean(name),
        "legal_form": rules.clean(legal_form),
        "territory": rules.clean(territory),
        "founded_on": founded_on,
        "zone": zone,
        "currency": currency,
        "locale": locale,
        "help_email": help_email.strip(),
        "competition_statement": competition_statement.strip(),
    }
    if currency != cluster.currency and signals.has_amounts.get()():
        raise RuleBrokenError(
            _("The books are in %(currency)s. The currency can no longer change.", currency=cluster.currency)
        )
    before = {field: getattr(cluster, field) for field in after}
    changed = [field for field in after if after[field] != before[field]]
    for field in changed:
        setattr(cluster, field, after[field])
    db.session.flush()
    if changed:
        told = ({field: values[field] for field in changed} for values in (before, after))
        record(actor, "cluster.changed", "cluster", cluster.id, before=next(told), after=next(told))


def choose_extras(actor: Actor, extras: Iterable[rules.Extra]) -> None:
    """Switch these extras on and the others off. A budget is spent through the books, so it brings them along."""
    chosen, cluster = set(extras), get_cluster()
    if rules.Extra.BUDGETS in chosen:
        chosen.add(rules.Extra.BOOKS)
    before, cluster.extras = cluster.extras, " ".join(sorted(chosen))
    db.session.flush()
    if cluster.extras != before:
        record(actor, "cluster.changed", "cluster", 1, before={"extras": before}, after={"extras": cluster.extras})


def set_logo(actor: Actor, png: bytes | None) -> None:
    """Show this picture on mails and papers; None: no picture any more. InputError for a file that is no small PNG."""
    if png is not None:
        rules.check_logo(png)
    start_writing()
    db.session.execute(delete(Logo))
    if png is not None:
        db.session.add(Logo(id=1, png=png))
    db.session.flush()
    record(actor, "cluster.logo_set", "cluster", 1, after={"sha256": sha256_hex(png) if png else ""})


def add_holiday(actor: Actor, *, month: int, day: int, year: int | None = None, name: str = "") -> None:
    """A public holiday of the territory, yearly unless ``year`` is given; InputError when it is listed already."""
    draft = rules.HolidayDraft(month, day, year, rules.clean(name))
    if draft.key in queries.holiday_keys():
        raise InputError(_("This day is in the list already."))
    _add_holiday(actor, draft)


def import_holidays(actor: Actor, text: str) -> tuple[int, int]:
    """Add the days of a pasted list; returns (added, listed already). InputError naming each line that is no day."""
    drafts = rules.parse_holidays(text)
    known = queries.holiday_keys()
    fresh = {draft.key: draft for draft in drafts if draft.key not in known}
    for draft in fresh.values():
        _add_holiday(actor, draft)
    return len(fresh), len(drafts) - len(fresh)


def _add_holiday(actor: Actor, draft: rules.HolidayDraft) -> None:
    holiday = Holiday(**asdict(draft))
    db.session.add(holiday)
    db.session.flush()
    record(actor, "holiday.added", "holiday", holiday.id, after=asdict(draft))


def remove_holiday(actor: Actor, holiday: Holiday) -> None:
    """Take a day off the list; deadlines already set stay as they are."""
    draft = rules.HolidayDraft(holiday.month, holiday.day, holiday.year, holiday.name)
    record(actor, "holiday.removed", "holiday", holiday.id, before=asdict(draft))
    db.session.delete(holiday)
    db.session.flush()


def add_department(actor: Actor, *, code: str, name: str) -> Department:
    """A public body that reviews decisions; InputError when the code is taken (by an ended one too)."""
    code = code.strip().lower()
    if code in {department.code for department in queries.list_payers(ended=True)}:
        raise InputError(_("The code %(code)s is taken. Choose another one.", code=code))
    department = Department(code=code, name=rules.clean(name))
    db.session.add(department)
    db.session.flush()
    record(actor, "department.added", "department", department.id, after={"code": code, "name": department.name})
    return department


def add_payer(actor: Actor, *, name: str, public: bool) -> Department:
    """Add somebody who pays shares of budget lines and reviews nothing; InputError where the name is taken."""
    name, known = rules.clean(name), queries.list_payers(ended=True)
    if fold(name) in {fold(each.name) for each in known if each.ended_on is None}:
        raise InputError(_("%(name)s is a payer already.", name=name))
    codes = {each.code for each in known}
    code = next(code for number in count(1) if (code := f"payer-{number}") not in codes)
    payer = Department(code=code, name=name, reviews=False, public=public)
    db.session.add(payer)
    db.session.flush()
    record(actor, "payer.added", "department", payer.id, after={"code": code, "name": name, "public": public})
    return payer


def rename_department(actor: Actor, department: Department, *, name: str) -> None:
    """Give it another name; certificates and decisions already written keep the old one."""
    before, department.name = department.name, rules.clean(name)
    db.session.flush()
    if before != department.name:
        after = {"name": department.name}
        record(actor, "department.renamed", "department", department.id, before={"name": before}, after=after)


def end_department(actor: Actor, department: Department, *, on: date, reason: str) -> None:
    """From ``on`` no new decision is put before it. RuleBrokenError while somebody holds its liaison post."""
    db.session.refresh(department, with_for_update=True)
    posts = [post.user.name for post in signals.liaison_posts.get()(on) if post.department_id == department.id]
    rules.check_ending(department.ended_on, posts, reason)
    department.ended_on = on
    db.session.flush()
    record(actor, "department.ended", "department", department.id, after={"on": on, "reason": reason.strip()})


def record_stage(actor: Actor, draft: rules.StageDraft) -> StageChange:
    """The cluster is in another stage from a day on; InputError naming everything the stage lacks."""
    cluster = queries.get_cluster()
    db.session.refresh(cluster, with_for_update=True)
    today = clock.today(cluster.zone)
    before = next(iter(queries.list_stages()), None)
    rules.check_stage(draft, before.stage if before else None, before.valid_from if before else None, today)
    kept: dict[str, Any] = {
        "stage": draft.stage,
        "valid_from": draft.valid_from,
        "document": rules.clean(draft.document),
        "reason": draft.reason.strip(),
        "obstacle": draft.obstacle.strip(),
        "owner": rules.clean(draft.owner),
        "decide_by": draft.decide_by,
    }
    change = StageChange(**kept, recorded_at=clock.now())
    db.session.add(change)
    db.session.flush()
    left = {"stage": before.stage} if before else None
    record(actor, "cluster.stage_set", "cluster", 1, before=left, after=kept)
    return change


def skip_step(actor: Actor, step: str) -> None:
    """Say that a step of the set-up list is not needed here; nothing happens the second time."""
    if db.session.get(SetupSkip, step) is None:
        db.session.add(SetupSkip(step=step, at=clock.now()))
        db.session.flush()
        record(actor, "setup.skipped", "cluster", 1, after={"step": step})


def draw_number(series: str, year: int) -> int:
    """The next number of ``series`` in ``year``, starting at 1.

    Gapless: the counter row stays locked until the caller's transaction ends, so a rollback gives the number back and
    nobody else can draw in between.
    """
    db.session.execute(upsert_into(NumberSeries).values(name=series, year=year, last=0).on_conflict_do_nothing())
    here = (NumberSeries.name == series, NumberSeries.year == year)
    db.session.execute(update(NumberSeries).where(*here).values(last=NumberSeries.last + 1))
    return db.session.scalars(select(NumberSeries.last).where(*here).execution_options(populate_existing=True)).one()
