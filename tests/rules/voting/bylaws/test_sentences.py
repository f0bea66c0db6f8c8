"""Every parameter of a by-law changes what its sentences say; documents are read back to the same terms."""

from dataclasses import fields, replace
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.counting.rule import Colleges, Criterion, Quorum, Rule
from govern.kernel.errors import InputError
from govern.voting.bylaws.rules.sentences import Bylaw, compare, sentences
from govern.voting.bylaws.rules.terms import SecondCall, Terms, check_terms, parse_terms, rule_of_call

HALF, THIRD = Fraction(1, 2), Fraction(1, 3)
MEMBERS = Criterion("Members", "heads", "cast", HALF, "more_than")
RULE = Rule((MEMBERS,), quorum=(Quorum(share=HALF),))
PLAIN = Bylaw(RULE, Terms(), "heads", "General assembly", opening_days=14, review_days=15)
TERMS = {
    "majority": "valid",
    "repeat_tie": True,
    "ends_early": True,
    "ends_day_after": True,
    "purpose": "statutes",
    "electorate": "college:II",
    "outside_meeting": "all_agree",
    "binding": False,
    "member_cap": THIRD,
    "notice_days": 21,
    "least_days": 5,
    "most_days": 60,
    "consultation_days": 30,
    "mandate_number": True,
    "second_call": SecondCall(),
    "secrecy": "secret",
    "may_change": False,
    "voters_stand": True,
    "proxies": 2,
    "method": "approval",
    "declaring": "officer",
    "annulling": "chair",
    "contest_days": 14,
}
TOGETHER = {
    "day_kind": {"notice_days": 5},
    "seats": {"method": "approval"},
    "reserved": {"method": "approval", "seats": 3},
}
COUNTS = {
    "threshold": replace(RULE, criteria=(replace(MEMBERS, threshold=Fraction(2, 3)),)),
    "comparison": replace(RULE, criteria=(replace(MEMBERS, comparison="at_least"),)),
    "base": replace(RULE, criteria=(replace(MEMBERS, base="entitled"),)),
    "count": replace(RULE, criteria=(replace(MEMBERS, count="weight"),)),
    "within": replace(RULE, criteria=(replace(MEMBERS, within="college:I"),)),
    "of": replace(RULE, criteria=(replace(MEMBERS, of="no", comparison="at_most"),)),
    "more criteria": replace(RULE, criteria=(MEMBERS, replace(MEMBERS, name="Care", within="college:I"))),
    "no quorum": replace(RULE, quorum=()),
    "quorum share": replace(RULE, quorum=(Quorum(share=THIRD),)),
    "quorum number": replace(RULE, quorum=(Quorum(share=HALF, number=Fraction(25)),)),
    "whichever": replace(RULE, quorum=(Quorum(share=HALF, number=Fraction(25), whichever="less"),)),
    "each college": replace(RULE, quorum=(Quorum(share=HALF, within="each_college"),)),
    "quorum weight": replace(RULE, quorum=(Quorum(share=HALF, count="weight"),)),
    "colleges": replace(RULE, colleges=Colleges(2)),
    "blocking": replace(RULE, blocking_heads=4),
    "casting": replace(RULE, tie="casting_vote"),
    "cap": replace(RULE, category_cap=THIRD),
    "consent": replace(RULE, silence="consent"),
    "abstention": replace(RULE, silence="abstention"),
}
DAYS = {
    "opening_days": 30,
    "review_days": 0,
    "mandate_days": 30,
    "counting": "weight",
    "noun": "seats",
    "body": "Board",
}


@pytest.mark.parametrize("name", TERMS)
def test_each_term_changes_the_text(name):
    assert sentences(replace(PLAIN, terms=replace(Terms(), **{name: TERMS[name]}))) != sentences(PLAIN)


@pytest.mark.parametrize("name", TOGETHER)
def test_terms_that_speak_together_change_it_too(name):
    base = replace(Terms(), **TOGETHER[name])
    changed = {"day_kind": "working", "seats": 3, "reserved": (("II", 2),)}
    changed_terms = replace(base, **{name: changed[name]})
    assert sentences(replace(PLAIN, terms=changed_terms)) != sentences(replace(PLAIN, terms=base))


