"""In Portuguese and in real browsers: a Word file becomes a vote, members adopt it, and a clinic reads its bans."""

import re
from datetime import timedelta
from pathlib import Path

from tests.support.browsing import IN_GOOD_STANDING, said

WORD = Path(__file__).parents[1] / "standards" / "files" / "acolhimento.docx"
BAN = "O associado não pode cobrar pela informação sobre consentimento."
COUNT = """addEventListener("click", (event) => {
  if (event.isTrusted) localStorage.clicks = Number(localStorage.clicks || 0) + 1;
}, true)"""


def in_portuguese(who):
    page = who.goto("/account")
    page.get_by_label("Language").select_option("pt_PT")
    page.get_by_label("Language").evaluate("(field) => field.form.requestSubmit()")
    page.locator("html[lang^=pt]").wait_for()
    return who


def test_from_a_word_file_of_forty_clauses_to_a_vote_on_its_checklist_in_eleven_clicks(house, visitor):
    petra = in_portuguese(visitor().sign_in("Petra Lund"))
    petra.context.add_init_script(COUNT)
    page = petra.goto("/standards/")
    petra.press("Nova norma", role="link")
    with page.expect_file_chooser() as chooser:
        page.get_by_label("Ficheiro").click()
    chooser.value.set_files(WORD)
    petra.press("Continuar")
    petra.press("Pedir uma resposta a cada cláusula")
    assert page.locator("[data-open]").count() == 40
    assert BAN in page.locator("[data-open]").nth(1).inner_text()
    petra.check_on_a_phone()
    page.get_by_label("Relação com a lei").select_option("fills a gap")
    page.get_by_label("Motivo").fill("A lei não trata do acolhimento")
    petra.press("Confirmar e pôr à votação")
    vote = re.search(r"/votes/(\d+)", page.url)[1]
    petra.press("Pedir comentários")
    clicks = page.evaluate("Number(localStorage.clicks)")

    house.ahead += timedelta(days=61)  # the demo's rule for standards asks for sixty days of notice
    petra.sign_in("Petra Lund")
    petra.goto(f"/votes/{vote}")
    page.evaluate("localStorage.clicks = 0")
    petra.press("Abrir a votação", role="link")
    petra.press("Verificar antes de abrir")
    page.locator("[name=competition]").check()
    petra.press("Abrir a votação agora")
    assert clicks + page.evaluate("Number(localStorage.clicks)") + 1 <= 11  # one more to choose "No law asks for it"

    miguel = visitor(width=390).sign_in("Miguel Sarmento")
    ballot = miguel.goto(f"/votes/{vote}").locator("#proposal").text_content()
    assert (BAN in ballot, "MUST" in ballot, ballot.count("A lei não trata")) == (True, False, 1)
    for code in IN_GOOD_STANDING:
        house.cast(code, int(vote), "yes")
    house.ahead += timedelta(days=15)
    house.work()
    miguel.sign_in("Miguel Sarmento")
    miguel.goto("/standards/")
    miguel.press("Our commitments", role="link")
    assert BAN in said(miguel)
