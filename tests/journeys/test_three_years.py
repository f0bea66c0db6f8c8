"""The small cluster lives three years in Spanish, and does each job a second time after something has changed.

Every expected figure is worked out here from the story. Amounts are in pesos.
"""

import socket
from collections import Counter
from urllib.parse import urlsplit

import pytest

from govern.cli.http_server import HttpServer, serving_in_thread
from govern.extensions import db
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting
from govern.people.members.models import Application, Member
from govern.people.members.rules.status import MemberStatus
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import get_vote
from tests.journeys.years import Years, send_form
from tests.journeys.years_steps import (
    RULE,
    STANDARD,
    adopt_fee,
    amounts,
    bill,
    billed,
    board,
    budgeted,
    call_the_board,
    hours_in_force,
    mark_as_paid,
    move_edition,
    open_vote,
    outcome,
    owed,
    owners_of_open_tasks,
    paste_edition,
    pay,
    result_mail,
    send_sheet,
)
from tests.support.bills import submit
from tests.support.competition import ticked_for
from tests.support.documents import as_upload, pdf
from tests.support.facts_page import Facts, upload, written_up
from tests.support.moving_in import faults_of_check, stored
from tests.support.online import key_in, press, vote_yes
from tests.support.pages import has, leads_to, text_in, to_do
from tests.support.payers import without_printing
from tests.support.seats import can_chair, leave

FEE = 12_000
RAISED_FEE = 13_200
MONTHLY_FEE = 1_200
LETTER_WRITER, SHORT_PAYER, DEBTOR, JOINER, APPLICANT = 10, 11, 12, 13, 14
"""The ids of five members."""
MINUTES = """1. Feria

Acuerdo, por unanimidad: asistir a la feria de Houston.

El saldo en el banco es de 80,000 pesos.

2. Compromisos

Tarea: Vicente Ávila reserva el estand.

Tarea: Andrés Ibáñez actualiza el directorio."""


@pytest.fixture
def years(lite_app, browser, monkeypatch):
    without_printing(monkeypatch)
    listener = socket.create_server(("127.0.0.1", 0))
    address = f"http://127.0.0.1:{listener.getsockname()[1]}"
    with serving_in_thread(HttpServer(lite_app, listener), stop_seconds=60):
        yield Years(lite_app, browser, address, monkeypatch)


def test_three_years(years):
    # 2027
    the_terms_of_the_board_are_entered(years)
    dues_are_billed_and_one_payment_is_short(years)
    january = the_treasurer_resigns_between_a_meeting_and_its_minutes(years)
    five_weeks_later_the_minutes_are_approved_with_a_correction(years, january)
    a_member_joins(years)
    the_chair_is_replaced_and_a_substitute_moves_up(years)
    a_vote_has_a_typo_then_too_few_voters_and_is_repeated(years)
    a_standard_and_a_budget_are_revised_during_the_discussion(years)
    # 2028
    dues_are_billed_while_two_members_still_owe(years)
    a_second_edition_and_the_next_sheet_are_adopted(years)
    the_board_lapses_and_three_are_reappointed(years)
    # 2029
    dues_go_up_and_the_debtor_pays_a_part(years)
    the_third_budget_is_adopted(years)
    a_pdf_is_amended_and_a_ministry_and_a_member_answer_by_letter(years)
    an_assembly_on_paper_raises_the_majority(years)
    an_applicant_is_admitted_and_pays(years)
    monthly_dues_for_next_year_are_billed_in_december(years)
    the_records_add_up(years)
    the_year_is_closed(years)


def the_terms_of_the_board_are_entered(years):
    cluster = years.cluster
    years.go_to("2027-01-04")
    officers = [cluster.chair, cluster.vice_chair, cluster.treasurer]
    others = [cluster.seated_delegate, cluster.unaccepted_director, cluster.substitute, cluster.unaccepted_substitute]
    for person in officers + others:
        years.send(f"/people/terms/{person.appointment_id}/dates", last_day="2028-03-11", reason="Acta de 2026")
    assert len(board(years, "2028-03-11")) == 7
    assert board(years, "2028-03-12") == {}


