"""The question beside the attendance: for whom did each substitute stand in?"""

from collections.abc import Mapping, Sequence

from flask_babel import gettext as _
from werkzeug.datastructures import MultiDict
from wtforms import Form, SelectField

from govern.meetings.models import Attendance
from govern.meetings.queries.attendance import find_replaced
from govern.meetings.rules.marks import Typed
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import SeatFacts
from govern.web.choices import SelectChoice

SUBSTITUTE_PREFIX = "substitute"


class SubstituteForm(Form):
    holder = SelectField(coerce=int)

    def __init__(self, line: Attendance, holders: Sequence[Attendance], typed: Typed) -> None:
        stored = find_replaced(line)
        prefix = f"{SUBSTITUTE_PREFIX}{line.id}"
        super().__init__(MultiDict[str, str](typed), prefix=prefix, holder=stored.id if stored else 0)
        self.line = line
        self.holders = holders
        self.holder.label.text = _("Did %(name)s vote in place of somebody else?", name=line.name)
        self.holder.choices = [SelectChoice(0, _("No")), *(SelectChoice(each.id, each.name) for each in holders)]

    @property
    def chosen(self) -> Attendance | None:
        return next((each for each in self.holders if each.id == self.holder.data), None)


def make_substitute_forms(
    lines: Sequence[Attendance], seats: Mapping[Seat, SeatFacts], typed: Typed
) -> list[SubstituteForm]:
    """Return a form for each person whose seat had no vote."""
    without_vote = {seat.id for seat, facts in seats.items() if not facts.votes}
    # The chair's seat may have a casting vote, which no substitute inherits.
    replaceable = {seat.id for seat, facts in seats.items() if facts.votes and not facts.is_chair}
    holders = [line for line in lines if line.seat_id in replaceable]
    return [SubstituteForm(line, holders, typed) for line in lines if line.seat_id in without_vote]
