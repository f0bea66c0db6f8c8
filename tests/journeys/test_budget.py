"""From a treasurer's sheet to an open budget vote, in Portuguese, and the ballot on a phone."""

import re

from govern import database
from govern.extensions import db
from govern.people.accounts.models import User

SHEET = """Orçamento;;;;
Rubrica;Designação;Valor;Department of Tourism;Notas
;RECEITAS;;;
;Quotas;70.000,00 €;;
;DESPESAS;;;
1;Promoção;60.000,00 €;30.000,00 €;
1.1;Feiras;24.000,00 €;50%;duas
1.2;Campanha;36.000,00 €;50%;
2;Administração;40.000,00 €;- €;
2.1;Sede;38.000,00 €;- €;
2.2;Auditoria;2.000,00 €;- €;
;Total das despesas;100.000,00 €;30.000,00 €;
"""
TOTAL = re.compile(r"100\s000,00")


def test_from_a_sheet_to_an_open_vote_in_seven_clicks(house, visitor):
    petra, miguel = visitor().sign_in("Petra Lund"), visitor(width=390).sign_in("Miguel Sarmento")
    with house.app.app_context():
        database.set_mode(database.WRITE)
        for user in db.session.scalars(db.select(User).where(User.name.in_(["Petra Lund", "Miguel Sarmento"]))):
            user.locale = "pt_PT"
        db.session.commit()

    page = petra.goto("/")
    petra.press("Finanças", role="link", exact=True)
    petra.press("Elaborar o orçamento", role="link")
    assert not page.locator("#sums .gap").count(), "last year's income covers last year's lines"
    page.get_by_label("Um ficheiro CSV, Excel ou ODS").set_input_files(
        {"name": "orçamento.csv", "mimeType": "text/csv", "buffer": SHEET.encode("cp1252")}
    )
    assert len(TOTAL.findall(page.locator("#sheet-totals").inner_text())) == 2
    petra.check()
    page.locator("[name=lower_shares]").check()
    petra.press("Pôr à votação")
    page.locator("[name=competition]").check()
    petra.press("Abrir a votação agora")

    ballot = miguel.goto(re.search(r"/votes/\d+", page.url)[0])
    picture = ballot.locator("#proposal .largest")
    assert TOTAL.search(picture.locator(".meta").inner_text())
    groups = picture.locator(".bars")
    assert re.search(r"Promoção\s+60\s000,00.*Administração\s+40\s000,00", groups.inner_text(), re.DOTALL)
    assert groups.bounding_box()["y"] + groups.bounding_box()["height"] < 700
    assert TOTAL.search(picture.locator(".cover").inner_text()), "the dues and the department's shares"