def dues_are_billed_and_one_payment_is_short(years):
    years.send("/dues/billing", iban="CLABE 032180000118359719")
    adopt_fee(years, FEE)
    assert len(bill(years, 2027)) == 12
    assert billed(2027) == 12 * FEE
    years.go_to("2027-01-07")
    mark_as_paid(years, 2027, but={SHORT_PAYER, DEBTOR})
    with years.at_her_desk("/dues/payments/new") as secretary:
        secretary.page.fill("[name=member]", "Sanatorio La Luz")
        secretary.page.fill("[name=amount]", "11950")
        secretary.press("Registrar un pago")
        secretary.page.check("[name=difference][value=owed]")
        secretary.press("Registrar un pago")
    assert owed() == {SHORT_PAYER: 50, DEBTOR: FEE}


def the_treasurer_resigns_between_a_meeting_and_its_minutes(years):
    cluster = years.cluster
    meeting = call_the_board(years, "2027-01-15", "1. Feria\n2. Compromisos")
    years.go_to("2027-01-18")
    assert leave(years.office, cluster.treasurer.id, cluster.treasurer.appointment_id).status_code == 303
    facts = written_up(years.office, meeting, MINUTES, "acta.txt")
    facts.mark("Resolución", "asistir", item="1")
    facts.mark("Tarea", "reserva", item="2", people=cluster.vice_chair.id, due_on="2027-02-10")
    facts.mark("Tarea", "actualiza", item="2", people=cluster.seated_delegate.id, due_on="2027-02-10")
    facts.send()
    readers = {mail.to for mail in years.mails("minutes-circulated")}
    assert readers >= {cluster.chair.email, cluster.vice_chair.email, cluster.seated_delegate.email}
    years.confirm(f"/meetings/{meeting}/decisions", by=cluster.chair)
    assert cluster.treasurer.name in [line.name for line in list_attendance(meeting) if line.presence == "present"]
    assert "Tesorero" not in board(years)
    assert owners_of_open_tasks() == [cluster.vice_chair.id, cluster.seated_delegate.id]
    return meeting


def five_weeks_later_the_minutes_are_approved_with_a_correction(years, january):
    cluster = years.cluster
    years.send(f"/meetings/{january}/minutes", by=cluster.vice_chair, text="El saldo era de 60,000 pesos.")
    years.send("/tasks/1", by=cluster.vice_chair, **{"complete-note": "Reservado"})
    february = call_the_board(years, "2027-02-19", "1. Seguimiento")
    years.go_to("2027-02-22")
    upload(years.office, january, MINUTES.replace("80,000", "60,000"), "acta.txt")
    Facts(years.office, january).send(settles="1")
    [correction] = years.mails("minutes-revised", to=cluster.vice_chair.email)
    correction.says("80,000 pesos", "60,000 pesos")
    carried_over = "1. Seguimiento\n\nTarea: Andrés Ibáñez actualiza el directorio."
    facts = written_up(years.office, february, carried_over, "acta.txt")
    facts.mark("Tarea", "actualiza", people=cluster.seated_delegate.id, due_on="2027-03-31")
    facts.send(approves=january)
    years.send(f"/meetings/{january}/minutes", action=f"/meetings/{january}/approve/confirmation", by=cluster.chair)
    assert (get_meeting(january).minutes_state, get_meeting(january).approved_in_id) == ("approved", february)
    assert owners_of_open_tasks() == [cluster.seated_delegate.id]


def a_member_joins(years):
    member = {"name": "Clínica Nueva Luz", "code": "M13", "category": "SOC", "email": "nora@example.org"}
    years.send("/members/new", **member, joined_on="2027-02-22")
    assert [mail.to for mail in bill(years, 2027)] == ["nora@example.org"]
    assert billed(2027) == 13 * FEE
    pay(years, JOINER, FEE)
    assert owed() == {SHORT_PAYER: 50, DEBTOR: FEE}


def the_chair_is_replaced_and_a_substitute_moves_up(years):
    cluster = years.cluster
    old, new, substitute = cluster.chair, cluster.vice_chair, cluster.substitute
    years.go_to("2027-03-01")
    assert leave(years.office, old.id, old.appointment_id, email=new.email, name=new.name).status_code == 303
    vacant_seat = f"/people/invite?role=seat&target=seat:{cluster.treasurer.seat_id}"
    years.send(vacant_seat, email=substitute.email, name=substitute.name, document="Acta de febrero")
    assert board(years) == {
        "Presidenta": "Vicente Ávila",
        "Tesorero": "Sara Nieto",
        "Primer vocal (Hospital Álamo)": "Andrés Ibáñez",
        "Segundo vocal": "Ramón Vega",
        "Segundo suplente": "Ulises Paz",
    }
    assert can_chair(new.client())
    assert not can_chair(old.client())


