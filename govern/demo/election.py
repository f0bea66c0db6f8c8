"""Three candidates stand for two seats on the board at the coming assembly."""

from govern.demo.people import RECORDS
from govern.demo.record import Record
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Order, Standing
from govern.voting.votes.actions.motions import draft_motion

CANDIDATES = {"Elena Marsh": "M13", "Jonas Feld": "M17", "Ruta Vale": "M16"}
TEXT = """The terms of the two members of the board from college II end with this assembly.

College II elects two members for two years. Each member of the college marks up to two candidates; the two with the \
most marks are elected. A tie is settled by the lot drawn at opening."""


def plan(record: Record) -> None:
    title = "Election of two board members for hospitality and travel"
    record.world.timeline.add_on(-14, 10, lambda: prepare_election(record, title))


def prepare_election(record: Record, title: str, public_input: str = "") -> None:
    world = record.world
    clerk = world.staff(RECORDS)
    options = [
        OptionDraft(name, sponsor=world.members[code].name, college="II", user_id=world.person(name).id)
        for name, code in CANDIDATES.items()
    ]
    draft = ContestDraft(
        asked=OptionKind.PERSONS,
        method=Method.APPROVAL,
        options=options,
        seats=2,
        most=2,
        order=Order.RANDOM,
        electorate="II",
        reserved={"II": 2},
        body_id=world.bodies["BOARD"].id,
        public_input=public_input,
    )
    motion = draft_motion(clerk, title=title, text=TEXT, mover="Board", subjects=[])
    record.votes["election"] = prepare_contest(clerk, motion, record.profiles["board-election"], draft)

    for option in list_options(record.votes["election"].id):
        code = CANDIDATES[option.label]
        answer_nomination(world.delegate(code), option, Standing.ACCEPTED)
