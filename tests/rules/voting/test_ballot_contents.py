"""What is written on a ballot: read from plain fields with exact faults, one canonical form, one size."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.kernel.errors import InputError
from govern.voting.votes.rules import ballots
from govern.voting.votes.rules.ballots import BallotPaper, ContentKind

NAMES = ("Marsh", "Feld", "Vale")
RANKED = BallotPaper(ContentKind.RANKING, NAMES)
EQUAL = BallotPaper(ContentKind.RANKING, NAMES, equal=True)
MARKED = BallotPaper(ContentKind.APPROVE, NAMES, most=2)
SCORED = BallotPaper(ContentKind.SCORES, NAMES, top=5)


def ranks(*given):
    return {f"rank-{n}": [rank] for n, rank in enumerate(given, 1)}


def faults(paper, fields):
    with pytest.raises(InputError) as refused:
        ballots.read_fields(paper, fields)
    return refused.value.faults


@pytest.mark.parametrize(
    ("paper", "fields", "content"),
    [
        (RANKED, ranks("2", "", "1"), {"ranking": [[3], [1]]}),
        (RANKED, ranks("", "", ""), {"ranking": []}),
        (RANKED, {}, {"ranking": []}),
        (EQUAL, ranks("1", "3", "1"), {"ranking": [[1, 3], [2]]}),
        (MARKED, {"mark": ["3", "1"]}, {"approve": [1, 3]}),
        (MARKED, {}, {"approve": []}),
        (SCORED, {"score-2": ["5"], "score-1": [""], "score-3": ["0"]}, {"scores": {"2": 5, "3": 0}}),
        (ballots.MOTION, {"choice": ["abstain"]}, {"choice": "abstain"}),
    ],
)
def test_fields_become_one_content(paper, fields, content):
    assert ballots.read_fields(paper, fields) == content
    assert ballots.parse(paper, ballots.padded(paper, content)) == content


@pytest.mark.parametrize(
    ("paper", "fields", "said"),
    [
        (RANKED, ranks("1", "1", ""), "Marsh and Feld have the same rank (1)"),
        (RANKED, ranks("1", "3", ""), "No option has rank 2, but one has rank 3"),
        (RANKED, ranks("x", "", ""), "Marsh: 'x' is not a valid rank"),
        (RANKED, ranks("0", "", ""), "Marsh: '0' is not a valid rank"),
        (RANKED, ranks("-1", "", ""), "'-1' is not a valid rank"),
        (RANKED, {"rank-4": ["1"]}, "There is no option '4'"),
        (RANKED, {"rank-01": ["1"]}, "There is no option '01'"),
        (BallotPaper(ContentKind.RANKING, NAMES, most=1), ranks("1", "2", ""), "Rank no more than 1"),
        (MARKED, {"mark": ["1", "2", "3"]}, "You marked 3 options. Mark no more than 2"),
        (MARKED, {"mark": ["1", "1"]}, "Marsh is marked twice"),
        (MARKED, {"mark": ["9"]}, "There is no option '9'"),
        (SCORED, {"score-1": ["6"]}, "from 0 to 5"),
        (SCORED, {"score-1": ["²"]}, "from 0 to 5"),
        (ballots.MOTION, {}, "Choose For, Against or Abstain."),
        (ballots.MOTION, {"choice": ["yes", "no"]}, "Choose For, Against or Abstain."),
    ],
)
def test_each_slip_is_named(paper, fields, said):
    assert said in "\n".join(faults(paper, fields))


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"[]",
        b"{}",
        b"nul",
        b'{"approve":[1]}',
        b'{"ranking":[[1],[1]]}',
        b'{"ranking":[[1,2]]}',
        b'{"ranking":[[true]]}',
        b'{"ranking":[["1"]]}',
        b'{"ranking":[[]]}',
        b'{"ranking": [[1]]}',
        b'{"ranking":[[1.0]]}',
        b'{"ranking":[[1]],"approve":[]}',
        b'{"ranking":{"1":1}}',
        b'{"ranking":"yes"}',
        b"[" * 50_000,
        b"\xff",
    ],
)
def test_only_canonical_contents_are_parsed(data):
    with pytest.raises(InputError):
        ballots.parse(RANKED, data)


papers = st.builds(
    BallotPaper,
    kind=st.sampled_from([ContentKind.RANKING, ContentKind.APPROVE, ContentKind.SCORES]),
    labels=st.integers(1, 120).map(lambda n: tuple(f"Option {k}" for k in range(1, n + 1))),
    most=st.none() | st.integers(1, 9),
    top=st.integers(1, 100),
)


@given(papers, st.data())
def test_every_ballot_of_a_vote_has_the_same_size(paper, data):
    count = data.draw(st.integers(0, paper.limit))
    chosen = data.draw(st.permutations(range(1, len(paper.labels) + 1)))[:count]
    fields = {
        ContentKind.RANKING: {f"rank-{n}": [str(rank)] for rank, n in enumerate(chosen, 1)},
        ContentKind.APPROVE: {"mark": [str(n) for n in chosen]},
        ContentKind.SCORES: {f"score-{n}": [str(paper.top)] for n in chosen},
    }[paper.kind]
    content = ballots.read_fields(paper, fields)
    sealed = ballots.padded(paper, content)
    assert len(sealed) == len(ballots.padded(paper, ballots.blank(paper)))
    assert len(sealed) % ballots.PADDING == 0
    assert ballots.parse(paper, sealed) == content
    assert sorted(ballots.numbers_of(content)) == sorted(chosen)
