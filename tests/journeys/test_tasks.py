"""One task for all members: given, answered on a phone, and followed up."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect

from govern.kernel import clock

TITLE = "Send your licence"


@pytest.mark.ci
def test_a_task_for_all_members_takes_six_clicks_to_give_and_follow_up(house, visitor):
    petra = visitor().sign_in("Petra Lund")
    page = petra.page
    page.set_viewport_size({"width": 1366, "height": 657})
    petra.press("Tasks", role="link")  # 1
    expect(page.locator("tr[id^=task-row]").nth(1)).to_be_in_viewport(ratio=1)
    petra.press("New task", role="link")  # 2
    page.get_by_label("Task description").fill(TITLE)
    page.get_by_label("Owner", exact=True).select_option("all")  # 3
    page.get_by_label("Due").fill(str(clock.today("Europe/Lisbon")))
    petra.press("Assign the task")  # 4
    owners = page.locator("#parts tbody tr").count()
    assert owners >= 12

    delegate = visitor(width=390).sign_in("Miguel Sarmento")
    phone = delegate.page
    phone.locator(".tabbar").get_by_role("link", name="Tasks").click()
    delegate.press(TITLE, role="link")
    expect(phone.locator("#task-done")).to_be_in_viewport(ratio=1)
    phone.locator("#comment-note").fill("It is at the notary.")
    phone.locator("#comment-send").click()
    expect(phone.locator("#history ol")).to_contain_text("It is at the notary.")
    expect(phone.locator("#comment-send")).to_be_focused()
    expect(phone.locator("#comment-note")).to_have_value("")
    delegate.check()
    delegate.goto("/tasks/")
    done = phone.get_by_role("row", name=TITLE).get_by_role("button")
    done.click()
    expect(phone.locator("#live")).to_have_text(f"Task done: {TITLE}")
    expect(done).to_be_focused()
    delegate.check()

    address = page.url.removeprefix(house.address)
    house.ahead += timedelta(days=1)
    petra.context.clear_cookies()
    petra.sign_in("Petra Lund").goto(address)  # 5, for coming back to it
    expect(page.locator("#parts .tag.bad")).to_have_count(owners - 1)
    expect(page.locator("#parts-h")).to_have_text(f"1 of {owners} done")
    petra.press("Remind those who have not finished")  # 6
    expect(page.locator(".messages")).to_contain_text(f"{owners - 1} owners")
