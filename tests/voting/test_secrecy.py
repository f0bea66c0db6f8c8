"""Secret votes from the key to the count, on both engines."""

import json
from base64 import b64decode
from random import SystemRandom

import pytest

from govern.counting.command import run
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.zips import unpack
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.overview.rules.verification.secret_ballots import secret_faults
from govern.services.audit.actions import seal
from govern.voting.elections.queries.counting import contest_result_of
from govern.voting.secret_ballots.actions.casting import seal_ballot
from govern.voting.secret_ballots.actions.ceremony import give_share
from govern.voting.secret_ballots.actions.destruction import destroy_remains
from govern.voting.secret_ballots.actions.keys import derive_key, name_holders, set_passphrase
from govern.voting.secret_ballots.models import KeyHolder, OpenedBallot, SealedBallot
from govern.voting.secret_ballots.queries.boxes import find_box, list_holders
from govern.voting.secret_ballots.queries.checks import check_boxes
from govern.voting.secret_ballots.queries.receipts import list_commitments
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.declaring import declare, declare_due
from govern.voting.votes.queries.counting import count_bytes, count_file, groups_of, result_of, turnout_of
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import contests as contests_material
from tests.support import secrecy as secret
from tests.support import votes as story
from tests.support.client import refused_by_database
from tests.support.secrecy import PASSPHRASE, SECRET, cast, give
from tests.support.votes import cast_ballot

pytestmark = [pytest.mark.usefixtures("app", "at_d"), pytest.mark.postgresql_in_all]
ANSWERS = {"M01": "yes", "M02": "yes", "M03": "yes", "M05": "no", "M06": "abstain", "M13": "yes"}


@pytest.fixture
def house(app, at_d, monkeypatch):
    secret.quick(monkeypatch)
    return story.found(board=True)


def cast_all(house, vote, answers=ANSWERS):
    return {code: cast(house, vote, code, answer) for code, answer in answers.items()}


def test_a_secret_motion_is_cast_opened_and_counted(house, tmp_path):
    vote = secret.opened(house, story.simple(quorum=[{"count": "heads", "number": 6}]))
    cast_all(house, vote)
    assert turnout_of(vote).heads == 6
    with story.after_closing(vote):
        assert give(vote, house.staff)
        result = result_of(vote)
        assert (result.criteria[0].yes, result.criteria[0].no, result.criteria[0].abstain) == (4, 1, 1)
        assert result.outcome == "adopted"
        decision = declare(house.staff, vote)
        path = tmp_path / "vote.json"
        path.write_bytes(count_bytes(vote))
        status, out, told = run(str(path), "motion", as_json=True)
        assert (status, told) == (0, "")
        assert json.loads(out) == json.loads(decision.result)


def test_a_ballot_is_replaced_until_closing_and_counted_once(house):
    vote = secret.opened(house)
    first = cast(house, vote, "M01", "no")
    second = cast(house, vote, "M01", "yes")
    cast(house, vote, "M02", "yes")
    assert first != second
    with story.after_closing(vote):
        assert len(list_commitments(vote)) == 2
        with pytest.raises(RuleBrokenError, match="closed"):
            cast(house, vote, "M03", "yes")
        give(vote, house.staff)
        assert result_of(vote).criteria[0].yes == 2


def test_nothing_can_be_counted_or_declared_while_the_box_is_sealed(house):
    vote = secret.opened(house)
    cast_all(house, vote)
    with pytest.raises(RuleBrokenError, match="can only be opened once it has closed"):
        give(vote, house.staff)
    with story.after_closing(vote):
        assert declare_due() == 0
        for read in (result_of, count_file, groups_of):
            with pytest.raises(RuleBrokenError, match="not been opened yet"):
                read(vote)
        with pytest.raises(RuleBrokenError, match="not been opened yet"):
            declare(house.staff, vote)


def test_before_closing_no_column_of_the_database_holds_an_answer(house):
    vote = secret.opened(house)
    cast_all(house, vote)
    told = set()
    for table in db.metadata.sorted_tables:
        for row in db.session.execute(table.select()):
            told |= {str(value) for value in row if "yes" in str(value).split('"')}
    assert not {text for text in told if "choice" in text}
    sealed_sizes = set(db.session.scalars(db.select(db.func.length(SealedBallot.sealed))))
    assert sealed_sizes == {find_box(vote.id).size + 48}


