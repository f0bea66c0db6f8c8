"""Whose money a line of the bank is proposed to be, how surely, and why."""

from datetime import date, timedelta

import pytest
from stdnum import iso11649

from govern.finance.banking.rules.confirming import Unconfirmed
from govern.finance.banking.rules.matching import (
    Known,
    OpenInvoice,
    ProposedBooking,
    Received,
    Sender,
    as_confirming,
    propose,
    with_purpose_in_doubt,
)
from govern.finance.banking.rules.names import Names, plain_name
from tests.rules.finance.refusals import says

DAY = date(2026, 3, 2)
MEMBERS = [Known(1, "m001", "Clinic North"), Known(2, "H-2", "Harbour Hotel"), Known(3, "M003", "Valley Spa")]
FIRST, SECOND, HOTEL, SPA, SETTLED = "2026-0001", "2026-0002", "2026-0003", "2026-0004", "2025-0009"
INVOICES = [
    OpenInvoice(SECOND, 1, 40_00, DAY + timedelta(days=30)),
    OpenInvoice(FIRST, 1, 100_00, DAY),
    OpenInvoice(HOTEL, 2, 250_00, DAY),
    OpenInvoice(SPA, 3, 250_00, DAY),
    OpenInvoice(SETTLED, 1, 0, DAY - timedelta(days=365)),
]
SENDERS = [Sender("CLINIC", 1), Sender("GROUP", 2), Sender("GROUP", 3), Sender("", 3)]
REFERENCE = "RF" + iso11649.mod_97_10.calc_check_digits("20260001RF") + "20260001"


def proposal_for(minor, text="", invoices=INVOICES, **sender):
    return propose([Received(7, minor, text, **sender)], invoices, MEMBERS, SENDERS).get(7)


def gives_reasons(proposal, reasons):
    return len(proposal.reasons) == len(reasons) and all(map(says, map(str, proposal.reasons), reasons, strict=True))


@pytest.mark.parametrize(("owed_minor", "is_ticked"), [(0, False), (74_99, False), (75_00, True), (140_00, True)])
def test_money_that_fits_no_invoice_is_never_booked_as_dues_unseen(owed_minor, is_ticked):
    gift = proposal_for(75_00, "For the camp", name="Clinic North", account="CLINIC")
    proposal = with_purpose_in_doubt(gift, owed_minor)
    assert (proposal.certain, proposal.likely) == (False, is_ticked)


@pytest.mark.parametrize("text", ["Spende", "doação", "DONACION", "bağış", "KERMES BAĞIŞI"])
def test_a_gift_of_exactly_the_open_dues_is_not_ticked(text):
    assert not proposal_for(100_00, text, account="CLINIC").likely


def test_the_amount_of_an_invoice_leaves_no_doubt_about_the_purpose():
    assert with_purpose_in_doubt(proposal_for(100_00, account="CLINIC"), 140_00).certain


def names_of(*names):
    index = Names()
    for member_id, name in enumerate(names, 1):
        index.add(member_id, name)
    return index


@pytest.mark.parametrize(
    ("written", "plain"), [("The CLÍNICA de São-Norte GmbH", "clinica sao norte"), ("The Ltd", ""), ("", "")]
)
def test_names_are_compared_without_accents_and_legal_form(written, plain):
    assert plain_name(written) == plain


@pytest.mark.parametrize(
    ("sender", "text", "as_sender", "in_text"),
    [
        pytest.param("CLINIC NORTH LTD", "", {1}, set(), id="the sender in full"),
        pytest.param("Accounts Clinic North Lisbon", "", {1}, set(), id="within the sender"),
        pytest.param("", "TRF CLINIC NORTH QUOTA", set(), {1}, id="within the text"),
        pytest.param("", "TRF CLINIC NORTH ANNEX", set(), {2}, id="the longest name"),
        pytest.param("", "Clinic North Lido", set(), {1, 4}, id="two names in a row"),
        pytest.param("Lido", "for Clinic North", {4}, {1}, id="one pays for another"),
        pytest.param("Spa", "", {3}, set(), id="three letters as the whole sender"),
        pytest.param("", "Lido spa weekend", set(), {4}, id="three letters beside a name are chance"),
        pytest.param("Clinic Nort", "", {1}, set(), id="the bank cut the sender"),
        pytest.param("", "TRF CLINIK NORTH QUOTA", set(), {1}, id="a slip in the first word"),
        pytest.param("", "CLINIC NORHT QUOTA", set(), {1}, id="a slip in the last word"),
        pytest.param("Clinic Nort", "Lido", set(), {4}, id="a name in full goes before a similar one"),
        pytest.param("Clinic West", "Clinic West", set(), set(), id="another clinic"),
        pytest.param("North Clinic", "", set(), set(), id="the same letters in another order"),
        pytest.param("The Ltd", "The Ltd", set(), set(), id="nothing but common words"),
    ],
)
def test_members_are_found_by_name(sender, text, as_sender, in_text):
    names = names_of("Clinic North", "Clinic North Annex", "Spa", "Lido", "The Ltd")
    assert names.find(sender, text) == (as_sender, in_text)