def a_vote_has_a_typo_then_too_few_voters_and_is_repeated(years):
    delegates = years.cluster.delegates
    mistyped = key_in(years.send("/votes/new", title="Oficina", text="Se abre una oficina en 2072.", profile=RULE))
    open_vote(years, mistyped, "2027-03-15")
    vote_yes(delegates[5:7], mistyped)
    corrected = key_in(years.send(f"/votes/{mistyped}/withdraw", reason="Errata en el año", again="y"))
    years.send(f"/votes/{corrected}/edit", text="Se abre una oficina en 2027.")
    open_vote(years, corrected, "2027-03-15").says("Errata en el año", "oficina en 2072", "oficina en 2027")
    # Half of 13 members must vote. The two ballots on the mistyped text would have made it seven.
    vote_yes(delegates[:5], corrected)
    years.go_to("2027-03-16")
    assert outcome(corrected) == "no_quorum"

    repeated = key_in(years.send(f"/votes/new?follows={corrected}", profile=RULE))
    call = open_vote(years, repeated, "2027-03-30")
    vote_yes(delegates[:6], repeated)
    years.go_to("2027-03-30")
    years.vote_on_a_phone(call, "no")
    years.go_to("2027-03-31")
    assert outcome(repeated) == "adopted"
    result_mail(years).says("a favor: 6, en contra: 1")


def a_standard_and_a_budget_are_revised_during_the_discussion(years):
    draft = years.send("/standards/new", text=STANDARD.format(hours=72), code="ALTAS").location
    standard = move_edition(years, draft)
    budget = key_in(send_sheet(years, "/budgets/2027/draft", 2027, fairs=50_000))
    for vote in (standard, budget):
        years.confirm(f"/votes/{vote}/notice")
    years.go_to("2027-04-07")
    paste_edition(years, draft, hours=48)
    submit(years.office, draft, "source-form")
    send_sheet(years, f"/budgets/2027/draft?motion={get_vote(budget).motion_id}", 2027, fairs=30_000)
    for vote in (standard, budget):
        open_vote(years, vote, "2027-04-21")
        vote_yes(years.cluster.delegates[:8], vote)
    years.go_to("2027-04-22")
    assert hours_in_force(years) == {"48"}
    assert budgeted(2027) == 90_000 + 30_000


def dues_are_billed_while_two_members_still_owe(years):
    years.go_to("2028-01-10")
    assert len(bill(years, 2028)) == 13
    assert billed(2028) == 13 * FEE
    mark_as_paid(years, 2028, but={SHORT_PAYER, DEBTOR})
    assert owed() == {SHORT_PAYER: FEE + 50, DEBTOR: 2 * FEE}
    pay(years, SHORT_PAYER, FEE + 50)
    assert owed() == {DEBTOR: 2 * FEE}


def a_second_edition_and_the_next_sheet_are_adopted(years):
    cluster = years.cluster
    draft = years.send("/standards/ALTAS", action="/standards/ALTAS/drafts").location
    paste_edition(years, draft, hours=24)
    standard = move_edition(years, draft)
    budget = key_in(send_sheet(years, "/budgets/2028/draft", 2028, fairs=45_000))
    for vote in (standard, budget):
        years.vote_on_a_phone(open_vote(years, vote, "2028-01-24"), "yes")
        vote_yes(cluster.delegates[:6], vote)
    assert hours_in_force(years) == {"48"}
    years.go_to("2028-01-25")
    result_mail(years).says("a favor: 7, en contra: 0")
    assert hours_in_force(years) == {"24"}
    assert budgeted(2028) == 90_000 + 45_000


