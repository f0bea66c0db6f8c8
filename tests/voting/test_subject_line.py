"""A subject's money is amended in fields, and stored in the notation that it always had."""

from lxml import html

from govern.voting.discussion.models import Amendment
from tests.support.online import draft_vote, press
from tests.support.revisions import newest


def test_a_member_changes_one_amount_and_keeps_the_other(small_cluster):
    row = {
        "kind": "other",
        "code": "F2",
        "title": "Feria",
        "own": "3000",
        f"share_{small_cluster.ministry_id}": "12000",
    }
    vote_id = draft_vote(small_cluster, "ordinary-ga", **{f"subjects-0-{name}": value for name, value in row.items()})
    press(small_cluster.secretary, f"/votes/{vote_id}/notice")
    member = small_cluster.delegates[1]
    page = member.client().get(f"/votes/{vote_id}/amendments/new?clause=/p2")
    [form] = html.fromstring(page.text).xpath("//form[.//input[@name='own']]")
    press(member, form.action, **dict(form.form_values()) | {"own": "2.500,50", "reason": "Menos"})
    assert newest(Amendment).new_text == "- Subject F2, Feria: own share MXN 2,500.50; salud MXN 12,000.00"
