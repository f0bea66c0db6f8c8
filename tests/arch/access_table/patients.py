"""Doors of the patient figures. The demo has a result for 2024, and asks about 2025."""

from tests.arch.access_table.meetings import EVERYBODY

STAFF = {"secretariat"}
ANSWERING = {"delegate", "alternate"}
OPEN = {"patient_round_id": 2025}
TABLE = {
    "patients.index": ("may_read_patient_results", EVERYBODY),
    "patients.sheet": ("may_read_patient_results", EVERYBODY),
    "patients.answer": ("may_answer_patient_round", ANSWERING, OPEN),
    "patients.take_back": ("may_answer_patient_round", ANSWERING, OPEN),
    "patients.new_round": ("may_manage_patient_rounds", STAFF),
    "patients.show_round": ("may_manage_patient_rounds", STAFF, OPEN),
    "patients.edit_round": ("may_manage_patient_rounds", STAFF, OPEN),
    "patients.withdraw_round": ("may_manage_patient_rounds", STAFF, OPEN),
    "patients.add_note": ("may_manage_patient_rounds", STAFF, {"patient_round_id": 2024}),
    "patients.undo_strike": ("may_manage_patient_rounds", STAFF, {"patient_round_id": 2024}),
    "patients.withdraw_note": ("may_manage_patient_rounds", STAFF, {"patient_round_id": 2024}),
    "public.switch_patients": ("may_publish", STAFF),
}
