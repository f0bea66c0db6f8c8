"""The reports on broken undertakings. Earlier cases get NULL, so their hashes hold."""

import sqlalchemy as sa
from alembic import op

revision = "0128"
down_revision = "0127"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("conduct_case", sa.Column("first_rung", sa.Integer()))
    op.add_column("conduct_case", sa.Column("report_number", sa.String()))
    op.add_column("conduct_case", sa.Column("withdrawn_as", sa.String(32)))
    op.add_column("conduct_case", sa.Column("withdrawn_notice_on", sa.Date()))
    op.create_table(
        "conduct_report",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("case_id", sa.Integer(), sa.ForeignKey("conduct_case.id"), nullable=False),
        sa.Column("round", sa.Integer(), nullable=False),
        sa.Column("measure", sa.Integer(), nullable=False),
        sa.Column("report", sa.String(32), nullable=False),
        sa.Column("report_text", sa.String(), nullable=False),
        sa.Column("report_number", sa.String()),
        sa.Column("preview_by", sa.Date()),
        sa.Column("published_on", sa.Date()),
        sa.Column("publish_by", sa.Date()),
        sa.Column("notice_on", sa.Date()),
        sa.Column("former_rung", sa.Integer()),
        sa.Column("revised_on", sa.Date()),
        sa.Column("withdrawn_as", sa.String(32)),
        sa.Column("withdrawn_notice_on", sa.Date()),
    )
    op.create_index("ix_conduct_report_case_id", "conduct_report", ["case_id"])


def downgrade() -> None:
    op.drop_table("conduct_report")
    op.drop_column("conduct_case", "withdrawn_notice_on")
    op.drop_column("conduct_case", "withdrawn_as")
    op.drop_column("conduct_case", "report_number")
    op.drop_column("conduct_case", "first_rung")
