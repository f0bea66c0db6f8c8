"""What the secretary of the small cluster does year after year, and the figures that show what came of it."""

import re
from collections import Counter
from io import BytesIO

from govern.budgets.queries.plans import list_lines
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.invoices.models import Invoice
from govern.services.cluster.queries import today_here
from govern.tasks.models import Task
from govern.voting.votes.models import Decision
from tests.journeys.years import send_form
from tests.support.bills import fill, submit
from tests.support.budgets import sent_back
from tests.support.moving_in import stored
from tests.support.online import key_in, press
from tests.support.pages import refusal, text_in
from tests.support.seats import holders_shown

RULE = "ordinary-ga"
STANDARD = """# Norma de altas

1. El asociado debe enviar el informe de alta en {hours} horas.

2. El asociado debe tener un seguro."""


def board(years, day=""):
    return holders_shown(years.office, years.cluster.board_id, day)


def adopt_fee(years, pesos, **terms):
    draft = years.send("/dues/tariffs/drafts/new", **{"rules-1-fixed": pesos}, **terms)
    years.send(draft.location, adopted_by="Asamblea General")


def bill(years, year):
    """Return the emails with the bills."""
    years.send(f"/dues/years/{year}?earlier=no", action=f"/dues/years/{year}/bill")
    return years.mails("invoice-sending")


def mark_as_paid(years, year, *, but):
    paid = [bill.id for bill in stored(Invoice) if bill.fiscal_year == year and bill.member_id not in but]
    with years.at_her_desk(f"/dues/?year={year}") as secretary:
        for bill_id in paid:
            secretary.page.check(f"[name=invoice][value='{bill_id}']")
        secretary.press("Marcar como")


def pay(years, member_id, pesos):
    years.send("/dues/payments/new", member=f"M{member_id}", amount=pesos)


def billed(year):
    return sum(bill.amount_minor for bill in stored(Invoice) if bill.fiscal_year == year) / 100


def owed():
    by_member = Counter()
    for item in list_open_items(today_here()):
        by_member[item.member_id] += item.open_minor / 100
    return by_member


def call_the_board(years, day, agenda):
    plan = {"title": "Sesión del consejo", "day": day, "starts": "10:00", "ends": "12:00", "place": "Oficina"}
    meeting = key_in(years.send("/meetings/new", **plan, body=years.cluster.board_id, agenda=agenda))
    years.send(f"/meetings/{meeting}/call", competition="y")
    return meeting


def owners_of_open_tasks():
    return [task.person_id for task in stored(Task) if task.state == "open" and task.person_id]


def open_vote(years, vote, last_day):
    """Return the email to the delegate who votes on her phone."""
    years.mails()
    office = years.office
    check = send_form(office, office.get(f"/votes/{vote}/opening"), closes_on=last_day)
    answer = send_form(office, check, competition="y")
    assert answer.status_code == 303, refusal(answer)
    [call] = years.mails(to=years.cluster.delegates[9].email)
    return call


def outcome(vote):
    return next(decision.outcome for decision in stored(Decision) if decision.vote_id == vote)


def result_mail(years):
    return years.mails("results", to=years.cluster.delegates[9].email)[0]


def paste_edition(years, draft, *, hours):
    submit(years.office, draft, "edition-form", text=STANDARD.format(hours=hours))


def move_edition(years, draft, **ticked):
    _action, answers = fill(years.office.get(draft), "source-form")
    return key_in(press(years.cluster.secretary, f"{draft}/vote", **answers.to_dict(flat=False), **ticked))


def hours_in_force(years):
    """What a member reads in the standard."""
    page = years.cluster.delegates[1].client().get("/standards/ALTAS")
    return set(re.findall(r"alta en (\d+) horas", text_in(page, "main")))


def send_sheet(years, address, year, *, fairs):
    income = "INGRESOS,\nCuotas,156000"
    sheet = f"Concepto,Presupuesto {year}\n{income}\nEGRESOS,\nOficina,90000\nFerias,{fairs}\n"
    office = years.office
    preview = sent_back(office, office.get(address), file=(BytesIO(sheet.encode()), "presupuesto.csv"))
    if preview.location:
        preview = office.get(preview.location)
    answer = sent_back(office, preview, propose="y", profile=RULE)
    assert answer.status_code == 303, refusal(answer)
    return answer


def budgeted(year):
    return sum(line.minor for line in list_lines(year, today_here())) / 100


def amounts(page, element):
    """The whole pesos that an element names."""
    return [int(re.sub(r"\D", "", whole)) for whole in re.findall(r"([\d.,]+)[.,]00\b", text_in(page, element))]
