"""Every stored table: who gets it as a sheet, or why nobody does. A table that is not named here never comes out."""

import re
from collections.abc import Callable
from typing import NamedTuple

from govern.finance.banking.rules.access import may_manage_bank
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.rules.access import may_manage_meetings
from govern.patients.rules.access import may_manage_patient_rounds
from govern.people.accounts.rules.access import may_manage_personal_data
from govern.people.members.rules.access import may_manage_members
from govern.services.audit.rules.access import may_read_logged_values
from govern.services.cluster.rules.settings import may_change_settings
from govern.tasks.rules import may_read_all_tasks
from govern.voting.votes.rules.access import is_record_keeper


class Area(NamedTuple):
    """``may_read`` is the rule of the pages that show all rows of these tables. Spaces separate the names."""

    folder: str
    may_read: Callable[[Actor], bool]
    tables: str


AREAS = (
    Area("cluster", may_change_settings, "cluster department holiday stage_change number_series publication"),
    Area("cluster", may_change_settings, "conduct_rules figure figure_threshold line_action engagement"),
    Area("cluster", may_manage_patient_rounds, "patient_round patient_note"),
    Area("cluster", is_record_keeper, "circular circular_member paper"),
    Area("cluster", may_read_logged_values, "audit_entry"),
    Area(
        "members",
        may_manage_members,
        """member category college site licence licence_renewal unit_report status_change restriction succession
        membership_class class_assignment membership_rules composition_minimum composition_alert contact
        category_assignment application application_answer criterion""",
    ),
    Area("people", may_manage_personal_data, "user appointment body seat interest interest_confirmation interest_duty"),
    Area("people", may_manage_personal_data, "term_request seat_version seat_request"),
    Area(
        "votes",
        is_record_keeper,
        """motion text_version subject subject_share vote vote_call vote_extension elector in_room conflict told_recusal
        recusal_contest proxy ballot option_ballot ballot_reason ballot_mandate hand_count contest contest_option
        contest_office contest_reserve seating decision recount annulment register_act rule_profile rule_draft
        paper_vote paper_decision discussion amendment comment review review_pause late_reaction review_letter
        review_letter_part review_suspension slate_term""",
    ),
    Area(
        "meetings",
        may_manage_meetings,
        """meeting agenda_item item_vote item_proposal demand action_item attendance movement objection correction
        item_decision minuted_seat settled_election item_conflict minutes_document minute_version old_minutes roll_call
        secrecy_demand""",
    ),
    Area("tasks", may_read_all_tasks, "task task_series task_event goal"),
    Area(
        "standards",
        is_record_keeper,
        """standard standard_edition standard_reviewer standard_answer evidence evidence_clause instrument
        source_change standard_letter""",
    ),
    Area(
        "books",
        may_read_books,
        """account fund entry leg voucher entry_correction settlement deposit closing closed_year promise payment
        budget budget_limit budget_order budget_booking
        held_notice use_statement use_statement_booking entry_scan""",
    ),
    Area(
        "dues",
        may_manage_dues,
        """tariff tariff_rule tariff_document tariff_draft weight_band unit_declaration assessment assessment_votes
        billing invoice invoice_party invoice_sending instalment invoice_plan early_offer early_discount applied_credit
        former_figure invoice_replacement accountant_number kept_invoice tariff_correction
        open_item member_credit account_movement recovery relief dues_request mandate debit debit_batch reminder
        dunning_terms dunning_text dunning_run dunning_notice dunning_item dunning_letter dunning_override dunning_hold
        dunning_mention exclusion_proposal earlier_billing named_invoice deduction small_amount reduction_request
        forgiven_alone""",
    ),
    Area(
        "bank",
        may_manage_bank,
        """bank_account bank_import bank_statement bank_movement bank_line line_booking clearing earlier_books
        quiet_account""",
    ),
)
CASE_TABLES = (
    "conduct_case",
    "conduct_clause",
    "conduct_entry",
    "conduct_notice",
    "conduct_ruling",
    "conduct_report",
    "conduct_sitter",
    "conduct_file",
)
NAMED_BALLOT_TABLES = ("ballot", "option_ballot", "ballot_reason", "ballot_mandate")
YEAR_TABLES = {"account": "", "fund": "", "payment": "received_on"}
"""The tables in the finances of a year, each with the column that puts a row into a year, if any."""

LEFT_OUT = {
    _("Keys, passwords and other sign-in credentials."): """
        audit_key calendar_feed provider provider_account rate_window recovery_code rescue sign_in_link
        sign_in_session""",
    _("The emails that Govern sent, and people's email preferences."): """
        mail mail_opt_out summary_reader account_notice told_vote told_suspension reminder_rule_start
        untold_result vote_reminder notice_party notice_mail""",
    _("Sealed ballots, their keys, and receipts. The count for each decision is included instead."): """
        sealed_ballot opened_ballot ballot_box key_holder ballot_receipt""",
    _("The audit log's verification data and the values recorded in its entries. Both are included in backups."): """
        audit_seal audit_head cosignature witness""",
    _("Earlier versions of comments, which only their authors can see."): "comment_wording",
    _(
        "The patient figures given by individual members. The totals for each round are included instead."
    ): "patient_answer",
    _("Requests to erase personal data."): "erasure",
    _("The files that were imported. The resulting data is in the tables."): """
        budget_sheet
        minutes_upload table_import import_run import_change import_progress saved_mapping past_import past_payment""",
    _("Data that Govern keeps only for internal use, such as the search index."): """
        job submission stuck_work making making_part search_document server_event setup_skip seal_failure roll_block
        standard_announcement
        standard_waiting standard_gap account_memory system_task last_check deleted_key minutes_notes minutes_page
        year_to_correct standard_revision standard_undo rendering rendering_picture document_task""",
}
"""What the index says was left out, with the tables that it means."""
AS_FILES = ("stored_file", "file_content", "issued_document", "signed_file", "certificate", "cluster_logo")
"""These come out as the documents and attachments that they hold."""

_SECRET_COLUMN = re.compile(r"salt|token|secret_|_secret|password|totp|receipt|(public|private)_key")
_WITHHELD_COLUMNS = {
    # The password of the call, and the salts of the seal on the minutes.
    "meeting": {"dial_in", "sealed_facts"},
    # The document itself is among the files.
    "minutes_document": {"rendering"},
    # The hash of a private link.
    "conduct_entry": {"ended_link"},
    # The text of an email.
    "dunning_notice": {"subject", "body"},
    # Ballots counted in the room, and the lots that break a tie. The count has them once the result is declared.
    "contest": {"counted", "frozen", "seed", "tie_order"},
}


def is_withheld(table: str, column: str) -> bool:
    """Tell whether a column of an exported table stays behind."""
    if _SECRET_COLUMN.search(column):
        return True
    return column in _WITHHELD_COLUMNS.get(table, ())


def list_known_tables() -> list[str]:
    """Return the name of each table that is exported, or left out for a reason."""
    names = [*CASE_TABLES, *AS_FILES]
    for area in AREAS:
        names += area.tables.split()
    for tables in LEFT_OUT.values():
        names += tables.split()
    return names
