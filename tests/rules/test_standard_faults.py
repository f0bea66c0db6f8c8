"""A duty needs a source before anybody is asked to vote on it."""

import pytest

from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.faults import faults_in

KNOWN = {"instruments": {"FLR"}, "categories": {"HOS", "CLI"}}


def _faults(text, retired=None):
    return faults_in(read_clauses(text), **KNOWN, retired=retired or {})


@pytest.mark.parametrize(
    "text",
    [
        "C-1 MUST The log is kept. [restates: FLR art. 5]",
        "C-1 MUST The log is kept. [fills a gap: no law knows it]",
        "C-1 SHOULD The log is kept.",
    ],
)
def test_what_names_its_source_may_be_announced(text):
    assert _faults(text) == []


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("C-1 MUST The log is kept.", "Clause C-1 has no source"),
        ("C-1 MUST The log is kept. [exceeds: FLR art. 5]", "Explain why clause C-1 goes beyond the law"),
        (
            "C-1 MUST The log is kept. [fills a gap]",
            "Explain why clause C-1 goes beyond the law, or what gap in the law it fills",
        ),
        ("C-1 MUST The log is kept. [restates: FLT art. 5]", "C-1: add “FLT” to the list of laws"),
        ("C-1 SHOULD (HOS, HOTELS) The log is kept.", "C-1: “HOTELS” is not a known category"),
        ("C-1 SHOULD One.\n\nC-1 SHOULD Two.", "Two clauses have the code C-1"),
    ],
)
def test_each_fault_names_its_clause(text, told):
    (fault,) = _faults(text)
    assert fault.startswith(told)


def test_a_code_once_used_stays_taken():
    (before,) = read_clauses("C-1 SHOULD The log is kept.")
    assert _faults("C-1 SHOULD The log is kept.", {"C-1": before.hash}) == []
    assert len(_faults("C-1 SHOULD The floor is clean.", {"C-1": before.hash})) == 1
