"""What may be written on a ballot."""

import pytest

from govern.voting.votes.rules import ballots
from govern.voting.votes.rules.ballots import MOTION, BallotPaper, ContentKind
from tests.rules.voting.refusals import refusal, says

NAMES = ("Ana", "Bo", "Cy")
MARKS = BallotPaper(ContentKind.APPROVE, NAMES, most=2)
RANKS = BallotPaper(ContentKind.RANKING, NAMES, most=2)
EQUAL = BallotPaper(ContentKind.RANKING, NAMES, equal=True)
SCORES = BallotPaper(ContentKind.SCORES, NAMES, most=2, top=10)


def fields(query):
    sent = {}
    for pair in filter(None, query.split("&")):
        name, value = pair.split("=")
        sent.setdefault(name, []).append(value)
    return sent


@pytest.mark.parametrize(
    ("paper", "query", "stored", "numbers"),
    [
        (MOTION, "choice=no", b'{"choice":"no"}', []),
        (MARKS, "mark=3&mark=1", b'{"approve":[1,3]}', [1, 3]),
        (RANKS, "rank-1=2&rank-2=&rank-3= 1 ", b'{"ranking":[[3],[1]]}', [3, 1]),
        (EQUAL, "rank-3=1&rank-2=1&rank-1=9999", b'{"ranking":[[2,3],[1]]}', [2, 3, 1]),
        (SCORES, "score-3=10&score-1=0", b'{"scores":{"1":0,"3":10}}', [1, 3]),
    ],
)
def test_a_ballot_has_one_stored_form(paper, query, stored, numbers):
    content = ballots.read_fields(paper, fields(query))
    assert ballots.to_bytes(content) == stored
    assert ballots.numbers_of(content) == numbers
    assert not ballots.is_blank(content)
    assert ballots.padded(paper, content) == stored.ljust(64)
    assert ballots.parse(paper, stored.ljust(64)) == content


@pytest.mark.parametrize(("paper", "query"), [(MOTION, "choice=abstain"), (MARKS, ""), (RANKS, ""), (SCORES, "")])
def test_a_blank_ballot_is_always_allowed(paper, query):
    assert ballots.read_fields(paper, fields(query)) == ballots.blank(paper)
    assert ballots.is_blank(ballots.blank(paper))


LONG = "x" * 21


@pytest.mark.parametrize(
    ("paper", "query", "expected"),
    [
        (MOTION, "", "Choose For"),
        (MOTION, "choice=maybe", "Choose For"),
        (MOTION, "choice=yes&choice=no", "Choose For"),
        (MARKS, "mark=0", "There is no option '0'"),
        (MARKS, "mark=4", "There is no option '4'"),
        (MARKS, "mark=01", "There is no option '01'"),
        (MARKS, f"mark={LONG}", f"There is no option '{LONG[:20]}'"),
        (MARKS, "mark=2&mark=2", "Bo is marked twice"),
        (MARKS, "mark=1&mark=2&mark=3", "You marked 3 options. Mark no more than 2 of them."),
        (RANKS, "rank-4=1", "There is no option '4'"),
        (RANKS, "rank-2=1&rank-2=2", "Bo was submitted twice"),
        (RANKS, "rank-2=0", "Bo: '0' is not a valid rank"),
        (RANKS, f"rank-2={LONG}", f"Bo: '{LONG[:20]}' is not a valid rank"),
        (EQUAL, "rank-2=10000", "Bo: '10000' is not a valid rank"),
        (RANKS, "rank-1=1&rank-2=1", "Ana…Bo have the same rank (1)."),
        (RANKS, "rank-1=1&rank-2=3", "No option has rank 2, but one has rank 3."),
        (
            RANKS,
            "rank-1=1&rank-2=1&rank-3=3",
            "Ana…have the same rank (1)…No option has rank 2…You ranked 3 options. Rank no more than 2 of them.",
        ),
        (SCORES, "score-2=11", "Bo: '11' is not a valid score…from 0 to 10."),
        (SCORES, f"score-2={LONG}", f"Bo: '{LONG[:20]}' is not a valid score"),
        (SCORES, "score-1=1&score-2=1&score-3=1", "You scored 3 options. Score no more than 2 of them."),
    ],
)
def test_each_fault_is_named(paper, query, expected):
    assert says(refusal(ballots.read_fields, paper, fields(query)), expected)


@pytest.mark.parametrize(
    ("stored", "expected"),
    [
        (b'{"approve":[3,1]}', "This ballot is not in the expected format"),
        (b'{"approve":[1]}\n', "This ballot is not in the expected format"),
        (b'{"ranking":[1]}', "This ballot does not belong"),
        (b'{"approve":[1],"other":1}', "This ballot does not belong"),
        (b'{"approve":[true]}', "This ballot does not belong"),
        (b'{"approve":1}', "This ballot does not belong"),
    ],
)
def test_only_the_canonical_form_is_read(stored, expected):
    assert says(refusal(ballots.parse, MARKS, stored), expected)


TEN = tuple("ABCDEFGHIJ")


@pytest.mark.parametrize(
    ("paper", "longest"),
    [
        (MOTION, '{"choice":"abstain"}'),
        (BallotPaper(ContentKind.APPROVE, TEN, most=3), '{"approve":[8,9,10]}'),
        (BallotPaper(ContentKind.RANKING, TEN, most=2), '{"ranking":[[10],[9]]}'),
        (BallotPaper(ContentKind.SCORES, TEN, most=2, top=10), '{"scores":{"10":10,"9":10}}'),
    ],
)
def test_the_longest_ballot(paper, longest):
    assert ballots.largest(paper) == len(longest)
