"""How a person who is signed in is named on the record."""

import pytest

from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.signed_in import find_actor
from tests.support import factories

pytestmark = pytest.mark.ci


def test_an_invited_colleague_signs_in_the_language_of_the_cluster(app, small_cluster):
    invitation = {"name": "Mariana Solís", "email": "mariana@example.org", "role": "secretariat", "target": ""}
    assert small_cluster.secretary.client().post("/people/invite", data=invitation).status_code == 303
    factories.accept(app, invitation["email"])
    colleague = find_person(invitation["email"], invitation["name"])
    colleague.locale = "tr"
    assert find_actor(colleague.id, "staff").signature == "Mariana Solís, Secretaría"
