"""What the public reads of cases."""

from collections import defaultdict
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, Select, or_, select
from sqlalchemy.orm import joinedload

from govern.conduct.models import Case, Charge, Reported
from govern.conduct.queries.days import publish_by_of
from govern.conduct.queries.notices import has_untold_member
from govern.conduct.rules.reports import is_named
from govern.conduct.rules.terms import Occasion, Report, Rung
from govern.extensions import db
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs


class PublishedRuling(NamedTuple):
    """One final ruling as the public reads it: on the complaint, or ``on_undertaking`` that was said to be broken.

    ``text`` is empty where only the result is public. ``former_rung`` is what was published before ``corrected_on``.
    """

    on_undertaking: bool
    published_on: date
    updated_on: date
    rung: Rung
    text: str
    under_appeal: bool
    corrected_on: date | None
    former_rung: int | None


class CaseReport(NamedTuple):
    """The rulings that are published under one number, the oldest first.

    ``member_id`` and ``member``: None where it is not named, or no longer. ``merged_into`` names its successor.
    """

    number: str
    rulings: list[PublishedRuling]
    charges: list[Charge]
    cleared: list[Charge]
    member_id: int | None
    member: str | None
    merged_into: str | None = None

    @property
    def clause(self) -> str:
        return "; ".join(charge.clause for charge in self.charges)

    @property
    def words(self) -> str:
        return "\n".join(charge.words for charge in self.charges)

    @property
    def published_on(self) -> date:
        return min(ruling.published_on for ruling in self.rulings)

    @property
    def updated_on(self) -> date:
        return max(ruling.updated_on for ruling in self.rulings)

    @property
    def corrected_on(self) -> date | None:
        return max((ruling.corrected_on for ruling in self.rulings if ruling.corrected_on), default=None)

    @property
    def rung(self) -> Rung:
        return max(ruling.rung for ruling in self.rulings)

    @property
    def text(self) -> str:
        return "\n\n".join(ruling.text for ruling in self.rulings if ruling.text)

    @property
    def under_appeal(self) -> bool:
        return any(ruling.under_appeal for ruling in self.rulings)


def _naming_rung(reported: Reported) -> int:
    # A member that a report has named is named in its correction too, or nobody would learn that it was cleared.
    return max(reported.measure, reported.former_rung or 0)


def names_member(reported: Reported) -> bool:
    """Return whether this report names the member, did so, or will."""
    return _naming_rung(reported) >= Rung.REPRIMAND


def names_member_on(reported: Reported, day: date) -> bool:
    return is_named(_naming_rung(reported), reported.published_on or day, day)


def reports_of(case: Case, today: date, *, preview: bool = False) -> list[CaseReport]:
    """Return what the public reads of a case today. A ``preview`` has the text that is shown to the parties too."""
    by_number = defaultdict(list)
    for reported in case.reports:
        if reported.is_public or (preview and reported.report is Report.SHOWN):
            by_number[case.number_of(reported)].append(reported)
    # Beside a measure stand only the clauses that were broken.
    charges = case.list_broken() or case.charges
    cleared = [charge for charge in case.charges if charge not in charges]
    reports = []
    for number, together in by_number.items():
        # A ruling whose time of naming is over does not stand beside one that still names the member.
        named = [reported for reported in together if names_member_on(reported, today)]
        rulings = [_ruling_of(case, reported, today, preview=preview) for reported in named or together]
        # The clause would lead from a report that stands apart to the one that it is kept apart from.
        stands_apart = number != case.number_of(case)
        report = CaseReport(
            number=number,
            rulings=rulings,
            charges=[] if stands_apart else charges,
            cleared=[] if rulings[0].on_undertaking else cleared,
            member_id=case.member_id if named else None,
            member=case.member.name if named else None,
        )
        reports.append(report)
    return reports


