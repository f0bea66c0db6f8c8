"""Whatever is asked and however ballots fall, ``govern count`` finds the stored result in an export."""

import json
from itertools import count

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from govern.counting.command import run
from govern.extensions import db
from govern.kernel.zips import unpack
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.services.audit.actions import seal
from govern.voting.bylaws.rules.choices import ONE_SEAT
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.contests import EQUAL_RANK_METHODS, ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.rules.ballots import ContentKind, blank
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import contests as contests_material
from tests.support import votes as story
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.ci

CODES = ("M02", "M06", "M12", "M13", "M17", "M20", "M23")
"""One member of each category, with 1 to 4 votes; none holds more than a third."""
shares = st.sampled_from(["0", "1/3", "1/2", "2/3", "3/4", "1"])
compared = st.sampled_from(["at_least", "more_than"])
counted = st.sampled_from(["heads", "weight"])
within = st.sampled_from([None, "college:I", "college:II"])
criteria = st.fixed_dictionaries(
    {
        "count": counted,
        "base": st.sampled_from(["cast", "present", "entitled"]),
        "within": within,
        "threshold": shares,
        "comparison": compared,
    }
)
quorums = st.fixed_dictionaries({"count": counted, "within": within, "share": shares, "comparison": compared})
motions = st.fixed_dictionaries(
    {
        "criteria": st.lists(criteria, min_size=1, max_size=2).map(
            lambda found: [each | {"name": f"Condition {nth}"} for nth, each in enumerate(found, 1)]
        ),
        "quorum": st.lists(quorums, max_size=2),
    },
    optional={"colleges": st.fixed_dictionaries({"needed": st.integers(1, 3), "threshold": shares})},
)
slow = settings(max_examples=10, suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
names = (f"r{number}" for number in count())


@pytest.fixture
def house(app, at_d, tmp_path):
    found = story.found(members=CODES)
    found.file = tmp_path / "vote.json"
    return found


def recounted(house, vote, method):
    """What the command prints for the exported ballots, and what the decision keeps."""
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        while seal():
            db.session.flush()
        data = build_bundle([decision], in_folders=False)
    assert verify(data).faults == []
    house.file.write_bytes(unpack(data)["vote.json"])
    status, out, told = run(str(house.file), method, as_json=True)
    assert (status, told) == (0, "")
    return json.loads(out), json.loads(decision.result)


@slow
@given(
    rule=motions,
    counting=counted,
    choices=st.lists(st.sampled_from([None, *Choice]), min_size=len(CODES), max_size=len(CODES)),
    recused=st.sampled_from(["", *CODES]),
)
@pytest.mark.slow
def test_a_motion(house, rule, counting, choices, recused):
    profile = story.adopt(house, rule, code=next(names), counting=counting)
    vote = story.open_now(house, story.prepare(house, profile), recusals={recused: "supplier"} if recused else {})
    for code, choice in zip(CODES, choices, strict=True):
        if choice is not None and code != recused:
            cast_ballot(house.delegate(code), vote, choice)
    counted, stored = recounted(house, vote, "motion")
    assert counted == stored


def ballot_of(draw, paper):
    """A ballot that this paper allows."""
    order = draw(st.permutations(range(1, len(paper.labels) + 1)))[: draw(st.integers(0, paper.limit))]
    if not order:
        return blank(paper)
    if paper.kind is ContentKind.APPROVE:
        return {"approve": sorted(order)}
    if paper.kind is ContentKind.SCORES:
        return {"scores": {str(number): draw(st.integers(1, paper.top)) for number in sorted(order)}}
    if paper.equal and draw(st.booleans()):
        return {"ranking": [sorted(order[:2]), *([number] for number in order[2:])]}
    return {"ranking": [[number] for number in order]}


@slow
@given(data=st.data(), method=st.sampled_from(Method), counting=counted)
@pytest.mark.slow
def test_a_vote_between_options(house, data, method, counting):
    projects = method is Method.EQUAL_SHARES
    options = [OptionDraft(name, cost_minor=projects * data.draw(st.integers(1, 900)) * 100) for name in "ABCD"]
    draft = ContestDraft(
        asked=OptionKind.PROJECTS if projects else OptionKind.PROPOSALS,
        method=method,
        options=options,
        seats=1 if projects or method in ONE_SEAT else data.draw(st.integers(1, 3)),
        top=5 if method is Method.SCORE else 0,
        budget_minor=100_000 * projects,
    )
    whole = method in {Method.STV_SCOTTISH, Method.STV_MEEK, *EQUAL_RANK_METHODS}
    vote = contests_material.prepare(house, draft, answered=False, counting="heads" if whole else counting)
    story.open_now(house, vote)
    paper = get_contest(vote.id).paper
    for code in CODES:
        if data.draw(st.booleans()):
            cast_content(house.delegate(code), vote.id, ballot_of(data.draw, paper))
    counted, stored = recounted(house, vote, method.value)
    assert counted == stored["count"]
