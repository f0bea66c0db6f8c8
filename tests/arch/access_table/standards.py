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
    "standards.index": ("may_read_standards", READERS),
    "standards.show": ("may_read_standards", READERS, {"standard_id": "CARE"}),
    "standards.edition_pdf": ("may_read_standards", READERS),
    "standards.print_edition": ("may_read_standards", READERS),
    "standards.text_file": ("may_read_standards", READERS, {"standard_id": "CARE"}),
    "standards.clause": ("may_read_standards", READERS, CLAUSE),
    "standards.new": ("may_manage_standards", OFFICE),
    "standards.change": ("may_manage_standards", OFFICE, {"standard_id": "CARE"}),
    "standards.remove": ("may_manage_standards", OFFICE, {"standard_id": "CARE"}),
    "standards.laws": ("may_read_standards", READERS),
    "standards.new_law": ("may_manage_standards", OFFICE),
    "standards.edit_law": ("may_manage_standards", OFFICE),
    "standards.delete_law": ("may_manage_standards", OFFICE),
    "standards.change_law": ("may_record_law_change", OFFICE | {"liaison"}),
    "standards.draft": ("may_draft_standard", OFFICE, {"standard_id": "CARE"}),
    "standards.edition": ("may_draft_standard", OFFICE, DRAFT),
    "standards.delete_draft": ("may_draft_standard", OFFICE, DRAFT),
    "standards.revise": ("may_draft_standard", OFFICE, DRAFT),
    "standards.correct_lines": ("may_draft_standard", OFFICE, DRAFT),
    "standards.set_kind": ("may_draft_standard", OFFICE, DRAFT),
    "standards.write": ("may_draft_standard", OFFICE, DRAFT),
    "standards.discard": ("may_draft_standard", OFFICE, DRAFT),
    "standards.set_answering": ("may_draft_standard", OFFICE, DRAFT),
    "standards.add_source": ("may_draft_standard", OFFICE, DRAFT),
    "standards.record_adoption": ("may_write_bylaws", OFFICE, DRAFT),
    "standards.move": ("may_draft_standard", OFFICE, DRAFT),
    "standards.commitments": ("may_read_answers", OWNERS | KEEPERS, OWN),
    "standards.commitment": ("may_read_answers", OWNERS | KEEPERS, DUTY),
    "standards.answer": ("may_give_answers", OWNERS | OFFICE, DUTY),
    "standards.new_evidence": ("may_give_answers", OWNERS | OFFICE, OWN),
    "standards.offer_evidence": ("may_answer_clauses", OWNERS, OWN),
    "standards.keep_all": ("may_give_answers", OWNERS | OFFICE, OWN),
    "standards.checks": ("may_see_checks", OFFICE),
    "standards.checker": ("may_draft_standard", OFFICE, {"standard_id": "CARE"}),
    "standards.judge_evidence": ("may_check_evidence", OFFICE, AGREEMENT),
    "standards.judge_request": ("may_check_request", OFFICE, {"answer_id": "@request"}),
    "standards.evidence": ("may_read_evidence", OWNERS | KEEPERS, AGREEMENT),
    "standards.confirm_evidence": ("may_give_confirmation", OWNERS | OFFICE, AGREEMENT),
    "standards.undo_letter": ("may_correct_letter", OFFICE, {"letter_id": "@member_letter"}),
    "standards.matrix": ("may_compare_members", EVERYBODY - {"observer"}),
    "standards.network": ("may_compare_members", EVERYBODY - {"observer"}),
    "standards.undo_ending": ("may_end_evidence", OWNERS, AGREEMENT),
    "standards.end_evidence": ("may_end_evidence", OWNERS, AGREEMENT),
}