def _ruling_of(case: Case, reported: Reported, today: date, *, preview: bool) -> PublishedRuling:
    published_on = reported.published_on or today
    has_text = reported.report is Report.PUBLISHED or (preview and reported.report is Report.SHOWN)
    return PublishedRuling(
        on_undertaking=reported is not case,
        published_on=published_on,
        updated_on=reported.revised_on or published_on,
        rung=Rung(reported.measure),
        text=reported.report_text if has_text else "",
        under_appeal=reported is case.newest_report and is_under_appeal(case),
        corrected_on=None if reported.former_rung is None else reported.notice_on,
        former_rung=reported.former_rung,
    )


def is_under_appeal(case: Case) -> bool:
    """Return whether the ruling of the newest report is appealed. Of any other ruling the public knows nothing."""
    ruling = case.appealed
    if ruling is None or ruling.final_on is None:
        return False
    # The finding that an undertaking was kept has no report.
    return bool(ruling.rung) or not ruling.round


def list_due_to_publish(case: Case) -> list[Reported]:
    """Return the reports whose result Govern will publish itself after their ``publish_by``."""
    due = [reported for reported in case.reports if reported.publish_by]
    # A name cannot be taken back, and no report can be written or withheld until the appeal is decided.
    if is_under_appeal(case) and case.newest_report in due:
        due.remove(case.newest_report)
    return due


def find_publication_day(case: Case) -> date | None:
    """Return the day after which Govern will next publish a result of this case itself."""
    due = list_due_to_publish(case)
    return publish_by_of(case, due[0]) if due else None


def may_be_guessed(case: Case) -> bool:
    """Return whether an anonymous report of this case is public, while another names the member or will."""
    standing = [reported for reported in case.reports if reported.report is not Report.KEPT_BACK]
    has_anonymous = any(reported.is_public and not names_member(reported) for reported in standing)
    return has_anonymous and any(map(names_member, standing))


def _select_with_reports(wanted: ColumnElement[bool]) -> Select[Case]:
    return select(Case).where(wanted).options(joinedload(Case.further_clauses), joinedload(Case.later_reports))


def list_reports(today: date) -> list[CaseReport]:
    """Return the published reports, results and corrections, the newest first."""
    may_be_public = or_(Case.report == Report.PUBLISHED, Case.notice_on.is_not(None), Case.round > 0)
    cases = db.session.scalars(_select_with_reports(may_be_public).options(joinedload(Case.member))).unique()
    reports = [report for case in cases for report in reports_of(case, today)]
    # Within a day by number, so that the order does not show which reports are of one case.
    reports.sort(key=lambda report: report.number)
    reports.sort(key=lambda report: report.rulings[-1].published_on, reverse=True)
    heirs = list_heirs(today) if reports else {}
    if not heirs:
        return reports
    names = dict(db.session.execute(select(Member.id, Member.name).where(Member.id.in_(heirs.values()))).all())
    successors: dict[int | None, str] = {member_id: names[heir_id] for member_id, heir_id in heirs.items()}
    return [report._replace(merged_into=successors.get(report.member_id)) for report in reports]


def list_broken_standards(today: date) -> set[tuple[int, int | None]]:
    """Return (member, standard) for each final measure for which a report names the member, or would if it were out."""
    grave = _select_with_reports(Case.rung >= Rung.REPRIMAND.value)
    with_untold = grave.add_columns(has_untold_member(Case.id, {Occasion.RESULT}))
    broken = set()
    for case, is_untold in db.session.execute(with_untold).unique():
        for reported in case.reports:
            if is_untold and reported is case.newest_report and not _was_public_measure(case):
                continue
            since = reported.published_on or case.final_on or today
            if is_named(reported.measure, since, today):
                broken |= {(case.member_id, charge.standard_id) for charge in case.list_broken()}
    return broken


def _was_public_measure(case: Case) -> bool:
    """Return whether the newest report had a public measure before the last ruling, as it can after a late appeal."""
    ruling = case.told_rulings[-1]
    if ruling.round and not ruling.rung:
        # The undertaking was kept, so the report is that of an earlier round.
        return True
    appealed = case.find_appealed(ruling)
    return appealed is not None and appealed.final_on is not None and appealed.rung >= Rung.REPRIMAND
