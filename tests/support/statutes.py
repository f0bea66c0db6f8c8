"""Answer the page "Your statutes"."""

from tests.support.edits import opened, save

PAGE = "/votes/rules/statutes"


def answer_statutes(client, **answers):
    """Send the page as it is shown, but for these answers."""
    saved = save(client, opened(client, PAGE), **answers)
    assert saved.status_code == 303, saved.text
    return saved
