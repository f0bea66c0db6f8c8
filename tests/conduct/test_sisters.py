"""A member with the same owner as a party neither judges nor handles its case."""

import pytest

from govern.kernel.actor import Capacity, Role
from govern.people.accounts.queries.people import get_user
from tests.support import factories as make
from tests.support.cases import APPEAL
from tests.support.ownership import same_owner

pytestmark = pytest.mark.slow


def act_for_hotel(cluster, name):
    person = get_user(cluster.people[name])
    make.appointment(person, Capacity.MEMBER, Role.ALTERNATE, member_id=cluster.members["hotel"])


@pytest.mark.parametrize(("sister", "stays"), [("clinic", False), ("rival", False), ("third", True)])
def test_the_sister_of_either_party_leaves_the_panel_and_the_office(cluster, sister, stays):
    cluster.add_colleague()
    act_for_hotel(cluster, "colleague")
    case = cluster.complain("rival", tried="y").hear()
    same_owner(cluster.members["hotel"], cluster.members[sister])
    assert [each.user_id for each in case.row.sitters if each.out] == ([] if stays else [cluster.people["hotelier"]])
    assert {case.page(who).status_code for who in ("hotelier", "colleague")} == ({200} if stays else {404})
    assert (case.waits_on_home("office"), case.row.successor_id) == (not stays, None)


def test_nobody_close_to_a_sister_hears_the_appeal(cluster):
    case = cluster.complain().hear().rule(1).do("clinic", "appeal", text="Wrong.")
    act_for_hotel(cluster, "mayor")
    cluster.declare_tie("notary", "hotel")
    same_owner(cluster.members["hotel"], cluster.members["clinic"])
    assert [case.refuses("office", "seat", people=[cluster.people[name]]) for name in APPEAL] == [False, True, True]
