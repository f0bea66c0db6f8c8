"""What the reader proposes for advice, permissions and definitions, and which version it finds."""

import pytest

from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.levels import Level
from govern.standards.rules.reading import read_standard
from govern.standards.rules.rewording import needs_level
from tests.support.standards import confirmed


def levels_of(words, heading="Rooms"):
    text = confirmed(read_standard(f"# House\n\n## {heading}\n\n{words}").text)
    return [clause.level for clause in read_clauses(text)]


@pytest.mark.parametrize(
    ("words", "level"),
    [
        ("Segmentation MAY use software, such as:\n\n* local networks\n* private networks", "MAY"),
        ("Plans SHOULD be made in a manner that:\n\n1. limits harm; and\n2. saves time.", "SHOULD"),
        ("Members may use the logo on these terms:\n\n* a fee\n* a yearly audit", "BINDS"),
        ("Members may use the logo:\n\n* Ask the office first.\n* Pay the fee.", "BINDS"),
        ("Members may use signs, such as:\n\n* flags, which must be clean\n* plates", "BINDS"),
        ("Los asociados deberían ofrecer té.", "SHOULD"),
        ("Los asociados no deberían cobrar el té.", "SHOULD NOT"),
        ("Los asociados podrán usar la bandera.", "MAY"),
        ("Los asociados solo podrán usar la bandera oficial.", "BINDS"),
        ("Los asociados podrán usar la bandera previa autorización.", "BINDS"),
        ("Los asociados pagarán la cuota y podrán votar.", "BINDS"),
        ("Los asociados tampoco podrán cobrar.", "BINDS"),
        ("Misafirlere çay verilmesi tavsiye edilir.", "SHOULD"),
        ("Gece ziyareti önerilmez.", "SHOULD NOT"),
        ("Üyeler logoyu kullanabilir.", "MAY"),
        ("Üyeler kurulun izniyle logoyu kullanabilir.", "BINDS"),
        ("Üyeler aidat öder ve oy kullanabilir.", "BINDS"),
        ("Odalar erişilebilir tutulur.", "BINDS"),
    ],
)
def test_only_plain_advice_and_permissions_get_a_label(words, level):
    assert levels_of(words) == [level]


@pytest.mark.parametrize(
    ("heading", "words", "levels"),
    [
        ("Definitions", "**Least Privilege**: The principle that users should have little access.", []),
        ("Rooms", '"Rest" means the time in which a guest should sleep.', []),
        ("Rooms", "**Windows**: Staff should open them.", ["SHOULD"]),
        ("Definitions", "Members should use these terms.", ["SHOULD"]),
        ("Definitions", "**Log**: A record, which members must keep.", ["BINDS"]),
    ],
)
def test_a_definition_is_no_advice(heading, words, levels):
    assert levels_of(words, heading) == levels


@pytest.mark.parametrize(
    ("top", "stated", "edition"),
    [
        ("---\nsubtitle: Version 2.0.5\n---", "2.0.5", "2.0.5"),
        ("# House\n\nVersion 2.0.5", "2.0.5", "2.0.5"),
        ("# Casa\n\nVersión 1.0", "1.0", "1.0"),
        ("# House", "", "1.0"),
    ],
)
def test_a_reading_tells_whether_the_text_names_its_version(top, stated, edition):
    reading = read_standard(f"{top}\n\nMembers must pay.")
    assert (reading.stated_edition, reading.edition) == (stated, edition)


@pytest.mark.parametrize(("words", "is_asked"), [("Gifts above 80 euros.", False), ("Gifts below 50 euros.", True)])
def test_a_label_that_a_person_chose_is_asked_about_unless_only_figures_change(words, is_asked):
    before = Clause("1", Level.MUST_NOT, "Gifts above 50 euros.")
    assert needs_level(before, Clause("1", Level.MUST_NOT, words)) is is_asked
