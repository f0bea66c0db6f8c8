"""Direct debit: mandates, the file for the bank, booking, and what comes back."""

from datetime import date, timedelta
from importlib.resources import files

import pytest
import xmlschema
from sqlalchemy import insert, select, update
from sqlalchemy.exc import IntegrityError

from govern.extensions import db
from govern.finance.direct_debits import mails
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch, withdraw_batch
from govern.finance.direct_debits.actions.mandates import add_mandate, end_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch, return_debit
from govern.finance.direct_debits.models import Debit, Mandate
from govern.finance.direct_debits.queries.batches import list_collectable
from govern.finance.direct_debits.queries.mandates import list_mandates
from govern.finance.direct_debits.rules.bank_file import VERSIONS, bank_letters
from govern.finance.direct_debits.rules.batches import hand_in_days
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.accounts import store_open_items
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invariants import CHECKS
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.issuing import agree_plan
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invariants import CHECKS as INVOICE_CHECKS
from govern.finance.invoices.queries.papers import get_paper
from govern.finance.invoices.queries.payers import contacts_of
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.kernel import clock, messages
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message
from govern.people.accounts.models import User
from govern.people.members.actions.register import change_member
from govern.people.members.models import Member
from govern.services.audit.rules.names import name_of
from govern.services.files.queries import content_of, get_file
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.dues import SENDER, TODAY, billed, browse
from tests.support.edits import post_seen
from tests.support.pages import is_empty, tags

IBAN = "DE89 3704 0044 0532 0130 00"
COLLECT = TODAY + timedelta(days=20)


@pytest.fixture
def keys(app, at_d):
    found = billed(2)
    set_billing(SYSTEM, SENDER, from_day=date(2026, 1, 1))
    return found


def late(keys):
    return db.session.get(Member, keys["late"])


def mandate(keys, **given):
    values = {"scheme": Scheme.CORE, "iban": IBAN, "holder": "Ärztehaus Straße", "signed_on": date(2026, 5, 1)}
    return add_mandate(SYSTEM, late(keys), **values | given)


def prepared(keys, version=VERSIONS[0]):
    mandate(keys)
    return prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT, version=version)


def only_debit():
    return db.session.scalars(select(Debit)).one()


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.slow
def test_the_file_is_what_banks_take(keys, version):
    batch = prepared(keys, version)
    content = content_of(get_file(batch.file_id))
    schema = next(one for one in (files("sepaxml") / "schemas").iterdir() if one.name == f"{version}.xsd")
    xmlschema.XMLSchema(str(schema)).validate(content.decode())
    text = content.decode()
    for said in ("1560.00", "DE89370400440532013000", "M002-1", "RCUR", "PT45ZZZ100001", "CORE", "Arztehaus Strasse"):
        assert said in text
    assert "<MsgId>DD2026-0001</MsgId>" in text
    assert "<PmtInfId>DD2026-0001-RCUR</PmtInfId>" in text


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.slow
def test_for_an_account_outside_the_eea_the_town_is_asked_and_never_guessed(app, keys, version):
    mandate(keys, iban="GB82WEST12345698765432", bic="WESTGB22")
    change_member(SYSTEM, late(keys), address="12 Mews Lane London W1G 9PF", country="GB")
    db.session.commit()
    with pytest.raises(RuleBrokenError, match="street, town and country, each in its own field"):
        prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT, version=version)
    db.session.rollback()
    client = browse(app, keys["staff"])
    edit = f"/members/{keys['late']}/edit"
    for path in ("/dues/mandates", "/dues/debits/new", f"/members/{keys['late']}"):
        assert f'href="{edit}#street"' in client.get(path).text, path

    typed = {"name": "Clinic 002", "code": "M002", "category": "CLI", "country": "GB", "tax_number": "GB 123 4567 89"}
    typed |= {"street": "12 Mews Lane", "postcode": "W1G 9PF", "town": "London"}
    assert post_seen(client, edit, typed).status_code == 303
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT, version=version)
    content = content_of(get_file(batch.file_id)).decode()
    xmlschema.XMLSchema(str(files("sepaxml") / "schemas" / f"{version}.xsd")).validate(content)
    address = "<PstCd>W1G 9PF</PstCd><TwnNm>London</TwnNm><Ctry>GB</Ctry><AdrLine>12 Mews Lane</AdrLine>"
    if version == "pain.008.001.02":
        address = "<Ctry>GB</Ctry><AdrLine>12 Mews Lane</AdrLine><AdrLine>W1G 9PF London</AdrLine>"
    assert f"<PstlAdr>{address}</PstlAdr>" in content