@pytest.mark.parametrize(("sender", "found"), [("Harbour Hotel Maxxxa", {1}), ("Harbour Hotel Mxxxxa", set())])
def test_similar_is_17_letters_of_20(sender, found):
    assert names_of("Harbour Hotel Marina").find(sender, "") == (found, set())


@pytest.mark.parametrize(("clinics", "found"), [(25, {1}), (26, set())])
def test_a_word_that_many_members_share_points_to_none(clinics, found):
    names = names_of("Clinic North", *(f"Clinic {number}" for number in range(1, clinics)))
    assert names.find("Clinic Nort", "") == (found, set())


@pytest.mark.parametrize(
    ("minor", "line", "member", "invoices", "score", "reasons"),
    [
        (1, {"text": REFERENCE}, 1, (FIRST,), 100, [f"reference matches {FIRST}"]),
        (100_00, {"text": REFERENCE}, 1, (FIRST,), 100, ["reference", f"outstanding on {FIRST}"]),
        (99_99, {"text": FIRST}, 1, (FIRST,), 50, [f"description refers to {FIRST}"]),
        (100_00, {"text": FIRST}, 1, (FIRST,), 90, ["description refers to", f"outstanding on {FIRST}"]),
        (140_00, {"text": f"{FIRST} {SECOND}"}, 1, (FIRST, SECOND), 90, ["description refers to", SECOND]),
        (40_00, {"text": FIRST}, 1, (FIRST,), 90, [f"description refers to {FIRST}", f"outstanding on {SECOND}"]),
        (5_00, {"text": SETTLED}, 1, (SETTLED,), 50, [f"description refers to {SETTLED}"]),
        (5_00, {"account": "CLINIC"}, 1, (), 55, ["from this account"]),
        (40_00, {"account": "CLINIC"}, 1, (SECOND,), 95, ["from this account", "outstanding on"]),
        (
            5_00,
            {"account": "CLINIC", "name": "Clinic North"},
            1,
            (),
            90,
            ["from this account", "sender's name matches"],
        ),
        (5_00, {"text": "dues m001"}, 1, (), 35, ["member's code"]),
        (5_00, {"text": "dues M-001"}, 1, (), 35, ["member's code"]),
        (250_00, {"text": "dues h-2"}, 2, (HOTEL,), 75, ["member's code", f"outstanding on {HOTEL}"]),
        (5_00, {"name": "Valley Spa", "text": "Valley Spa"}, 3, (), 35, ["sender's name matches"]),
        (5_00, {"text": "TRF VALLEY SPA"}, 3, (), 35, ["description contains the member's name"]),
        (140_00, {"name": "Clinic North"}, 1, (FIRST, SECOND), 75, ["sender's name matches", "outstanding on"]),
        (
            250_00,
            {"name": "Valley Spa", "text": "M003"},
            3,
            (SPA,),
            100,
            ["code", "sender's name matches", "outstanding on"],
        ),
        (100_00, {"text": "2026-0999"}, 1, (FIRST,), 30, [f"outstanding on {FIRST}"]),
        (5_00, {"text": FIRST, "name": "Valley Spa"}, 1, (FIRST,), 50, ["description refers to", "another member"]),
        (5_00, {"text": SPA, "name": "Clinic North"}, 3, (SPA,), 50, ["description refers to", "another member"]),
        (250_00, {"account": "GROUP"}, 2, (HOTEL,), 74, ["account", "outstanding on", "another member also matches"]),
        (5_00, {"account": "GROUP"}, 2, (), 55, ["account", "another member also matches"]),
    ],
)
def test_facts_add_up(minor, line, member, invoices, score, reasons):  # noqa: PLR0913, PLR0917 - columns
    found = proposal_for(minor, **line)
    is_doubted = "the sender's name matches another member's" in map(str, found.reasons)
    assert found == ProposedBooking(7, ((member, minor),), invoices, score, found.reasons, is_doubted=is_doubted)
    assert gives_reasons(found, reasons)


@pytest.mark.parametrize(
    ("minor", "text"),
    [
        pytest.param(5_00, "thank you M999", id="nothing points to a member"),
        pytest.param(250_00, "", id="two members owe this amount"),
        pytest.param(0, REFERENCE, id="no money"),
        pytest.param(-100_00, REFERENCE, id="money went out"),
    ],
)
def test_nothing_is_proposed(minor, text):
    assert proposal_for(minor, text) is None


