"""From a patient's phone through panel, appeal and undertaking to the public page and the feed."""

import re
from datetime import timedelta

import feedparser

from govern.demo.complaints import ADVOCATE, BENCHES, DENTIST, HOTELIER, JUDGE
from govern.kernel import clock

REPORT = "An advert promised implants without pain. It is changed."


def step(who, name, **typed):
    """Open the step on the case's page, fill its form and send it."""
    who.page.reload()
    who.press(name, role="link", exact=True)
    for label, text in typed.items():
        who.page.locator(f"#step [name={label}]").fill(text)
    return who


def send(who):
    who.page.locator("#step button[type=submit]").click()
    who.page.locator("#now").wait_for()
    who.check()


def rule(sitter, case, names, measure, **typed):
    for name in names:
        sitter.context.clear_cookies()
        sitter.goto("/sign-in")
        sitter.page.locator("details:has(#somebody-else) > summary").click()
        everybody = sitter.page.locator("select")
        everybody.select_option(everybody.locator("option", has_text=name).get_attribute("value"))
        sitter.press("Sign in as this person")
        sitter.page.locator(f"#needs a[href^='{case}']").click()
        sitter.page.locator("#now").wait_for()
        if name == names[0]:
            step(sitter, "Write the ruling", reasons="The advert guarantees a result.", **typed)
        else:
            step(sitter, "Respond to the draft")
        sitter.page.get_by_label(measure if name == names[0] else "I agree").check()
        send(sitter)


def test_a_patient_complains_and_the_public_reads_the_report(house, visitor):
    patient = visitor(width=390)
    page = patient.goto("/public/")
    patient.press("Complain about a member", role="link")
    page.get_by_label("Organisation you are complaining about").select_option(label="Sorriso Dental Centre")
    page.get_by_label("When did it happen?").fill(str(clock.now().date() - timedelta(days=3)))
    page.get_by_label("What happened?").fill("Their advert promised implants without any pain.")
    photos = [{"name": f"{name}.jpg", "mimeType": "image/jpeg", "buffer": bytes(3_600_000)} for name in "abc"]
    page.locator("#files").set_input_files(photos)
    page.get_by_role("button", name="Send the complaint").click()
    assert page.evaluate("document.activeElement.id") == "files-too-large"
    page.locator("#files").set_input_files([])
    patient.press("Send the complaint")
    number = re.search(r"C-\d+-\d+", page.locator("h1").inner_text())[0]

    office = visitor().sign_in("Petra Lund")
    office.press(f"Case {number} needs your attention", role="link")
    case = office.page.url.removeprefix(house.address)
    step(office, "Accept the complaint").page.get_by_label("M-02").check()
    send(office)
    clinic = visitor(javascript=False).sign_in("Miguel Sarmento")
    clinic.press(f"Case {number} needs your attention", role="link")
    send(step(clinic, "Respond to the complaint", text="It was a slip of our agency."))

    page = step(office, "Appoint the panel").page
    assert f"{DENTIST} cannot sit" in page.locator("#step").inner_text()
    assert page.get_by_label(HOTELIER).is_checked()
    send(office)
    sitter, day = visitor(javascript=False), str(clock.now().date() + timedelta(days=40))
    rule(sitter, case, (JUDGE, ADVOCATE, HOTELIER), "public reprimand", departure="It ran for a year.")
    send(step(clinic, "Appeal", text="It was the first time."))
    send(step(patient, "Respond to the appeal", text="It ran for a whole year."))
    send(step(office, "Check and forward"))
    send(step(clinic, "Respond to the new material", text="It ran for a month."))
    send(step(office, "Appoint the panel"))
    rule(sitter, case, list(BENCHES[1][3]), "Breach: undertaking required", remedy="Change the advert.", remedy_by=day)
    send(step(clinic, "Send evidence", text="It is changed."))
    send(step(office, "Confirm that the breach has been put right"))
    send(step(office, "Write the report", report=REPORT))
    for party in (clinic, patient):
        send(step(party, "I have read the report"))
    send(step(office, "Publish the report"))

    for path in ("/members?lang=pt_PT", "/members/M01", "/standards/CARE", "/decisions", "/reports"):
        page = patient.goto(f"/public{path}")
    patient.press(number, role="link")
    assert (REPORT in page.content(), "Sorriso" in page.content()) == (True, False)
    feed = feedparser.parse(page.request.get(f"{house.address}/public/news.atom").body())
    assert (feed.entries[0].link, feed.entries[0].content[0].value) == (page.url, REPORT)
