"""Keep the record of whom a notice is owed to, and which mails carry it."""

from collections.abc import Iterable, Mapping

from sqlalchemy import and_, delete, exists, or_, select

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.services.notifications.models import Mail, NoticeMail, NoticeParty
from govern.services.notifications.queries import was_taken


def begin_notice(topic: str, names: Mapping[str, str]) -> None:
    """Note whom to tell from now on, with each party's name. This replaces an earlier notice of the topic."""
    db.session.execute(delete(NoticeMail).where(NoticeMail.topic == topic))
    db.session.execute(delete(NoticeParty).where(NoticeParty.topic == topic))
    add_parties(topic, names)


def add_parties(topic: str, names: Mapping[str, str]) -> None:
    """Note further parties to tell, each with its name. What is known of the others stays."""
    now = clock.now()
    rows = [{"topic": topic, "party": party, "name": name, "owed_since": now} for party, name in names.items()]
    if rows:
        db.session.execute(database.upsert_into(NoticeParty).on_conflict_do_nothing(), rows)


def follow_notice(topic: str, names: Mapping[str, str], addresses: Iterable[tuple[str, str]]) -> set[str]:
    """Bring a notice in step with who would get it today, and return the addresses that have not had it.

    ``names`` are today's parties, and ``addresses`` the (party, address) to which their mails would go. The caller
    writes to those that are returned, and notes the mails. A topic without a record is left without one.
    """
    known = set(db.session.scalars(select(NoticeParty.party).where(NoticeParty.topic == topic)))
    if not known:
        return set()
    add_parties(topic, {party: name for party, name in names.items() if party not in known})
    if gone := known.difference(names):
        db.session.execute(delete(NoticeParty).where(NoticeParty.topic == topic, NoticeParty.party.in_(gone)))

    # A mail that the server has refused counts too, because the page of undelivered emails sends it again.
    is_valid = or_(Mail.sent_at.is_(None), was_taken())
    carriers = select(Mail.to, Mail.key).join(NoticeMail, NoticeMail.mail_key == Mail.key)
    rows = db.session.execute(carriers.where(NoticeMail.topic == topic, is_valid))
    key_by_address = {to.lower(): key for to, key in rows}
    owed = set()
    had = []
    for party, address in addresses:
        if key := key_by_address.get(address.lower()):
            had.append((party, key))
        else:
            owed.add(address)
    # One mailbox may stand for a further member or seat by now.
    note_mails(topic, had)
    return owed


def note_mails(topic: str, mails: Iterable[tuple[str, str]]) -> None:
    """Note which queued mails carry a notice, given as (party, key of the mail)."""
    rows = [{"topic": topic, "party": party, "mail_key": key} for party, key in set(mails)]
    if rows:
        db.session.execute(database.upsert_into(NoticeMail).on_conflict_do_nothing(), rows)


def note_told_by(topic: str, party: str, name: str, mail_keys: Iterable[str]) -> None:
    """Note that one party has to be told, and which queued mails do that."""
    add_parties(topic, {party: name})
    note_mails(topic, [(party, key) for key in mail_keys])


def forget_carriers(topic: str, party: str) -> None:
    """Let the mails so far no longer count as telling this party, because they went to somebody else."""
    db.session.execute(delete(NoticeMail).where(NoticeMail.topic == topic, NoticeMail.party == party))


def note_mail_with_link(topic: str, party: str, link: str) -> None:
    """Note that the waiting mail with this personal link carries a notice, whatever else it is about."""
    keys = select(Mail.key).where(Mail.sent_at.is_(None), Mail.text.contains(link, autoescape=True))
    note_mails(topic, [(party, key) for key in db.session.scalars(keys)])


def forget_open_notices() -> None:
    """Drop the record of parties whose mails were waiting in a backup. They may have left in the time that is lost."""
    is_for_party = and_(NoticeMail.topic == NoticeParty.topic, NoticeMail.party == NoticeParty.party)
    has_mail = exists().where(is_for_party, Mail.key == NoticeMail.mail_key)
    is_waiting = has_mail.where(Mail.sent_at.is_(None), Mail.given_up_at.is_(None))
    db.session.execute(delete(NoticeParty).where(is_waiting, ~has_mail.where(was_taken())))