def test_each_line_has_its_own_proposal():
    lines = [Received(1, -5_00, "charges"), Received(2, 100_00, "M001"), Received(3, 40_00, "M001")]
    found = propose(lines, INVOICES, MEMBERS, SENDERS)
    assert {line: proposal.invoices for line, proposal in found.items()} == {2: (FIRST,), 3: (SECOND,)}


@pytest.mark.parametrize(
    ("minor", "parts", "score", "reason"),
    [
        (390_00, ((1, 140_00), (2, 250_00)), 90, "matches the total for the invoices of 2 members"),
        (389_99, ((1, 389_99),), 50, "but the amount does not match their total"),
        (390_01, ((1, 390_01),), 50, "but the amount does not match their total"),
    ],
)
def test_one_transfer_for_several_members_is_split_only_when_exact(minor, parts, score, reason):
    found = proposal_for(minor, f"{FIRST}, {HOTEL}, {SECOND}")
    assert found == ProposedBooking(7, parts, (FIRST, HOTEL, SECOND), score, found.reasons)
    assert gives_reasons(found, [reason])
    assert gives_reasons(found, [HOTEL])


@pytest.mark.parametrize(
    ("owed", "minor", "paid"),
    [
        pytest.param([10, 10, 10], 10, [0], id="the oldest of equal ones"),
        pytest.param([10, 10, 10], 20, [0, 1], id="the two oldest"),
        pytest.param([10, 20, 30], 30, [2], id="one invoice before two"),
        pytest.param([10, 25, 30], 40, [0, 2], id="one is skipped"),
        pytest.param([10, 20], 31, [], id="no set makes it"),
        pytest.param([10] * 10, 100, range(10), id="all of ten"),
        pytest.param([10] * 11, 110, range(11), id="all of more than ten"),
    ],
)
def test_which_invoices_an_amount_pays(owed, minor, paid):
    # The numbers fall while the days rise: it is the due date that makes an invoice the oldest.
    invoices = [OpenInvoice(f"2026-{9999 - at}", 1, rest, DAY + timedelta(days=at)) for at, rest in enumerate(owed)]
    assert proposal_for(minor, "M001", invoices[::-1]).invoices == tuple(invoices[at].number for at in paid)


@pytest.mark.parametrize(
    ("score", "likely", "certain"), [(74, False, False), (75, True, False), (89, True, False), (90, True, True)]
)
def test_how_sure_a_proposal_is(score, likely, certain):
    proposal = ProposedBooking(7, ((1, 100),), (), score, ())
    assert (proposal.likely, proposal.certain) == (likely, certain)


def test_a_proposal_is_told_from_another_by_whose_money_it_is():
    assert ProposedBooking(7, ((1, 60), (2, 40)), (), 90, ()).key == "1=60,2=40"


def proposed(score, *members):
    return ProposedBooking(7, tuple((member, 100) for member in members), (FIRST,), score, ("the hint",))


@pytest.mark.parametrize(
    ("proposal", "score", "key"),
    [
        (None, 75, ",entry=9"),
        (proposed(30, 2), 75, ",entry=9"),
        (proposed(50, 2), 90, "2=100,entry=9"),
        (proposed(100, 1), 100, "1=100,entry=9"),
    ],
)
def test_an_unconfirmed_entry_of_its_amount_speaks_for_a_line(proposal, score, key):
    found = as_confirming(proposal, 7, Unconfirmed(9, DAY, "Payment", "1000", 100))
    assert found.score == score
    assert found.key == key


@pytest.mark.parametrize("sharing", [2, 3, 4])
def test_an_account_that_members_with_equal_debts_share_proves_nothing(sharing):
    members = [Known(key, f"G{key}", f"Branch {key}") for key in range(1, sharing + 1)]
    invoices = [OpenInvoice(f"2026-010{member.member_id}", member.member_id, 250_00, DAY) for member in members]
    senders = [Sender("GROUP", member.member_id) for member in members]
    proposal = propose([Received(7, 250_00, "", account="GROUP")], invoices, members, senders)[7]
    assert not proposal.likely
    assert proposal.reasons.count("another member also matches") == 1


def test_a_member_whose_named_invoice_is_paid_gets_no_part():
    assert proposal_for(250_00, f"Invoices {HOTEL} and {SETTLED}").parts == ((2, 250_00),)


def test_a_very_short_name_is_not_found_in_an_ordinary_word():
    members = [Known(1, "M001", "Spa")]
    invoices = [OpenInvoice(SPA, 1, 250_00, DAY)]
    assert propose([Received(7, 99_00, "spa weekend")], invoices, members, []) == {}


def test_a_sender_is_known_by_the_name_that_was_billed():
    members = [Known(2, "H-2", "Harbour Hotel", billing_name="Meridian Holdings"), MEMBERS[2]]
    proposal = propose([Received(7, 250_00, "", name="MERIDIAN HOLDINGS")], INVOICES, members, [])[7]
    assert proposal.likely
    assert proposal.parts == ((2, 250_00),)
