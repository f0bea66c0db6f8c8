"""Codes that are made from names."""

import pytest

from govern.kernel.codes import make_code


@pytest.mark.parametrize(
    ("name", "taken", "code"),
    [
        ("Board", [], "BOARD"),
        ("Board", ["board", "BOARD-2"], "BOARD-3"),
        ("Yönetim Kurulu", [], "YONETIM-KURULU"),
        ("Ministério da Saúde e do Trabalho", [], "MINISTERIO-DA"),
        ("Rechnungsprüfungsausschuss", [], "RECHNUNGSPRUFUNG"),
        ("Συμβούλιο", ["CODE"], "CODE-2"),
    ],
)
def test_a_code_is_short_plain_and_free(name, taken, code):
    assert make_code(name, taken) == code
