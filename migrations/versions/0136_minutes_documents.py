"""Minutes that are the secretary's document, their revisions, and the conflicts of interest of agenda items."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0136"
down_revision = "0135"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("meeting", sa.Column("has_document", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("meeting", sa.Column("revision", sa.Integer(), nullable=False, server_default="0"))
    op.add_column("meeting", sa.Column("revised_at", Instant(), nullable=True))
    op.add_column("meeting", sa.Column("revisers", sa.String(), nullable=False, server_default="[]"))
    op.add_column("meeting", sa.Column("corrected_for_id", sa.Integer(), nullable=True))
    op.add_column("agenda_item", sa.Column("unannounced", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("action_item", sa.Column("paragraphs", sa.String(), nullable=False, server_default=""))
    op.add_column("item_decision", sa.Column("paragraphs", sa.String(), nullable=False, server_default=""))
    op.add_column("correction", sa.Column("of_document", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("correction", sa.Column("revision", sa.Integer(), nullable=True))
    op.create_table(
        "item_conflict",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("item_id", sa.Integer(), sa.ForeignKey("agenda_item.id"), nullable=False, index=True),
        sa.Column("user_id", sa.Integer(), sa.ForeignKey("user.id"), nullable=True),
        sa.Column("member_id", sa.Integer(), sa.ForeignKey("member.id"), nullable=True),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("ground", sa.String(), nullable=False),
        sa.Column("at", Instant(), nullable=False),
        sa.Column("objection", sa.String(), nullable=False),
        sa.Column("lifted", sa.Boolean(), nullable=True),
        sa.Column("ruling", sa.String(), nullable=False),
    )
    op.create_table(
        "minutes_document",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("meeting_id", sa.Integer(), sa.ForeignKey("meeting.id"), nullable=False, index=True),
        sa.Column("item_id", sa.Integer(), sa.ForeignKey("agenda_item.id"), nullable=True),
        sa.Column("file_id", sa.Integer(), sa.ForeignKey("stored_file.id"), nullable=False),
        sa.Column("rendering", sa.String(), nullable=False),
        sa.Column("rendering_sha256", sa.String(), nullable=False),
        sa.Column("uploaded_at", Instant(), nullable=False),
        sa.Column("sent_at", Instant(), nullable=True),
        sa.Column("revision", sa.Integer(), nullable=True),
        sa.Column("touched", sa.String(), nullable=False),
    )
    op.create_table(
        "minutes_page",
        sa.Column(
            "document_id", sa.Integer(), sa.ForeignKey("minutes_document.id"), primary_key=True, autoincrement=False
        ),
        sa.Column("number", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("file_id", sa.Integer(), sa.ForeignKey("stored_file.id"), nullable=False),
    )
    op.create_table(
        "minutes_notes",
        sa.Column("meeting_id", sa.Integer(), sa.ForeignKey("meeting.id"), primary_key=True, autoincrement=False),
        sa.Column("content", sa.String(), nullable=False),
    )


def downgrade() -> None:
    for table in ("minutes_notes", "minutes_page", "minutes_document", "item_conflict"):
        op.drop_table(table)
    op.drop_column("correction", "revision")
    op.drop_column("correction", "of_document")
    op.drop_column("item_decision", "paragraphs")
    op.drop_column("action_item", "paragraphs")
    op.drop_column("agenda_item", "unannounced")
    for column in ("corrected_for_id", "revisers", "revised_at", "revision", "has_document"):
        op.drop_column("meeting", column)
