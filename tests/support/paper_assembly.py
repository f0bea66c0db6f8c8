"""The assembly of nine, of whom three have no delegate who signs in, as it is written up from a sign-in sheet."""

from datetime import timedelta

import lxml.html
from sqlalchemy import select

from govern.extensions import db
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.presence import count_register
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from tests.support import decided
from tests.support.assembly import NAMES, Assembly
from tests.support.meetings import START

INVITED = ("gil", "ines")
PAPER = "Letter of 27 November, in the files"


class PaperAssembly(Assembly):
    """Gil and Ines never accepted, and Jon's member has no delegate. Members are called by their delegate's name."""

    def __init__(self, app):
        super().__init__(app)
        self.members = {name: self.house[name].member_id for name in NAMES}
        for appointment in db.session.scalars(select(Appointment).where(Appointment.member_id.is_not(None))):
            if appointment.member_id in {self.members[name] for name in INVITED}:
                appointment.awaits = Awaits.PERSON
            elif appointment.member_id == self.members["jon"]:
                db.session.delete(appointment)
        db.session.flush()

    def two_days_later(self):
        self.now = START + timedelta(days=2)

    def line(self, name):
        """The key of the line that has this person's name."""
        return next(line.id for line in list_attendance(self.key) if line.name.lower() == name)

    def tick(self, *names):
        """Press "Here" in the rows of these members."""
        for name in names:
            lines = [line for line in list_attendance(self.key) if line.member_id == self.members[name]]
            press = {"mark": f"{lines[0].id} here"} if lines else {"member": f"{self.members[name]} here"}
            assert self.post("~/attendance", **press).status_code == 303

    def say(self, member, came, **fields):
        return self.post(f"~/attendance/members/{self.members[member]}", came=came, **fields)

    def send_colleague(self, member, name):
        assert self.say(member, "other", name=name).status_code == 303

    def give_proxy(self, member, holder):
        return self.say(member, "proxy", holder=self.line(holder), paper=PAPER)

    def close_list(self):
        assert self.post("~/attendance", rest="absent").status_code == 303

    def tick_second_call(self, **fields):
        return self.post("~/attendance/second-call", **{"second_call": "y"} | fields)

    def quorum(self):
        """(present or represented, entitled, needed), as the list shows them."""
        with self.at(0):
            quorum = count_register(self.meeting).quorums[0]
        return quorum.here, quorum.entitled, quorum.least

    def write(self, position=3, **fields):
        with self.at():
            return decided.write(self.staff, self.items[position - 1], **fields)

    def shown_to_confirmer(self):
        """The marks on the page of Irene, the chair."""
        page = lxml.html.fromstring(self.get("~/decisions", self.chair()).text)
        return {field.name: field.value for field in page.xpath("//input[starts-with(@name, 'seen')]")}

    def confirm(self, seen=None):
        return self.post("~/decisions", self.chair(), **seen or self.shown_to_confirmer())

    def chair(self):
        return self.app.test_client().as_user(self.house.people["irene"])

    def results(self):
        return [each.result for each in list_decided(self.key)]