def test_a_vote_that_ends_with_the_last_ballot_promises_no_day_after():
    at_once = Terms(ends_early=True, may_change=False)
    both = replace(at_once, ends_day_after=True)
    check_terms(both)
    assert sentences(replace(PLAIN, terms=both)) == sentences(replace(PLAIN, terms=at_once))


def test_no_term_is_forgotten():
    assert {field.name for field in fields(Terms)} == TERMS.keys() | TOGETHER.keys()


def test_each_part_of_the_count_gives_a_text_of_its_own():
    texts = [tuple(sentences(replace(PLAIN, rule=rule))) for rule in (RULE, *COUNTS.values())]
    assert len(set(texts)) == len(texts)


@pytest.mark.parametrize("name", DAYS)
def test_each_day_and_name_changes_the_text(name):
    assert sentences(replace(PLAIN, **{name: DAYS[name]})) != sentences(PLAIN)


@pytest.mark.parametrize(
    "call",
    [
        SecondCall(after_days=7),
        SecondCall(opening_days=7),
        SecondCall(times=2),
        SecondCall(quorum=(Quorum(share=THIRD),)),
    ],
)
def test_each_part_of_a_second_call_changes_the_text(call):
    plain = replace(PLAIN, terms=replace(Terms(), second_call=SecondCall()))
    assert sentences(replace(PLAIN, terms=replace(Terms(), second_call=call))) != sentences(plain)


def test_a_version_is_compared_by_sentence():
    after = sentences(replace(PLAIN, terms=replace(Terms(), proxies=2)))
    changes = compare(sentences(PLAIN), after)
    assert [(op, text) for op, text in changes if op != "same"] == [
        ("removed", "Proxies are not allowed."),
        ("added", "One person may hold 2 proxies."),
        ("added", "A member's own ballot replaces its proxy's."),
    ]


def test_a_further_call_has_its_own_quorum():
    terms = replace(Terms(), second_call=SecondCall(quorum=(Quorum(share=THIRD),)))
    assert rule_of_call(RULE, terms, 1) == RULE
    assert rule_of_call(RULE, terms, 2).quorum == (Quorum(share=THIRD),)


@given(
    st.builds(
        Terms,
        purpose=st.sampled_from(["ordinary", "budget", "sanction"]),
        member_cap=st.none() | st.fractions(min_value=Fraction(1, 100), max_value=1, max_denominator=100),
        notice_days=st.integers(0, 100),
        second_call=st.none() | st.builds(SecondCall, st.integers(0, 60), st.integers(1, 60), times=st.integers(1, 3)),
        may_change=st.booleans(),
        annulling=st.sampled_from(["nobody", "chair", "appeal"]),
    )
)
def test_what_is_stored_is_read_back(terms):
    assert parse_terms(terms.to_dict()) == terms


@pytest.mark.parametrize(
    ("given_terms", "said"),
    [
        ({"least_days": 9, "most_days": 3}, r"\(9 days\) is longer than the maximum \(3 days\)"),
        ({"least_days": 9, "most_days": 1}, r"the maximum \(1 day\)"),
        ({"seats": 3}, "Choose an election method"),
        ({"method": "approval", "seats": 2, "reserved": (("II", 3),)}, "You cannot reserve more seats"),
        ({"electorate": "college:"}, "specify a college"),
        ({"member_cap": Fraction(0)}, "greater than 0"),
    ],
)
def test_contradictions_are_named(given_terms, said):
    with pytest.raises(InputError, match=said):
        check_terms(replace(Terms(), **given_terms))


@pytest.mark.parametrize("broken", [{"format": "x"}, {"format": "govern-terms/1", "proxy": 1}, {"notice_days": -1}])
def test_an_unknown_document_is_refused_with_its_place(broken):
    with pytest.raises(InputError, match="terms"):
        parse_terms(broken)
