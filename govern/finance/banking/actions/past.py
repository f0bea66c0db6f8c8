"""Recording past payments from a table, all of it or nothing; taken back as a whole."""

from collections.abc import Mapping
from datetime import date

from sqlalchemy import insert, select, update

from govern.database import start_writing
from govern.extensions import db
from govern.finance.banking.actions.imports import waiting_file
from govern.finance.banking.models import PastImport, PastPayment
from govern.finance.banking.queries.past import plan_for
from govern.finance.banking.rules.past import HEADINGS, PastPlan, understood
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.payments import Received, record_payments, reverse_payments
from govern.finance.dues.models import Payment
from govern.finance.ledger.queries.chart import usual_money_account
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import packed
from govern.people.members.actions.importing import keep_mapping
from govern.people.members.queries.imports import fitting_mapping, list_mappings
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, written_here
from govern.tables.headings import check_map, said_columns
from govern.tables.sheet import read_sheet

KIND = "payments"


def upload_past(actor: Actor, *, file_name: str, content: bytes, given: Mapping[str, str] | None = None) -> PastImport:
    """Store a table to be checked and then recorded. Raise InputError when it cannot be read at all.

    Without a map the saved one that fits is taken.
    """
    headers = read_sheet(content, understood, written_here(given or {})).headers
    known = fitting_mapping(list_mappings(KIND), lambda saved: said_columns(headers, HEADINGS, saved))
    start_writing()
    run = PastImport(
        file_name=file_name,
        file_hash=sha256_hex(content),
        mapping=canonical_text(given or known),
        content=content,
        at=clock.now(),
        user_id=actor.user_id,
    )
    db.session.add(run)
    db.session.flush()
    record(actor, "past_payments.uploaded", "past_import", run.id, after={"file": file_name, "sha256": run.file_hash})
    return run


def map_past(actor: Actor, run: PastImport, given: Mapping[str, str], *, name: str = "") -> None:
    """Say which column holds which field (heading -> field); ``name`` keeps the map for the next tables."""
    start_writing()
    waiting_file(run)
    check_map(given, HEADINGS)
    run.mapping = canonical_text(given)
    keep_mapping(KIND, name, given)
    record(actor, "past_payments.mapped", "past_import", run.id, after={"mapping": given, "saved_as": name.strip()})


def discard_past(actor: Actor, run: PastImport) -> None:
    waiting_file(run)
    run.content = None
    db.session.flush()
    record(actor, "past_payments.discarded", "past_import", run.id)


def import_past(  # noqa: PLR0913 - the fields of an import
    actor: Actor, *, file_name: str, content: bytes, given: Mapping[str, str], today: date, skip_refused: bool = False
) -> tuple[PastImport | None, PastPlan]:
    """Upload and record a table at once. Return no import where every payment of it is recorded already."""
    sheet = read_sheet(content, understood, written_here(given))
    start_writing()
    lock_accounts()
    plan = plan_for(sheet, given, today=today)
    _check_refused_rows(plan, skip_refused=skip_refused)
    if not plan.created:
        return None, plan
    run = upload_past(actor, file_name=file_name, content=content, given=given)
    return run, record_past(actor, run, today=today, skip_refused=skip_refused)


def record_past(actor: Actor, run: PastImport, *, today: date, skip_refused: bool = False, into: str = "") -> PastPlan:
    """Record the payments of an uploaded table, all of them or nothing; those recorded before are left alone.

    Raise InputError with one fault for each refused row, unless ``skip_refused`` is set. ``into`` is the ledger account
    of the money, by default the one that invoices name.
    """
    given = run.given
    sheet = read_sheet(waiting_file(run), understood, written_here(given))
    start_writing()
    lock_accounts()
    # The table was read without the lock, so somebody may have recorded or cancelled it meanwhile.
    db.session.refresh(run)
    waiting_file(run)
    plan = plan_for(sheet, given, today=today)
    _check_refused_rows(plan, skip_refused=skip_refused)
    # Oldest first, so that the books tell of each day what was so on that day.
    ordered = sorted(plan.created, key=lambda past: (past.received_on, past.row))
    into = into or usual_money_account(today)
    received = [
        Received(past.member_id, past.received_on, past.amount_minor, past.reference, past.named, into)
        for past in ordered
    ]
    payment_ids = record_payments(actor, received)
    rows = [
        {"past_import_id": run.id, "payment_id": payment_id, "identity": past.identity, "occurrence": past.occurrence}
        for payment_id, past in zip(payment_ids, ordered, strict=True)
    ]
    if rows:
        db.session.execute(insert(PastPayment), rows)
    run.content = None
    run.recorded_at = clock.now()
    run.payments = len(plan.created)
    refusals = [(refusal["row"], refusal["field"], refusal["why"]) for refusal in plan.refused]
    run.refused_rows = canonical_text(packed(refusals))
    db.session.flush()
    after = plan.report() | {"file": run.file_name, "sha256": run.file_hash, "refused": len(plan.refused)}
    record(actor, "past_payments.imported", "past_import", run.id, after=after)
    return plan


def _check_refused_rows(plan: PastPlan, *, skip_refused: bool) -> None:
    if skip_refused or not plan.refused:
        return
    faults = [
        _("row %(row)s, %(field)s: %(why)s", row=refusal["row"], field=refusal["field"], why=refusal["why"])
        for refusal in plan.refused
    ]
    raise InputError(faults)


def undo_past(actor: Actor, run: PastImport) -> int:
    """Take the payments of an import back, each as of its own day, so that it never counted; returns how many.

    Those taken back since stay as they are.
    """
    lock_accounts()
    db.session.refresh(run)
    if run.recorded_at is None or run.undone_at is not None:
        raise RuleBrokenError(_("This import does not exist, or has already been undone."))
    of_run = PastPayment.past_import_id == run.id
    standing = (
        select(Payment)
        .join(PastPayment, PastPayment.payment_id == Payment.id)
        .where(of_run, Payment.reversed_on.is_(None))
        .order_by(PastPayment.id)
    )
    payments = db.session.scalars(standing.execution_options(populate_existing=True)).all()
    reverse_payments(actor, payments, reason=in_cluster_language(_("The import has been undone.")))
    db.session.execute(update(PastPayment).where(of_run).values(undone_at=clock.now()))
    run.undone_at = clock.now()
    db.session.flush()
    record(
        actor, "past_payments.undone", "past_import", run.id, after={"file": run.file_name, "payments": len(payments)}
    )
    return len(payments)