def the_board_lapses_and_three_are_reappointed(years):
    cluster = years.cluster
    chair = cluster.vice_chair
    assert {mail.to for mail in years.mails("term-end")} == {cluster.secretary.email, chair.email}
    years.go_to("2028-03-20")
    assert [mail.to for mail in years.mails("term-end")] == [cluster.secretary.email]
    assert board(years) == {}
    assert not can_chair(chair.client())
    address = f"/bodies/{cluster.board_id}"
    assert address in to_do(years.office.get("/"))
    names = ["Vicente Ávila", "Sara Nieto", "Andrés Ibáñez"]
    with years.at_her_desk(address) as secretary:
        for name in names:
            secretary.page.get_by_role("checkbox", name=name).check()
        secretary.page.fill("[name=last_day]", "2030-03-11")
        secretary.page.fill("[name=document]", "Asamblea de 2028")
        secretary.press("Renovar su mandato")
    assert list(board(years).values()) == names
    assert can_chair(chair.client())


def dues_go_up_and_the_debtor_pays_a_part(years):
    years.go_to("2029-01-10")
    adopt_fee(years, RAISED_FEE)
    assert len(bill(years, 2029)) == 13
    mark_as_paid(years, 2029, but={DEBTOR})
    pay(years, DEBTOR, FEE)
    assert owed() == {DEBTOR: FEE + RAISED_FEE}


def the_third_budget_is_adopted(years):
    budget = key_in(send_sheet(years, "/budgets/2029/draft", 2029, fairs=60_000))
    years.vote_on_a_phone(open_vote(years, budget, "2029-01-24"), "no")
    vote_yes(years.cluster.delegates[:8], budget)
    years.go_to("2029-01-25")
    result_mail(years).says("a favor: 8, en contra: 1")


def a_pdf_is_amended_and_a_ministry_and_a_member_answer_by_letter(years):
    cluster = years.cluster
    file = as_upload(pdf(["1. Se atiende en el idioma del paciente.", "2. Se responde en 48 horas."]))
    draft = submit(years.office, "/standards/new", "standard-form", file=file, code="TRATO", title="Trato").location
    vote = move_edition(years, draft, reviewers=cluster.ministry_id)
    years.confirm(f"/votes/{vote}/notice")
    years.go_to("2029-01-29")
    wish = {"where": "Punto 2", "what": "Se responde en 24 horas.", "reason": "Los pacientes esperan"}
    amendment = years.send(f"/votes/{vote}/amendments/new", by=cluster.delegates[1], **wish).location
    press(cluster.secretary, f"{amendment}/accept")
    open_vote(years, vote, "2029-02-12").says("Se responde en 24 horas.")
    vote_yes(cluster.delegates[:8], vote)

    years.go_to("2029-02-13")
    years.send("/reviews/1", how="A la directora, por correo")
    years.go_to("2029-04-02")
    years.send("/reviews/1/letters/new", kind="conditions", dated_on="2029-03-28", text="El intérprete es gratuito.")
    standard = text_in(cluster.delegates[1].client().get("/standards/TRATO"), "main")
    assert "Se responde en 24 horas." in standard
    assert "El intérprete es gratuito." in standard

    commitments = f"/standards/commitments/{LETTER_WRITER}"
    years.send(commitments, dated_on="2029-04-01", scan=as_upload(pdf(["Cumplimos."])))
    assert not has(years.office.get(commitments), "enter-letter")


def an_assembly_on_paper_raises_the_majority(years):
    cluster = years.cluster
    years.go_to("2029-04-20")
    held = {"title": "Asamblea", "day": "2029-04-18", "starts": "9:00", "ends": "11:00"}
    minutes = "1. Reforma\n\nAcuerdo: los estatutos piden desde hoy una mayoría de dos tercios."
    meeting = key_in(years.send("/meetings/record", body=cluster.assembly_id, text=minutes, **held))
    years.send(f"/meetings/{meeting}/attendance", action=f"/meetings/{meeting}/attendance", rest="present")
    facts = Facts(years.office, meeting)
    facts.mark("Resolución", "tercios", yes=10, no=2, abstain=0)
    assert leads_to(facts.page(), "/votes/rules", "preview")
    facts.send()
    confirming = f"/meetings/{meeting}/decisions"
    chair = cluster.vice_chair
    # Words alone change no rule, and whoever confirms them is told so.
    assert "changes-no-rule" in chair.client().get(confirming).text
    years.confirm(confirming, by=chair)

    rule = {"criteria-0-threshold": "2/3", "criteria-0-comparison": "at_least", "adoption": "recorded"}
    entering = years.send(f"/votes/rules/new?code={RULE}", **rule).location
    scan = as_upload(pdf(["Acta de la asamblea"]))
    entry = years.send(entering, body=cluster.assembly_id, decided_on="2029-04-18", document=scan, competition="y")
    years.send(entry.location, action=f"{entry.location}/confirm", by=chair, competition="y")

    vote = key_in(years.send("/votes/new", title="Revista", text="Se edita una revista.", profile=RULE))
    open_vote(years, vote, "2029-05-04")
    vote_yes(cluster.delegates[:5], vote)
    for delegate in cluster.delegates[5:8]:
        press(delegate, f"/votes/{vote}/ballots", choice="no")
    years.go_to("2029-05-05")
    assert outcome(vote) == "rejected"