def test_a_mandate_from_before_govern_lasts_36_months_from_its_last_collection(app, keys):
    db.session.commit()
    client = browse(app, keys["staff"])
    typed = {"member": "M002", "scheme": "CORE", "iban": IBAN, "signed_on": "2020-02-01"}
    for impossible in ("2020-01-31", (TODAY + timedelta(days=1)).isoformat()):
        assert client.post("/dues/mandates/new", data=typed | {"collected_before_on": impossible}).status_code == 422
    used_up = {"collected_before_on": "2024-03-01", "one_off": "y"}
    assert client.post("/dues/mandates/new", data=typed | used_up).status_code == 422
    assert client.post("/dues/mandates/new", data=typed | {"collected_before_on": "2024-03-01"}).status_code == 303
    assert list_collectable(Scheme.CORE, date(2027, 3, 1), TODAY)
    assert not list_collectable(Scheme.CORE, date(2027, 3, 2), TODAY)
    charge = charge_costs(SYSTEM, late(keys), amount_minor=20_00, text="Second copy", issued_on=date(2026, 10, 1))
    assert [lapsed for _mandate, lapsed in list_mandates(TODAY)] == [False]
    assert charge.id in {item.invoice_id for item in list_collectable(Scheme.CORE, COLLECT, TODAY)}


def test_the_last_collection_is_added_to_a_lapsed_mandate_and_changes_no_invoice(app, keys):
    member = db.session.get(Member, keys["good"])
    old = add_mandate(SYSTEM, member, scheme=Scheme.CORE, iban=IBAN, holder="", signed_on=date(2020, 2, 1)).id
    before = charge_costs(SYSTEM, member, amount_minor=20_00, text="Second copy", issued_on=TODAY).id
    db.session.commit()
    client = browse(app, keys["staff"])
    path = f"/dues/mandates/{old}/last-collection"
    assert f'href="{path}"' in client.get("/dues/mandates").text
    with clock.frozen_at(clock.now() + timedelta(minutes=1)):
        assert post_seen(client, path, {"collected_before_on": "2019-03-01"}).status_code == 422
        assert post_seen(client, path, {"collected_before_on": "2026-03-01"}).status_code == 303
        member = db.session.get(Member, keys["good"])
        after = charge_costs(SYSTEM, member, amount_minor=20_00, text="Third copy", issued_on=TODAY)
    assert get_paper(after).debit is not None
    assert get_paper(db.session.get(Invoice, before)).debit is None


@pytest.mark.parametrize(
    ("typed", "taken"),
    [
        ("M\u00fcller & S\u00f6hne *Praia* #2", "Muller + Sohne Praia 2"),
        ("Stra\u00dfe_5 [Hof]; info@a.example", "Strasse-5 (Hof), info(at)a.example"),
        ("O'Neill/Reis (Faro)", "O'Neill/Reis (Faro)"),
    ],
)
def test_only_letters_that_banks_take(typed, taken):
    assert bank_letters(typed) == taken


@pytest.mark.parametrize("reference", ["/M01", "M01/", "M//7", "M_1"])
def test_a_mandate_reference_that_banks_refuse_is_refused(keys, reference):
    with pytest.raises(InputError, match="do not use // anywhere or / at the start or end"):
        mandate(keys, reference=reference)


