"""The public figures on a phone."""

from govern import database
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.public.actions import set_public
from govern.public.rules import Published


def test_the_portuguese_page_fits_a_phone_with_its_table_open(house, visitor):
    with house.app.app_context():
        database.set_mode(database.WRITE)
        for kind in (Published.FACE, Published.PATIENTS):
            set_public(SYSTEM, kind, public=True)
        db.session.commit()
    page = visitor(width=390).page
    page.goto(f"{house.address}/public/patients?lang=pt_PT")
    page.get_by_text("Mostrar como tabela").click()
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    assert [word for word in ("membro", "fração") if word in page.inner_text("main").lower()] == []
