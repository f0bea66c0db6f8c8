"""Fields that ask for a member take its name, its code or the number of its invoice."""

import pytest

from govern.extensions import db
from govern.finance.banking.queries.lines import count_open, list_open
from govern.finance.dues.models import Payment
from govern.finance.invoices.queries.payers import get_payer
from govern.kernel.errors import InputError
from govern.people.members.queries.categories import get_category
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.bookings import book_on_page

pytestmark = pytest.mark.ci


def test_a_name_a_code_and_an_invoice_number_mean_the_same_member(app, at_d):
    (one, _two), (invoice, _other), _account = billed(2)
    assert {get_payer(text).id for text in (one.name.upper(), one.code.lower(), invoice.number)} == {one.id}
    with pytest.raises(InputError, match="Did you mean Clinic Aurora"):
        get_payer("Aurora")
    with pytest.raises(InputError, match="No member has the name or code Zebra"):
        get_payer("Zebra")
    factories.member(get_category("CLI"), "M009", one.name)
    with pytest.raises(InputError, match="Several members are called"):
        get_payer(one.name)


def test_a_bank_line_is_booked_by_name(app, at_d):
    members, _invoices, _account = billed(2)
    names, keys = [member.name for member in members], [member.id for member in members]
    bring_in(camt(transaction("1560.00", "x"), transaction("3120.00", "y")))
    one, two = [row.line.id for row in list_open()]
    client = app.test_client().as_user(factories.staff().id, "staff")
    assert f'<option value="{names[0]}">M001</option>' in client.get(f"/bank/lines/{one}").text
    book_on_page(client, one, {"member": names[0]})
    book_on_page(client, two, {"member": names[0], "amount": "1000.00"}, {"member": names[1], "amount": "2120.00"})
    assert count_open() == 0
    paid = db.session.execute(db.select(Payment.member_id, Payment.amount_minor).order_by(Payment.id)).all()
    assert [tuple(row) for row in paid] == [(keys[0], 1560_00), (keys[0], 1000_00), (keys[1], 2120_00)]