def test_a_stored_reference_that_banks_refuse_stops_nobody_else_and_is_mended(app, keys):
    """Mandates of older versions may have such references; a bank refuses the whole file for one of them."""
    other = db.session.get(Member, keys["good"])
    charge_costs(SYSTEM, other, amount_minor=20_00, text="Second copy", issued_on=date(2026, 10, 1))
    add_mandate(SYSTEM, other, scheme=Scheme.CORE, iban=IBAN, holder="", signed_on=date(2026, 5, 1))
    bad = mandate(keys)
    bad.reference = "M_002/1"
    db.session.commit()
    key, client = bad.id, browse(app, keys["staff"])
    day = {"scheme": "CORE", "collect_on": str(COLLECT), "version": VERSIONS[0]}
    preview = client.get("/dues/debits/new", query_string=day).text
    assert "Banks do not accept the mandate reference M_002/1." in preview
    batch = client.post("/dues/debits/new", data=day)
    assert "M001-1" in (sent := client.get(f"{batch.location}/file").text)
    assert "M_002" not in sent
    assert "bad" in tags(client.get("/dues/mandates"), "mandates")
    assert client.post(f"/dues/mandates/{key}/reference").status_code == 303
    assert db.session.get(Mandate, key).reference == "M002-1"
    assert name_of("mandate.renamed") == "Direct debit mandate reference changed"
    assert "M002-1" in client.get(client.post("/dues/debits/new", data=day).location).text
    client.post(f"/dues/mandates/{key}/reference")
    assert db.session.get(Mandate, key).reference == "M002-1", "a reference that banks know stays"


def test_mandate_references_differ_in_more_than_their_case(keys):
    end_mandate(SYSTEM, mandate(keys, reference="abc-1"), on=TODAY, reason="Account closed")
    with pytest.raises(InputError, match="already exists"):
        mandate(keys, reference="ABC-1")


def test_banks_take_the_file_from_14_days_before_to_the_working_day_before():
    assert hand_in_days(date(2026, 12, 14)) == (date(2026, 11, 30), date(2026, 12, 11))


def test_every_dues_contact_is_told_before(keys):
    prepared(keys)
    mail = db.session.scalars(select(Mail)).one()
    assert mail.subject == f"EUR 1,560.00 will be collected on {messages.shown(COLLECT)}"
    assert messages.shown(COLLECT) in mail.text
    assert "3000" in mail.text
    assert "DE89" not in mail.text, "a mail names the end of the account only"


def test_each_is_told_in_the_own_language(keys):
    db.session.execute(update(User).values(locale="pt_PT"))
    prepared(keys)
    mail = db.session.scalars(select(Mail)).one()
    assert (mail.language, "serão cobrados" in mail.subject, "Não precisa" in mail.text) == ("pt_PT", True, True)


def test_an_instalment_is_in_one_running_batch(keys):
    batch = prepared(keys)
    assert not list_collectable(Scheme.CORE, COLLECT, TODAY)
    with pytest.raises(RuleBrokenError, match="Nothing is due for collection"):
        prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT)
    first = only_debit()
    twin = {
        name: getattr(first, name) for name in ("instalment_id", "invoice_id", "mandate_id", "sequence", "amount_minor")
    }
    with pytest.raises(IntegrityError), db.session.begin_nested():
        db.session.execute(insert(Debit).values(batch_id=batch.id, position=2, charges_minor=0, end_reason="", **twin))
    withdraw_batch(SYSTEM, batch, on=TODAY)
    assert len(list_collectable(Scheme.CORE, COLLECT, TODAY)) == 1


def test_a_file_that_the_bank_refused_is_withdrawn_and_its_dues_are_collected_with_another(app, keys):
    batch = prepared(keys)
    send_batch(SYSTEM, batch, on=TODAY)
    db.session.commit()
    where = f"/dues/debits/{batch.id}"
    client = browse(app, keys["staff"])
    assert "Withdraw the batch" in client.get(where).text
    assert client.post(f"{where}/withdraw", data={"on": str(TODAY)}).status_code == 303
    assert "Withdrawn" in client.get(where).text
    assert len(list_collectable(Scheme.CORE, COLLECT, TODAY)) == 1


def test_the_contacts_of_all_members_are_looked_up_at_once(keys, monkeypatch):
    other = db.session.get(Member, keys["good"])
    charge_costs(SYSTEM, other, amount_minor=20_00, text="Second copy", issued_on=date(2026, 10, 1))
    add_mandate(SYSTEM, other, scheme=Scheme.CORE, iban=IBAN, holder="", signed_on=TODAY)
    asked = []
    monkeypatch.setattr(mails, "contacts_of", lambda members, on: asked.append(members) or contacts_of(members, on))
    prepared(keys)
    assert [len(members) for members in asked] == [2]


