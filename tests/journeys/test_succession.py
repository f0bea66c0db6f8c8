"""A chair, a delegate on the board and a secretary are replaced from their own pages."""

import pytest
from playwright.sync_api import expect


@pytest.mark.parametrize(
    ("name", "role"), [("Dr. Irene Sol", "Chair"), ("Jonas Feld", "Seat holder"), ("Samir Okoye", "Secretariat")]
)
def test_replacing_somebody_takes_two_presses_and_three_fields(visitor, name, role):
    petra = visitor().sign_in("Petra Lund")
    page = petra.page
    petra.goto(f"/people?q={name}")
    page.get_by_role("link", name=name, exact=True).first.click()
    petra.press("Hand over or end roles", role="link")  # 1
    petra.check_on_a_phone()
    page.get_by_label("Successor's email address").fill("nora@example.org")
    page.get_by_label("Successor's full name").fill("Nora Quill")
    page.get_by_label("Document").fill("Letter of resignation")
    petra.press("Record the change")  # 2
    petra.goto("/people?q=Nora Quill")
    expect(page.locator("#people")).to_contain_text(role)
    petra.goto(f"/people?q={name}")
    expect(page.locator("#people")).to_have_count(0)
