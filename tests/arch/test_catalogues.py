"""What the check of the translations refuses and reports, and what a language costs those who do not use it."""

from datetime import date
from fractions import Fraction

import pytest
from babel import Locale
from babel.messages.catalog import Catalog
from flask_babel import force_locale
from werkzeug.test import EnvironBuilder

from govern.budgets.rules import limits
from govern.kernel import catalogues, messages
from govern.kernel.writing import Writer
from govern.overview.rules.costs import ACTION_NAMES, action_named
from govern.voting.bylaws.rules import shares
from govern.web.language import language_asked_for
from tests.translations import check, extract_texts

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

PLURAL = ("%(num)s member", "%(num)s members")


def catalogue_of(language, text, translation):
    catalogue = Catalog(locale=language)
    catalogue.mime_headers = [("Plural-Forms", "nplurals=2; plural=(n != 1);")]
    catalogue.add(text, translation)
    return {language: catalogue}


@pytest.mark.parametrize(
    ("text", "translation"),
    [
        ("Pay by %(day)s.", "Pague antes del %(dia)s."),
        ("Pay by %(day)s.", "Pague."),
        ("Pay by %(day)s.", "Pague el 100% antes del %(day)s."),
        ("Dear {member}", "Estimado {socio}"),
        ("For <b>us</b>", "Para <b>nosotros"),
        (PLURAL, ("%(num)s socio", "")),
        (PLURAL, ("%(num)s socio", "socios")),
    ],
)
def test_a_translation_that_would_break_a_page_fails(text, translation):
    faults, _notes = check({}, catalogue_of("es", text, translation))
    assert len(faults) == 1


def test_a_missing_text_fails_in_portuguese_and_is_only_reported_elsewhere(tmp_path):
    (tmp_path / "govern").mkdir()
    (tmp_path / "govern" / "new.py").write_text('ngettext("%(num)s member", "%(num)s members", 2)\n_l("The moon")\n')
    texts = extract_texts(tmp_path)
    faults, notes = check(texts, catalogue_of("pt_PT", PLURAL, ("Um associado", "%(num)s associados")))
    assert (faults[0], notes) == ("govern/new.py:2: The moon", [])
    faults, notes = check(texts, catalogue_of("es", PLURAL, ("Un socio", "%(num)s socios")))
    assert (faults, len(notes)) == ([], 1)
    assert catalogues.catalogue("es").gettext("The moon") == "The moon"


@pytest.mark.slow
def test_english_pages_read_no_catalogue(demo_app, monkeypatch):
    asked_for = set()
    monkeypatch.setattr(catalogues, "read_po", lambda _file, locale: asked_for.add(locale))
    monkeypatch.setattr(catalogues, "read_catalogue", catalogues.read_catalogue.__wrapped__)
    catalogues.catalogue.cache_clear()
    assert demo_app.test_client().get("/sign-in").status_code == 200
    assert action_named("Tanıtım") is not None
    assert {"es", "es_MX", "pt_PT", "tr"} < set(catalogues.languages())
    assert asked_for == set()


@pytest.mark.slow
@pytest.mark.parametrize("language", ["es", "pt_PT", "tr"])
def test_a_kind_of_cost_is_known_by_its_name_in_each_catalogue(language):
    for action, name in ACTION_NAMES.items():
        assert action_named(catalogues.catalogue(language).gettext(name.one)) is action


@pytest.mark.parametrize(
    ("wish", "language"),
    [
        ("es-MX,en", "es_MX"),
        ("es-419", "es_MX"),
        ("es-us", "es_MX"),
        ("es-DO", "es_MX"),
        ("es-ZZ", "es"),
        ("es-CO,en", "es"),
        ("tr-TR", "tr"),
    ],
)
def test_a_visitor_gets_the_language_of_the_browser(wish, language):
    assert language_asked_for(EnvironBuilder(headers={"Accept-Language": wish}).get_request()) == language


def test_mexico_has_the_spanish_texts_and_its_own_numbers():
    assert catalogues.catalogue("es_MX") is catalogues.catalogue("es")
    assert Writer(Locale("es", "MX")).amount(12500_00, "MXN") == "12,500.00"
    assert Writer(Locale("es")).amount(12500_00, "EUR") == "12.500,00"


def test_turkish_keeps_the_dot_and_writes_the_percent_sign_first():
    turkish = Writer(Locale("tr"))
    assert turkish.capitalize("irtibat kişisi") == "İrtibat kişisi"
    assert turkish.lower("İPTAL EDİLDİ, ONAYLANDI") == "iptal edildi, onaylandı"
    assert turkish.percent(1, 2) == "%50,0"
    assert turkish.day(date(2026, 11, 24)) == "24 Kas 2026"


@pytest.mark.parametrize("read_share", [limits.read_share, shares.read_share])
def test_a_share_can_be_typed_with_the_percent_sign_first(read_share):
    assert read_share("%37,5") == Fraction(3, 8)


def test_a_word_with_two_meanings_has_two_translations_and_one_stored_form(app):
    label = messages.unpacked(messages.packed(messages.pgettext("right to vote", "Vote")))
    with force_locale("es"):
        assert (str(label), str(messages.gettext("Vote")), label) == ("Derecho a voto", "Voto", "Vote")