def test_a_wrong_passphrase_changes_nothing(house):
    vote = secret.opened(house)
    cast_all(house, vote)
    with story.after_closing(vote):
        with pytest.raises(InputError, match="not the passphrase"):
            give(vote, house.staff, f"{PASSPHRASE} 1")
        with pytest.raises(NotAllowedError, match="not a key holder"):
            give_share(house.delegate("M01"), vote, b"k" * 32)
        assert find_box(vote.id).opened_at is None
        assert db.session.scalars(db.select(db.func.count()).select_from(SealedBallot)).one() == len(ANSWERS)


def test_two_of_three_trustees_open_and_one_cannot(house):
    holders = secret.trustees("Ann", "Ben", "Cia")
    vote = secret.opened(house, holders=holders, needed=2)
    cast_all(house, vote)
    with story.after_closing(vote):
        assert not give(vote, holders[2], f"{PASSPHRASE} 2")
        assert not give(vote, holders[2], f"{PASSPHRASE} 2")
        assert find_box(vote.id).opened_at is None
        assert give(vote, holders[0], f"{PASSPHRASE} 0")
        assert result_of(vote).criteria[0].yes == 4
        kept = db.session.scalars(db.select(KeyHolder)).all()
        assert {(each.salt, each.public_key, each.share, each.given) for each in kept} == {("", "", "", "")}


def test_without_its_passphrases_a_vote_is_withdrawn_until_its_ballots_are_opened(house):
    lost, known = secret.opened(house), secret.opened(house, code="other")
    cast_all(house, lost)
    with story.after_closing(lost):
        give(known, house.staff)
        with pytest.raises(RuleBrokenError, match="can no longer be withdrawn"):
            withdraw_vote(house.staff, known, reason="The result is not liked.")
        withdraw_vote(house.staff, lost, reason="The passphrase is lost.")
        with pytest.raises(RuleBrokenError, match="can only be opened once it has closed"):
            give(lost, house.staff)
        db.session.commit()
        assert destroy_remains() == 2
        assert db.session.scalars(db.select(SealedBallot)).all() == []
        assert {each.share for each in db.session.scalars(db.select(KeyHolder))} == {""}
        assert check_boxes().faults == []


def test_opening_asks_for_the_key_first(house):
    vote = secret.prepared(house)
    with pytest.raises(RuleBrokenError, match="Choose the key holders first"):
        story.open_now(house, vote)
    name_holders(house.staff, vote, [house.staff.user_id], needed=1)
    with pytest.raises(RuleBrokenError, match="must set a passphrase"):
        story.open_now(house, vote)
    set_passphrase(house.staff, vote, derive_key(PASSPHRASE))
    story.open_now(house, vote)
    assert find_box(vote.id).public_key
    with pytest.raises(RuleBrokenError, match="is open"):
        name_holders(house.staff, vote, [house.staff.user_id], needed=1)


def test_naming_holders_again_keeps_who_is_ready(house):
    ann, ben = secret.trustees("Ann", "Ben")
    vote = secret.locked_up(house, secret.prepared(house), [ann])
    name_holders(house.staff, vote, [ann.user_id, ben.user_id], needed=2)
    assert [(each.user.name, each.ready_at is None) for each in list_holders(vote.id)] == [
        ("Ann", False),
        ("Ben", True),
    ]
    for people, needed in (([], 1), ([ann.user_id, ann.user_id], 1), ([ann.user_id], 2)):
        with pytest.raises(InputError):
            name_holders(house.staff, vote, people, needed=needed)


@pytest.mark.parametrize(
    ("rule", "given", "why"),
    [
        (story.BUDGET, {"counting": "weight"}, "every ballot must carry the same weight"),
        (story.STANDARD, {}, "colleges are counted separately"),
        (story.simple(tie="casting_vote"), {"body": "board"}, "a secret ballot cannot show"),
    ],
)
def test_what_a_secret_ballot_cannot_say_is_refused_at_opening(house, rule, given, why):
    body = {"body": house.board} if "body" in given else {}
    vote = secret.locked_up(house, secret.prepared(house, rule, **given | body))
    with pytest.raises(RuleBrokenError, match=why):
        story.open_now(house, vote)


def test_a_named_ballot_cannot_be_cast_in_a_secret_vote(house):
    vote = secret.opened(house)
    with pytest.raises(RuleBrokenError, match="is secret"):
        cast_ballot(house.delegate("M01"), vote, Choice.YES)


