"""Owing a party a notice, and starting its days once it is told."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date

from govern.conduct.models import Case, CaseEntry, CaseNotice
from govern.conduct.queries.days import days_if_told
from govern.conduct.queries.people import has_address
from govern.conduct.rules.terms import PARTIES, READERS, Occasion, Reach, Side
from govern.services.cluster.queries import today_here


def give_notice(case: Case, entry: CaseEntry, sides: Iterable[Side], occasion: Occasion) -> None:
    """Note that these parties must be told of an entry. The emails are written when the change is complete."""
    for side in sorted(case.parties.intersection(sides)):
        if occasion is Occasion.NEWS and any(notice.side is side for notice in entry.notices):
            continue
        if has_address(case, side):
            reach = Reach.SENDING
        elif case.can_post_to(side):
            reach = Reach.UNREACHED
        else:
            # Somebody who gave no address and wrote no letter follows the case by the private link alone.
            continue
        entry.notices.append(CaseNotice(side=side, occasion=occasion, reach=reach))


def give_news(case: Case, entry: CaseEntry) -> None:
    """Note that the parties who can read an entry must hear of it, though it gives them no days."""
    readers = PARTIES & READERS[entry.circle]
    if not case.told:
        readers -= {Side.MEMBER}
    give_notice(case, entry, readers, Occasion.NEWS)


def note_told(case: Case, notices: Sequence[CaseNotice], reach: Reach, on: date | None = None) -> None:
    """Record that these notices have reached their party, and give it its full days from then."""
    on = on or today_here()
    for notice in notices:
        before = days_if_told(case, [], on)
        after = days_if_told(case, [notice], on)
        case.due_on = after.due_on
        case.appeal_by = after.appeal_by
        case.newest_report.preview_by = after.preview_by
        if notice.entry.day is not None and after != before:
            days = {Occasion.APPEAL: after.appeal_by, Occasion.REPORT: after.preview_by}
            notice.entry.day = days.get(notice.occasion, after.due_on)
        notice.reach = reach
        notice.told_on = on


def drop_notices(case: Case, occasions: Collection[Occasion], side: Side | None = None) -> None:
    """Stop waiting to tell anybody, or this side, of something that no longer asks anything of them."""
    for notice in case.list_untold(side):
        if notice.occasion in occasions:
            notice.reach = Reach.DROPPED
