"""A request to reduce a debt says why and of which bill, and what one person forgave is kept for the auditors."""

import sqlalchemy as sa
from alembic import op

revision = "0157"
down_revision = "0156"
branch_labels = None
depends_on = None

# The log names whoever posted the entry.
WHO = """coalesce((
    SELECT max(log.actor_name) FROM audit_entry AS log
    WHERE log.object_kind = 'entry' AND log.object_id = CAST(made.entry_id AS VARCHAR) AND log.action = 'entry.posted'
), '')"""
INTO = 'INSERT INTO forgiven_alone (entry_id, member_id, cause, "on", amount_minor, reason, forgiven_by)'
MOVEMENTS = f"""{INTO}
    SELECT made.entry_id, made.member_id, made.kind, made."on", -made.amount_minor, '', {WHO}
    FROM account_movement AS made
    WHERE made.kind IN ('write_off', 'bank_fee')
        AND made.relief_id IS NULL AND made.reverses_id IS NULL AND made.entry_id IS NOT NULL"""  # noqa: S608
# Not those of a corrected bill, of an undone import (their sequence is below 0), or of a refund that was asked back.
CREDIT_NOTES = f"""{INTO}
    SELECT made.entry_id, made.member_id, 'credit', made.issued_on, -made.amount_minor, made.text, {WHO}
    FROM invoice AS made
    WHERE made.kind = 'credit_note' AND made.sequence > 0
        AND NOT EXISTS (SELECT 1 FROM invoice_replacement WHERE replaced_id = made.cancels_id)
        AND NOT EXISTS (
            SELECT 1 FROM invoice AS bill JOIN account_movement AS reclaim ON reclaim.text = bill.number
            WHERE bill.id = made.cancels_id AND reclaim.kind = 'reclaimed'
        )"""  # noqa: S608


def upgrade() -> None:
    op.create_table(
        "reduction_request",
        sa.Column("relief_id", sa.Integer(), sa.ForeignKey("relief.id"), primary_key=True, autoincrement=False),
        sa.Column("cause", sa.String(32), nullable=False),
        sa.Column("invoice_id", sa.Integer(), sa.ForeignKey("invoice.id")),
        sa.Column("was_due", sa.Boolean(), nullable=False),
    )
    op.create_table(
        "forgiven_alone",
        sa.Column("entry_id", sa.Integer(), sa.ForeignKey("entry.id"), primary_key=True, autoincrement=False),
        sa.Column("member_id", sa.Integer(), sa.ForeignKey("member.id"), nullable=False, index=True),
        sa.Column("cause", sa.String(32), nullable=False),
        sa.Column("on", sa.Date(), nullable=False),
        sa.Column("amount_minor", sa.BigInteger(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("forgiven_by", sa.String(), nullable=False),
        sa.Column("restored_vote", sa.Boolean()),
        sa.Column("is_own_member", sa.Boolean()),
        sa.Column("relief_id", sa.Integer(), sa.ForeignKey("relief.id")),
    )
    op.execute(MOVEMENTS)
    op.execute(CREDIT_NOTES)


def downgrade() -> None:
    op.drop_table("forgiven_alone")
    op.drop_table("reduction_request")