def test_one_person_does_not_vote_for_two_electors_and_who_has_no_vote_is_told(house):
    vote = secret.opened(house, body=house.board)
    cast(house, vote, "M01", "yes")
    house.holders["M03"] = house.holders["M01"]
    with pytest.raises(RuleBrokenError, match="Each person can vote only once"):
        cast(house, vote, "M03", "yes")
    with pytest.raises(NotAllowedError):
        seal_ballot(house.delegate("M20"), vote.id, {"choice": "yes"})


def test_what_cannot_be_read_is_counted_as_invalid(house):
    vote = secret.opened(house, story.simple(quorum=[{"count": "heads", "number": 3}]))
    for code in ("M01", "M02", "M03"):
        cast(house, vote, code, "yes")
    rows = db.session.scalars(db.select(SealedBallot).order_by(SealedBallot.elector_id)).all()
    rows[0].sealed = rows[1].sealed  # a copy of another's ballot is not a ballot
    db.session.flush()
    with story.after_closing(vote):
        give(vote, house.staff)
        box, result = find_box(vote.id), result_of(vote)
        assert box.invalid == 1
        assert (result.criteria[0].yes, result.quorum[0].took_part) == (2, 3)


def test_two_board_seats_elected_secretly(house):
    draft = contests_material.board_election(house)
    vote = contests_material.prepare(house, draft, terms=SECRET)
    story.open_now(house, secret.locked_up(house, vote))
    marks = {"M13": ("Elena Marsh", "Jonas Feld"), "M14": ("Elena Marsh",), "M15": (), "M17": ("Jonas Feld",)}
    for code, names in marks.items():
        secret.mark(house, vote, code, *names)
    with story.after_closing(vote):
        give(vote, house.staff)
        result = contest_result_of(vote)
        assert result.count.figures["totals"] == {"Elena Marsh": "2", "Jonas Feld": "2", "Ruta Vale": "0"}
        assert result.outcome == "elected"
        assert declare(house.staff, vote).outcome == "elected"


def test_opened_ballots_stand_in_an_order_by_lot_and_never_change(house, monkeypatch):
    shuffled = []
    monkeypatch.setattr(SystemRandom, "shuffle", lambda _self, found: shuffled.append(list(found)))
    vote = secret.opened(house)
    cast_all(house, vote)
    with story.after_closing(vote):
        give(vote, house.staff)
    assert len(shuffled) == 1
    stored = db.session.scalars(db.select(OpenedBallot.content).order_by(OpenedBallot.position)).all()
    assert stored == shuffled[0]
    with refused_by_database("never change"):
        db.session.execute(db.update(OpenedBallot).values(content='{"choice":"no"}'))
    db.session.rollback()


def test_what_was_deleted_leaves_the_files_in_the_workers_next_round(house):
    vote = secret.opened(house)
    cast_all(house, vote)
    with clock.frozen_at(vote.closes_at):
        give(vote, house.staff)
        db.session.commit()
        assert destroy_remains() == 1
        assert find_box(vote.id).destroyed_at == clock.now()
        db.session.rollback()
        assert destroy_remains() == 0


@pytest.mark.parametrize("kind", ["motion", "options"])
def test_the_export_of_a_secret_vote_is_recomputed_and_an_altered_content_found(house, kind):
    if kind == "motion":
        vote = secret.opened(house)
        cast_all(house, vote)
    else:
        vote = contests_material.prepare(house, contests_material.board_election(house), terms=SECRET)
        story.open_now(house, secret.locked_up(house, vote))
        secret.mark(house, vote, "M13", "Elena Marsh", "Jonas Feld")
        secret.mark(house, vote, "M14", "Elena Marsh")
    with story.after_closing(vote):
        give(vote, house.staff)
        decision = declare(house.staff, vote)
        seal()
        data = build_bundle([decision], in_folders=False)
        report = verify(data)
        assert not report.faults
        files = unpack(data)
        told = json.loads(files["sealed.json"])
        assert len(told["receipts"]) == len(told["contents"])
        altered = '{"choice":"no"}' if kind == "motion" else '{"approve":[]}'
        # They stand in an order by lot, so the first may already say what the altered one would.
        place = next(at for at, content in enumerate(told["contents"]) if content != altered)
        told["contents"][place] = altered
        files["sealed.json"] = json.dumps(told).encode()
        assert list(secret_faults(files, "", vote.id, _entries(files)))


def _entries(files):
    return [json.loads(b64decode(entry["payload"])) for entry in json.loads(files["audit.json"])["entries"]]
