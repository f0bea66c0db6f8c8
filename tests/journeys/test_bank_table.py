"""The secretariat imports a table whose letters for money in and out Govern does not know."""

TABLE = "Date;Description;Amount;Arah\n14.09.2026;Dues Aurora;1.500,00;M\n16.09.2026;Printer;350,00;K\n"


def test_the_direction_of_money_is_asked_before_anything_is_shown_as_read(visitor):
    staff = visitor()
    staff.sign_in("Petra Lund")
    page = staff.page
    staff.goto("/bank/")
    page.set_input_files("input[type=file]", {"name": "bank.csv", "mimeType": "text/csv", "buffer": TABLE.encode()})
    page.locator("form:has(input[type=file]) button").click()
    page.wait_for_selector("#directions")
    assert page.locator("#directions input:checked").count() == 0
    assert page.locator("#confirm").count() == 0
    assert "Dues Aurora" in page.inner_text("#question-1")
    staff.check_on_a_phone()

    page.locator("#question-1").get_by_label("Money in").check()
    staff.press("Continue")
    assert page.locator("#question-2 .invalid").count() == 1
    assert page.locator("#question-1 input:checked").count() == 1
    page.locator("#question-2").get_by_label("Money out").check()
    staff.press("Continue")
    assert "-350.00" in page.inner_text("#account-1")
    staff.press("Add 2 transactions")
    assert page.url.endswith("/bank/queue")
