"""Doors of the standards."""

from tests.arch.access_table.votes import EVERYBODY

READERS = EVERYBODY | {"observer"}
CLAUSE = {"standard_id": "CARE", "code": "C-05"}
OWNERS = {"delegate", "alternate"}
KEEPERS = {"secretariat", "auditor"}
OWN, AGREEMENT = {"member_id": "@own_member"}, {"evidence_id": "@agreement"}
OFFICE, DRAFT = {"secretariat"}, {"draft_id": "@draft"}
DUTY = OWN | {"standard_id": "@standard", "code": "D-01"}
TABLE = {
    "standards.index": ("may_read", READERS),
    "standards.show": ("may_read", READERS, {"standard_id": "CARE"}),
    "standards.text_file": ("may_read", READERS, {"standard_id": "CARE"}),
    "standards.clause": ("may_read", READERS, CLAUSE),
    "standards.new": ("may_found", OFFICE),
    "standards.change": ("may_found", OFFICE, {"standard_id": "CARE"}),
    "standards.remove": ("may_found", OFFICE, {"standard_id": "CARE"}),
    "standards.laws": ("may_read", READERS),
    "standards.new_law": ("may_found", OFFICE),
    "standards.change_law": ("may_record_change", OFFICE | {"liaison"}),
    "standards.draft": ("may_draft", OFFICE, {"standard_id": "CARE"}),
    "standards.edition": ("may_draft", OFFICE, DRAFT),
    "standards.revise": ("may_draft", OFFICE, DRAFT),
    "standards.set_kind": ("may_draft", OFFICE, DRAFT),
    "standards.write": ("may_draft", OFFICE, DRAFT),
    "standards.add_source": ("may_draft", OFFICE, DRAFT),
    "standards.move": ("may_draft", OFFICE, DRAFT),
    "standards.commitments": ("may_read_answers", OWNERS | KEEPERS, OWN),
    "standards.commitment": ("may_read_answers", OWNERS | KEEPERS, DUTY),
    "standards.answer": ("may_answer", OWNERS, DUTY),
    "standards.new_evidence": ("may_answer", OWNERS, OWN),
    "standards.keep_all": ("may_answer", OWNERS, OWN),
    "standards.checks": ("may_check", OFFICE),
    "standards.checker": ("may_draft", OFFICE, {"standard_id": "CARE"}),
    "standards.judge_evidence": ("may_check_evidence", OFFICE, AGREEMENT),
    "standards.judge_request": ("may_check_request", OFFICE, {"answer_id": "@request"}),
    "standards.evidence": ("may_read_evidence", OWNERS | KEEPERS, AGREEMENT),
    "standards.confirm_evidence": ("may_confirm", OWNERS, AGREEMENT),
    "standards.matrix": ("may_compare", EVERYBODY - {"observer"}),
    "standards.network": ("may_see_network", EVERYBODY - {"observer", "liaison"}),
    "standards.end_evidence": ("may_end", OWNERS, AGREEMENT),
}
