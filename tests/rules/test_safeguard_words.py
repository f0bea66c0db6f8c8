"""A safeguard that looks for words works in each language."""

import pytest

from govern.meetings.rules.place import without_access
from govern.standards.rules.audiences import CategoryNames
from govern.voting.bylaws.rules.purposes import PURPOSES


@pytest.mark.parametrize("word", ["password", "palavra-passe", "contraseña", "şifre", "TOPLANTI ŞİFRESİ:"])
def test_a_password_is_kept_out_of_the_minutes(word):
    assert without_access(f"Salon 2, {word} 4471") == "Salon 2"


@pytest.mark.parametrize("word", ["post code", "código postal", "posta kodu"])
def test_a_postcode_is_no_password(word):
    assert without_access(f"Salon 2, {word} 4471, pin 12") == f"Salon 2, {word} 4471"


@pytest.mark.parametrize(
    ("title", "purpose"),
    [("Tüzük değişikliği", "statutes"), ("2027 bütçesi", "budget"), ("Presupuestos 2027", "budget")],
)
def test_a_title_shows_which_rule_may_apply(title, purpose):
    assert [name for name, words in PURPOSES.items() if words.search(title)] == [purpose]


@pytest.mark.parametrize(
    ("category", "duty", "scope"),
    [
        ("Hotel", "Hotels must have a bell.", "This code applies to hotels."),
        ("Hotel", "Os hotéis devem ter campainha.", "Este código aplica-se aos hotéis."),
        ("Hotel", "Los hoteles deben tener timbre.", "Esta norma se aplica a los hoteles."),
        ("Otel", "Oteller zil bulundurmak zorundadır.", "Bu metin otelleri kapsar."),
    ],
)
def test_a_text_that_speaks_of_one_category_is_not_taken_to_bind_all(category, duty, scope):
    names = CategoryNames({"HOT": category, "LAB": "Lab"})
    audience = names.read_paragraph(duty)
    assert audience.categories == {"HOT"} or audience.doubt
    assert names.limits_scope(scope)