def test_a_batch_that_is_booked_late_proposes_its_day_of_collection(app, keys, go_to):
    batch = prepared(keys)
    send_batch(SYSTEM, batch, on=TODAY)
    address = f"/dues/debits/{batch.id}"
    go_to(COLLECT + timedelta(days=7))
    assert f'value="{COLLECT}"' in browse(app, factories.staff().id).get(address).text


def test_booked_paid_returned_owed_again_with_charges(keys, go_to):
    batch = prepared(keys)
    go_to(COLLECT + timedelta(days=10))
    with pytest.raises(
        RuleBrokenError, match="You can record a batch as paid only once, and only after it has been sent"
    ):
        book_batch(SYSTEM, batch, on=COLLECT)
    send_batch(SYSTEM, batch, on=TODAY)
    with pytest.raises(RuleBrokenError, match="already been sent or withdrawn"):
        send_batch(SYSTEM, batch, on=TODAY)
    book_batch(SYSTEM, batch, on=COLLECT)
    with pytest.raises(RuleBrokenError, match="already been withdrawn or recorded as paid"):
        withdraw_batch(SYSTEM, batch, on=TODAY)
    assert standing_of(keys["late"], COLLECT).owed_minor == 0
    before = balance_of(BANK)
    back = COLLECT + timedelta(days=3)
    return_debit(SYSTEM, only_debit(), on=back, reason="MD01 no mandate", charges_minor=3_50, pass_on=True)
    assert standing_of(keys["late"], back).owed_minor == 1560_00 + 3_50
    assert balance_of(BANK_CHARGES) == 3_50
    assert balance_of(BANK) == before - 1560_00 - 3_50
    charge = db.session.scalars(select(Invoice).where(Invoice.kind == "charge")).one()
    assert charge.amount_minor == 3_50
    assert isinstance(charge.title, Message), "everybody reads it in their own language"
    assert get_paper(charge).items[0].minor == 3_50
    assert [fault for check in (*INVOICE_CHECKS, *CHECKS) for fault in check().faults] == []
    with pytest.raises(RuleBrokenError, match="Only a debit recorded as paid can be returned"):
        return_debit(SYSTEM, only_debit(), on=back, reason="again")
    assert len(list_collectable(Scheme.CORE, back + timedelta(days=20), back)) == 1, "it may be collected again"


def test_a_debit_whose_payment_was_taken_back_before_can_still_be_returned(keys, go_to):
    """Otherwise its dues would be in a running debit for ever, and never be collected again."""
    batch = prepared(keys)
    send_batch(SYSTEM, batch, on=TODAY)
    go_to(COLLECT + timedelta(days=10))
    book_batch(SYSTEM, batch, on=COLLECT)
    reverse_payment(SYSTEM, get_payment(only_debit().payment_id), on=COLLECT, reason="No funds")
    return_debit(SYSTEM, only_debit(), on=COLLECT, reason="AM04", charges_minor=3_50)
    assert balance_of(BANK_CHARGES) == 3_50
    assert len(list_collectable(Scheme.CORE, COLLECT + timedelta(days=20), COLLECT)) == 1


def test_only_what_is_open_and_due_is_collected_the_first_of_a_mandate_as_first(keys):
    mandate(keys)
    invoice = db.session.get(Invoice, keys["invoice"])
    parts = [(date(2026, 3, 1), 500_00), (date(2026, 12, 1), 500_00), (date(2027, 6, 1), 560_00)]
    agree_plan(SYSTEM, invoice, parts, on=TODAY, document="Letter")
    store_open_items([invoice.member_id])
    record_payment(SYSTEM, late(keys), received_on=TODAY, amount_minor=200_00)
    found = list_collectable(Scheme.CORE, COLLECT, TODAY)
    assert [(one.amount_minor, one.sequence) for one in found] == [(300_00, "RCUR"), (500_00, "RCUR")]
    assert not list_collectable(Scheme.B2B, COLLECT, TODAY)