def an_applicant_is_admitted_and_pays(years):
    cluster = years.cluster
    applicant = {"name": "Clínica Olivo", "contact": "Olga Ramos", "email": "olga@example.org"}
    address = {"street": "Calle Ocho 8", "postcode": "37000", "town": "León", "country": "MX"}
    public_form = text_in(years.office.get("/members/applications"), "public-form").split()[-1]
    stranger = years.app.test_client()
    form = stranger.get(urlsplit(public_form).path, query_string={"category": "SOC"})
    assert send_form(stranger, form, **applicant, **address).status_code == 303
    application = "/members/applications/1"
    years.send(application, action=f"{application}/complete")
    years.send(application, action=f"{application}/propose")
    vote = db.session.get_one(Application, 1).vote_id
    press(cluster.secretary, f"/votes/{vote}/open", **ticked_for(vote), closes_on="2029-05-19")
    for director in (cluster.vice_chair, cluster.substitute):
        press(director, f"/votes/{vote}/ballots", choice="yes")
    years.go_to("2029-05-21")
    assert [mail.to for mail in bill(years, 2029)] == ["olga@example.org"]
    pay(years, APPLICANT, RAISED_FEE)
    assert db.session.get_one(Member, APPLICANT).status is MemberStatus.ACTIVE
    years.mails()
    years.send(f"/members/{APPLICANT}/representatives/new", document="Solicitud")
    assert years.mails(to="olga@example.org")


def monthly_dues_for_next_year_are_billed_in_december(years):
    years.go_to("2029-12-15")
    adopt_fee(years, MONTHLY_FEE, period="month", due="10")
    assert len(bill(years, 2030)) == 14
    pay(years, SHORT_PAYER, MONTHLY_FEE)


def the_records_add_up(years):
    years.go_to("2029-12-31")
    assert [billed(year) for year in (2027, 2028, 2029)] == [156_000, 156_000, 184_800]
    assert billed(2030) == 14 * 12 * MONTHLY_FEE
    assert owed()[DEBTOR] == 25_200 + 12 * MONTHLY_FEE
    assert [budgeted(year) for year in (2027, 2028, 2029)] == [120_000, 135_000, 150_000]
    # The fair, the office, three editions, three budgets, the statutes with their rule, and the admission.
    assert Counter(decision.outcome for decision in stored(Decision)) == {"adopted": 11, "no_quorum": 1, "rejected": 1}
    assert hours_in_force(years) == {"24"}
    assert owners_of_open_tasks() == [years.cluster.seated_delegate.id]
    chairs = [board(years, day).get("Presidenta") for day in ("2027-02-28", "2027-03-02", "2030-03-11", "2030-03-12")]
    assert chairs == ["Patricia Núñez", "Vicente Ávila", "Vicente Ávila", None]
    assert faults_of_check() == []


def the_year_is_closed(years):
    years.go_to("2030-01-10")
    office = years.office
    # This cluster has entered no opening balances, so it is asked once more.
    warned = send_form(office, office.get("/ledger/closings?last_on=2029-12-31"), remarks="Sin saldo inicial")
    assert send_form(office, warned, remarks="Sin saldo inicial").status_code == 303
    accounts = office.get("/ledger/years/2029")
    # The debtor's arrears, and the January that was paid ahead. The other bills for 2030 are owed by nobody yet.
    assert amounts(accounts, "members-owe") == [25_200, MONTHLY_FEE]
    assert amounts(accounts, "billed-ahead") == [14 * 12 * MONTHLY_FEE]
    assert amounts(office.get("/ledger/years/2029/annex"), "billed-ahead") == [14 * 12 * MONTHLY_FEE]
    assert faults_of_check() == []
