"""Whom the cells of a member list mean: as people write them, in the languages of the headings."""

import pytest

from govern.kernel.actor import Role
from govern.people.members.rules.import_columns import recognise
from govern.people.members.rules.persons import Person, mailboxes, people_in

DELEGATE, ALTERNATE, PAYS = Role.DELEGATE, Role.ALTERNATE, Role.DUES_CONTACT


@pytest.mark.parametrize(
    ("cell", "meant"),
    [
        ("Reception <info@a.example>", [("Reception", "info@a.example")]),
        ("mailto:info@a.example", [("", "info@a.example")]),
        ("a@x.example, b@x.example", [("", "a@x.example"), ("", "b@x.example")]),
        ("Reis, Ana <ana@a.example>; Rui Costa", [("Ana Reis", "ana@a.example"), ("Rui Costa", "")]),
        ("ana@a.example (Ana Reis)", [("Ana Reis", "ana@a.example")]),
        ("Ana Reis, Managing Director", [("Ana Reis, Managing Director", "")]),
        ("Ana Reis / Rui Costa", [("Ana Reis", ""), ("Rui Costa", "")]),
        ("not-an-address", [("not-an-address", "")]),
        ("ana@localhost", [("", "ana@localhost")]),
        ("'o'brien@a.example'", [("", "o'brien@a.example")]),
        ("a@x.example,b@x.example or c@x.example.", [("", "a@x.example"), ("", "b@x.example"), ("or", "c@x.example")]),
        ("Ana Reis ana@a.example", [("Ana Reis", "ana@a.example")]),
        ("Ana - ana@a.example", [("Ana", "ana@a.example")]),
        ("a@x.example, ana reis@a.example", [("", "a@x.example"), ("", "ana reis@a.example")]),
        ("ana,reis@a.example", [("", "ana,reis@a.example")]),
    ],
)
def test_a_cell_names_people_and_addresses(cell, meant):
    assert mailboxes(cell) == meant


@pytest.mark.parametrize(
    "headings",
    [
        ["Member", "Contact person", "Phone", "Delegate", "Billing e-mail"],
        ["Mitglied", "Ansprechpartner", "Telefon", "Delegierte(r)", "Rechnungs-E-Mail"],
        ["Membro", "Pessoa de contacto", "Telefone", "Quem vota", "E-mail de faturação"],
        ["Membre", "Personne de contact", "Téléphone", "Délégué", "E-mail de facturation"],
        ["Miembro", "Persona de contacto", "Teléfono", "Quién vota", "Correo de facturación"],
    ],
)
def test_headings_in_five_languages(headings):
    fields = [name for name, _place in recognise(headings, {}).people]
    assert fields == ["contact", "phone", "delegate", "dues_email"]


def test_several_columns_of_one_kind():
    found = recognise(["Name", "Contact 1", "E-mail 1", "Contact 2", "E-mail 2"], {})
    assert found.people == (("contact", 1), ("email", 2), ("contact", 3), ("email", 4))
    assert found.ignored == ()


@pytest.mark.parametrize(
    ("cells", "people"),
    [
        # one person with the address of the office
        (
            [("contact", "Ana Reis"), ("email", "info@a.example"), ("phone", "+351 1")],
            [Person("Ana Reis", "info@a.example", "+351 1")],
        ),
        # the addresses name one more
        (
            [("contact", "Ana Reis"), ("email", "Ana Reis <ana@a.example>; Rui Costa <rui@a.example>")],
            [Person("Ana Reis", "ana@a.example"), Person("Rui Costa", "rui@a.example")],
        ),
        # an address is that of its own column, and of nobody else
        (
            [("contact", "Ana Reis"), ("email", "ana@a.example"), ("contact", "Rui Costa"), ("email", "")],
            [Person("Ana Reis", "ana@a.example"), Person("Rui Costa")],
        ),
        (
            [("contact", "Ana Reis; Rui Costa"), ("email", "ana@a.example")],
            [Person("Ana Reis", "ana@a.example"), Person("Rui Costa")],
        ),
        # "x" is said of the contact person; the other column names its second one again
        (
            [
                ("contact", "Ana Reis; Rui Costa"),
                ("email", "ana@a.example; rui@a.example"),
                ("delegate", "x"),
                ("dues_contact", "Rui Costa"),
            ],
            [Person("Ana Reis", "ana@a.example", role=DELEGATE), Person("Rui Costa", "rui@a.example", role=PAYS)],
        ),
        # a member has one delegate; who is named beside it stands in
        (
            [("delegate", "Ana Reis <ana@a.example>; Rui Costa <rui@a.example>")],
            [Person("Ana Reis", "ana@a.example", role=DELEGATE), Person("Rui Costa", "rui@a.example", role=ALTERNATE)],
        ),
        # an address alone says who it is
        ([("delegate_email", "ana.reis@a.example")], [Person("Ana Reis", "ana.reis@a.example", role=DELEGATE)]),
        # one person may do both
        (
            [("contact", "Ana Reis <ana@a.example>"), ("delegate", "yes"), ("dues_contact", "yes")],
            [Person("Ana Reis", "ana@a.example", role=DELEGATE), Person("Ana Reis", "ana@a.example", role=PAYS)],
        ),
        # a number of votes is nobody, and neither is the reception
        ([("delegate", "3"), ("email", "Reception <info@a.example>")], []),
        ([("phone", "+351 1")], [Person("", phone="+351 1")]),
    ],
)
def test_whom_a_row_brings(cells, people):
    assert people_in(cells) == people