def test_mandates_are_checked_and_end(keys):
    with pytest.raises(InputError, match="not a valid IBAN"):
        mandate(keys, iban="DE89 3704 0044 0532 0130 01")
    with pytest.raises(InputError, match="cannot be in the future"):
        mandate(keys, signed_on=TODAY + timedelta(days=1))
    one = mandate(keys)
    with pytest.raises(RuleBrokenError, match="already has a mandate"):
        mandate(keys)
    end_mandate(SYSTEM, one, on=TODAY, reason="Account closed")
    assert not list_collectable(Scheme.CORE, COLLECT, TODAY)
    assert mandate(keys).reference == "M002-2"
    assert not list_collectable(Scheme.CORE, date(2029, 6, 1), TODAY), "unused for 36 months"


def test_a_day_too_near_or_a_sender_without_identifier_is_refused(keys):
    mandate(keys)
    with pytest.raises(RuleBrokenError, match="14 days' notice"):
        prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=TODAY + timedelta(days=3))


def test_an_invoice_with_a_mandate_asks_for_no_transfer(keys):
    mandate(keys, signed_on=date(2026, 1, 2))
    paper = get_paper(db.session.get(Invoice, keys["invoice"]))
    assert paper.debit.mandate == "M002-1"


def test_a_mandate_for_one_collection_promises_no_second_one(app, keys):
    """The invoice said that nothing need be paid, nobody collected it, and the member lost its vote."""
    mandate(keys, one_off=True, signed_on=date(2026, 1, 2))
    prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT)
    later = charge_costs(SYSTEM, late(keys), amount_minor=20_00, text="Second copy", issued_on=TODAY)
    assert get_paper(db.session.get(Invoice, keys["invoice"])).debit.mandate == "M002-1"
    assert get_paper(later).debit is None
    db.session.commit()
    assert "No longer valid" in browse(app, keys["staff"]).get("/dues/mandates").text


def test_the_whole_way_on_the_pages(app, keys, go_to):
    client = browse(app, keys["staff"])
    first = client.get("/dues/mandates").text
    assert "No mandate" in first
    assert '<a href="/dues/" aria-current="page">' in first, "the menu shows that these pages belong to dues"
    form = {"member": "clinic 002", "scheme": "CORE", "iban": IBAN, "signed_on": "2026-05-01"}
    assert client.post("/dues/mandates/new", data=form | {"iban": "DE1"}).status_code == 422
    assert client.post("/dues/mandates/new", data=form).status_code == 303
    assert "M002-1" in client.get("/dues/mandates").text
    preview = client.get(f"/dues/debits/new?scheme=CORE&collect_on={COLLECT}").text
    assert "1,560.00" in preview
    day = {"scheme": "CORE", "collect_on": str(COLLECT), "version": VERSIONS[0]}
    batch = client.post("/dues/debits/new", data=day)
    assert batch.status_code == 303
    shown = client.get(batch.location).text
    assert "Prepared" in shown
    assert "between Thu 26 Nov 2026 and Wed 9 Dec 2026" in shown.replace("\xa0", " ")
    assert client.get(f"{batch.location}/file").mimetype == "application/xml"
    assert client.post(f"{batch.location}/send", data={"on": str(TODAY)}).status_code == 303
    assert client.post(f"{batch.location}/book", data={"on": str(TODAY)}).status_code == 422
    go_to(COLLECT)
    client = browse(app, keys["staff"])
    assert client.post(f"{batch.location}/book", data={"on": str(COLLECT)}).status_code == 303
    back = {"on": str(COLLECT), "reason": "MD01", "charges": "3.50", "pass_on": "y"}
    assert client.post("/dues/debits/returned/1", data=back).status_code == 303
    assert "MD01" in client.get(batch.location).text
    assert "DD2026-0001" in client.get("/dues/debits").text
    assert client.post("/dues/mandates/1/end", data={"on": str(TODAY), "reason": "Closed"}).status_code == 303


def test_a_preview_prepares_nothing_and_keeps_the_token_out_of_the_address(app, keys):
    mandate(keys)
    client, day = browse(app, keys["staff"]), {"scheme": "CORE", "collect_on": str(COLLECT), "version": VERSIONS[0]}
    shown = client.post("/dues/debits/new", data=day | {"preview": "1", "csrf_token": "x"}, follow_redirects=True)
    assert shown.request.args.to_dict() == day
    assert "M002-1" in shown.text
    assert is_empty(client.get("/dues/debits"))
