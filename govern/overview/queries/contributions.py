"""What a member gave to the cluster in a year, and what it had of it."""

from dataclasses import dataclass
from datetime import date

from sqlalchemy import select, true

from govern.extensions import db
from govern.finance.dues.queries.statements import Statement, get_statement
from govern.finance.dues.queries.tariffs import find_share
from govern.kernel import clock
from govern.meetings.queries.participation import attendance
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster
from govern.tasks.queries import tasks_done
from govern.voting.votes.queries.participation import participation


@dataclass(frozen=True, slots=True)
class Contribution:
    """A member's year. Pairs are (how many, of how many); amounts in minor units of ``currency``."""

    year: int
    currency: str
    statement: Statement
    invoiced_minor: int
    paid_minor: int
    relieved_minor: int
    weight: int
    votes: tuple[int, int]
    meetings: tuple[int, int]
    excused: int
    tasks: tuple[int, int]


def get_contribution(member: Member, year: int) -> Contribution:
    """The year until today, or the whole of a past one."""
    cluster = get_cluster()
    first, last = date(year, 1, 1), date(year, 12, 31)
    since, until = clock.start_of_day(first, cluster.zone), clock.end_of_day(last, cluster.zone)
    statement = get_statement(member, first, min(last, max(first, clock.today(cluster.zone))))
    share = find_share(member.id, year)
    votes = participation(member.id, since, until).subquery("votes")
    came = attendance(member.id, since, until).subquery("meetings")
    tasks = tasks_done(member.id, first, last).subquery("tasks")
    columns = (votes.c.done, votes.c.given, came.c.done, came.c.given, tasks.c.done, tasks.c.given, came.c.excused)
    together = votes.join(came, true()).join(tasks, true())  # one row each
    row = tuple(db.session.execute(select(*columns).select_from(together)).one())
    paid = sum(line.minor for line in statement.movements if line.kind in {"payment", "returned"})
    return Contribution(
        year=year,
        currency=cluster.currency,
        statement=statement,
        invoiced_minor=sum(line.minor for line in statement.movements) - paid,
        paid_minor=-paid,
        relieved_minor=share.assessment.relieved_minor if share else 0,
        weight=share.votes if share else 0,
        votes=(row[0], row[1]),
        meetings=(row[2], row[3]),
        excused=row[6],
        tasks=(row[4], row[5]),
    )
