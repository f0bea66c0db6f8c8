"""The forms of the secretariat that create no thing: they set, edit, answer, send, end or delete one."""

STEPS = {
    "accounts": """account address password second_step_codes second_step_save second_step_start second_step_stop
        session_end switch_capacity""",
    "attachments": "edit take_away",
    "banking": """aside close_account columns confirm delete_account directions discard discard_past
        edit_account move past_columns record_past split_account undo undo_past""",
    "bodies": """abolish_seat agree_to_correction confirm_seat correct_seat delete delete_seat edit edit_seat limit
        notice refuse_correction set_treasurer treasurers_seat""",
    "budgets": "assign_cost check_income draft_sums end_order held remove_limit",
    "bylaws": "check correct_name preview retire set_up",
    "cluster": "delete_department edit edit_department end_department extras logo remove_holiday",
    "conduct": "by_laws show",
    "direct_debits": """book_batch end_mandate last_collection refuse_debit remake_batch renew_reference return_debit
        send_batch undo_refusal withdraw_batch""",
    "discussion": """accept_amendment disposition edit_comment order_amendment vote_on_amendment window
        withdraw_amendment""",
    "corrections": "line return_payment typed",
    "dues": """adopt_draft approve_relief approve_units cancel decline earlier_billing edit_draft
        edit_draft_text new_account open_year query_units recovery refuse_relief reverse_movement
        agree_correction ask_correction correct differences refuse_correction
        send_chosen send_invoice send_receipt take_up zip_invoices
        agree_small_amount mark_paid named_invoice refuse_small_amount small_amount reduce_alone""",
    "dunning": "lift post_letter quiet set_override set_text terms",
    "elections": "edit nomination",
    "files": "cancel",
    "full_export": "delete everything finances",
    "insights": "ask assign count talked",
    "interests": "accept confirmation correct end withdraw yearly",
    "invoices": "accountant_number billing order",
    "ledger": """ask_reopen_create close_account close_fund correct correct_cost delete_fund delete_promise deliver
        edit_account edit_fund edit_promise refuse_reopening reopen reverse scan undo_delivery""",
    "meeting_decisions": "confirm",
    "meetings": """add_alternate answer_correction answer_from_floor approve cancel circulate close_ballot delete
        correct_figures delete_decided edit_decided edit_other_text preview_minutes upload_minutes
        demand_secrecy edit edit_item edit_old_minutes edit_vote end floor give_duty record_planned
        mark_from_start move_item note_outcome note_statement object_to_item open_meeting correct_count correct_times
        posted_notice check_seats edit_elected substitutes send_corrections
        correct_attendance order_secrecy contest_conflict correct_minute remove_document rule_conflict set_item_readers
        prepare_amendment record_attendance release remove_agreed remove_attendee remove_item
        remove_vote rename_attendee save_typed second_call state_second_call member_row
        sign_as_writer take_back take_over take_up tick_off_task
        turn_down upload_signed withdraw_ballot withdraw_candidate withdraw_signed write_minute
        seal_extract""",
    "members": """answer_application appeal_application apply by_laws columns complete_application delete
        delete_category delete_class delete_college delete_licence discard edit edit_application
        edit_category edit_class edit_college edit_contact edit_criterion edit_licence edit_minimum
        edit_person edit_site end_licence examine invitations lift propose_appeal
        propose_application refusal_posted remove_minimum remove_person remove_site retire_criterion undo
        withdraw_application""",
    "moving_in": "cancel check_minutes columns earlier_holders show undo undo_minutes",
    "overview": """answer_past decision_title end_entry feed_update item_title make_annex make_pack
        meeting_title mistaken_member numbering recount reminders skip_step undelivered
        vote_title""",
    "paper_votes": "ask_to_undo ask_to_undo_row confirm keep refuse undo",
    "patients": "edit_round show_round undo_strike withdraw_note withdraw_round",
    "people": """agree_to_dates confirm_erasure confirm_name confirm_rescue correct_term delete ending fetch_data
        keep_dates leaving privacy refuse_erasure refuse_name refuse_rescue remind second_step
        send_password_link sign_out_everywhere uninvited""",
    "providers": "disconnect",
    "proxies": "revoke",
    "public": "switch_decision switch_face switch_patients",
    "reviews": "confirm confirm_undo extend letter_sent new_letter refuse refuse_undo undo",
    "secret_ballots": "key_holders open_ballots passphrase",
    "standards": """add_source change checker delete_draft delete_law edit_law judge_evidence judge_request move
        correct_lines discard remove revise set_answering set_kind answer confirm_evidence keep_all new_evidence
        undo_letter""",
    "system": "ask_for_key back_up check download prepare_download",
    "tasks": "add_parts answer_longer cancel close_goal complete edit judge remind reopen stop",
    "votes": """annul check check_extension confirm_address contest_recusal delete edit extension notice
        earlier_advice remind rule_recusal tell_recused withdraw""",
}
