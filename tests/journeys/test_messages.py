"""The secretariat sends a file to one category, and a refusal on the way loses nothing."""


def test_a_refused_message_keeps_its_files(visitor):
    petra = visitor().sign_in("Petra Lund")
    page = petra.goto("/messages/new")
    page.get_by_text("Send only to some categories").click()
    page.locator("#categories input").first.check()
    page.get_by_label("Title").fill("Next year")
    page.get_by_label("Text").fill("Nobody may agree on minimum prices.")
    page.get_by_label("Files").set_input_files({"name": "Guide.txt", "mimeType": "text/plain", "buffer": b"Read me"})
    page.get_by_role("button", name="Send the message").click()
    page.get_by_label("Reason for sharing this with competitors").fill("It warns against this.")
    page.get_by_role("button", name="Send the message").click()
    page.locator("#readers").wait_for()
    assert "Guide" in page.locator("#text").inner_text()
