"""A cluster that adopts a budget."""

import re

import lxml.html
import pytest
from werkzeug.datastructures import MultiDict

from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.reviews import send_letters


@pytest.fixture
def house(app, at_d):
    made = story.found(members={"M01"}, weights=False)
    made.tourism = factories.department()
    made.health = factories.department("health", "Department of Health")
    return made


def line(code, own, shares=None, cost=""):
    """Amounts in euros; ``shares`` by the id of the department."""
    return SubjectDraft(
        "budget_line",
        code,
        f"Line {code}",
        own * 100,
        {key: euros * 100 for key, euros in (shares or {}).items()},
        cost,
    )


def adopt(house, title, *subjects, follows=None):
    profile = story.adopt(house, story.simple())
    vote = story.prepare(house, profile, title=title, subjects=list(subjects), follows=follows)
    story.open_now(house, vote)
    story.cast_all(house, vote, story.YES)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        send_letters()
        return decision


def form_of(page):
    """The form of a draft. Browsers drop the line break at the start of a text area, and lxml does not."""
    (form,) = lxml.html.fromstring(re.sub(r"(<textarea[^>]*>)\r?\n", r"\1", page.text)).xpath("//form[@id='draft']")
    return form


def sent_back(client, page, **more):
    """Send the form of a draft as the page holds it."""
    form = form_of(page)
    fields = MultiDict((name, value) for name, value in form.form_values() if name not in more)
    return client.post(form.action, data=MultiDict([*fields.items(multi=True), *more.items()]))


def lowering(page):
    """The tick that confirms lower shares, if the page asks for it."""
    return {"lower_shares": form_of(page).xpath("string(.//input[@name='lower_shares']/@value)")}


def no_other_grants(page):
    """The answer "None" to each question about a grant that the page leaves open."""
    unanswered = form_of(page).xpath(".//select[starts-with(@name, 'grant-')][not(option[@selected])]")
    return {question.name: question.xpath("string(option[last()]/@value)") for question in unanswered}
