"""The emails of a round. None holds a member's figure."""

from collections.abc import Iterator
from datetime import date, time

from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.patients.models import PatientNote, PatientRound
from govern.patients.queries.answers import list_staff_ids
from govern.patients.queries.rounds import AskedMember, list_asked, round_topic
from govern.patients.rules.figures import NIGHTS_MEAN, PATIENTS_MEAN
from govern.people.accounts.actions.login import accepting_button, link_for_invited
from govern.people.accounts.actions.mails import link_accepts
from govern.services.cluster.queries import get_cluster, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.notices import add_parties, note_mails
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Part
from govern.tasks.mails.readers import Reader, readers_for_member


def list_readers(patient_round: PatientRound, today: date) -> Iterator[tuple[AskedMember, Reader]]:
    """Yield each member that is asked, with each person who can answer for it or is invited to."""
    staff_ids = list_staff_ids(today)
    for member in list_asked(patient_round.year, patient_round.question, today):
        for reader in readers_for_member(member.member_id).values():
            if reader.user.id not in staff_ids:
                yield member, reader


def list_unreached(patient_round: PatientRound, today: date) -> list[str]:
    """Return the names of the members that still have to answer, and have nobody to write to."""
    reached = {member.member_id for member, _reader in list_readers(patient_round, today)}
    asked = list_asked(patient_round.year, patient_round.question, today)
    return [member.name for member in asked if member.answered_at is None and member.member_id not in reached]


def ask_members(patient_round: PatientRound, today: date) -> None:
    """Ask those who have not answered. Each gets one email for each last day that the round has had."""
    question = patient_round.question
    year = str(patient_round.year)
    occasion = f"{patient_round.opened_at:%Y%m%d%H%M%S%f}:{year}:{question.closes_on}"
    mails = []
    for member, reader in list_readers(patient_round, today):
        if member.answered_at is not None:
            continue
        key = f"patients-asked:{occasion}:{member.member_id}:{reader.user.id}"
        mails.append((party_of(member.member_id, None), key))
        with translated_for(reader.user):
            text: list[Part] = [
                _(
                    "Submit the %(year)s figures for %(member)s by %(day)s. It takes about two minutes.",
                    member=member.name,
                    year=year,
                    day=question.closes_on,
                )
            ]
            if member.category_id in question.patient_categories:
                text.append(_("Patients: %(meaning)s", meaning=PATIENTS_MEAN))
            if member.category_id in question.night_categories:
                text.append(_("Nights: %(meaning)s", meaning=NIGHTS_MEAN))
            text.append(
                _("Govern does not show your figures to any other member or to the secretariat. It shows only totals.")
            )
            if reader.invitation:
                text.append(link_accepts(reader.invitation))
            queue_mail(
                key=key,
                to=reader.user.email,
                subject=_("Your %(year)s figures for patients from abroad", year=year),
                text=text,
                button=(_("Submit your figures"), _link_to_answer(patient_round, reader)),
                user_id=reader.user.id,
                secret=reader.invitation is not None,
            )
    asked = list_asked(patient_round.year, question, today)
    add_parties(round_topic(patient_round), {party_of(member.member_id, None): member.name for member in asked})
    note_mails(round_topic(patient_round), mails)


def _link_to_answer(patient_round: PatientRound, reader: Reader) -> str:
    """Return the link to the form. For somebody who is only invited, it also accepts the invitation."""
    path = f"/patients/{patient_round.year}/answer"
    if reader.invitation is None:
        return link(path, reader.role)
    expires_at = clock.at_local(patient_round.closes_on, time.max, get_cluster().zone)
    return link_for_invited(reader.invitation, path, expires_at)


def tell_result(patient_round: PatientRound, today: date) -> None:
    year = str(patient_round.year)
    subject = _("Patients from abroad in %(year)s: the result is ready", year=year)
    text = _(
        "The result for %(year)s is ready. It includes every total that can be shown without revealing an "
        "individual member's figures.",
        year=year,
    )
    _tell_readers(patient_round, today, f"patients-result:{year}", subject, text)


def tell_strike(patient_round: PatientRound, note: PatientNote, today: date) -> None:
    """Say that a year is struck out, or no longer. The note is not quoted, because an email cannot be withdrawn."""
    year = str(patient_round.year)
    if note.undone_on is None:
        subject = _("Patients from abroad in %(year)s: result struck out as incorrect", year=year)
        text = _(
            "The result for %(year)s was wrong. Stop using the totals, and tell anybody you have shared them with.",
            year=year,
        )
        _tell_readers(patient_round, today, f"patients-struck:{note.id}", subject, text)
    else:
        subject = _("Patients from abroad in %(year)s: result reinstated", year=year)
        text = _(
            "The result for %(year)s was struck out, but has now been reinstated. Its totals have not changed.",
            year=year,
        )
        _tell_readers(patient_round, today, f"patients-restored:{note.id}", subject, text)


def _tell_readers(patient_round: PatientRound, today: date, key: str, subject: str, text: str) -> None:
    for _member, reader in list_readers(patient_round, today):
        with translated_for(reader.user):
            button = (str(_("See the result")), link(f"/patients/?year={patient_round.year}", reader.role))
            if reader.invitation:
                button = accepting_button(reader.invitation, "/patients/")
            queue_mail(
                key=f"{key}:{reader.user.id}",
                to=reader.user.email,
                subject=subject,
                text=text,
                button=button,
                user_id=reader.user.id,
                secret=reader.invitation is not None,
            )
