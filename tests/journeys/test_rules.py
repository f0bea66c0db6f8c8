"""The secretary holds the printed by-laws and types what stands there."""


def test_by_laws_are_typed_as_they_are_printed(visitor):
    petra = visitor().sign_in("Petra Lund")
    page = petra.goto("/votes/rules/new")
    says = page.locator("#says")
    page.get_by_text("More conditions").click()
    page.locator("#quorum-0-share").fill("")
    page.get_by_label("Minimum number").first.fill("12")
    says.get_by_text("Quorum: at least 12 members must take part.").wait_for()
    share = page.locator("#criteria-0-threshold")
    share.fill("66.67 %")
    page.get_by_role("button", name="Yes, two thirds").press("Enter")
    says.get_by_text("more than two thirds of the members voting for or against must be in favour").wait_for()
    assert share.input_value() == "2/3"
    assert page.evaluate("document.activeElement.id") == "criteria-0-threshold"
    petra.check()
    petra.check_on_a_phone()
    page.get_by_label("Name", exact=True).fill("Resolutions")
    page.get_by_label("Adopted in").fill("Statutes, article 9")
    page.get_by_label("Name", exact=True).press("Enter")
    page.wait_for_url("**/votes/rules/*")
    petra.check()
    assert page.get_by_text("Quorum: at least 12 members must take part.").count()
