"""Complaints and their cases, and what is made public."""

import sqlalchemy as sa
from alembic import op

revision = "0078"
down_revision = "0077"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "conduct_rules",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("complain_months", sa.Integer(), nullable=False),
        sa.Column("admit_days", sa.Integer(), nullable=False),
        sa.Column("talks_days", sa.Integer(), nullable=False),
        sa.Column("patient_days", sa.Integer(), nullable=False),
        sa.Column("answer_days", sa.Integer(), nullable=False),
        sa.Column("panel_days", sa.Integer(), nullable=False),
        sa.Column("appeal_days", sa.Integer(), nullable=False),
        sa.Column("hearing_days", sa.Integer(), nullable=False),
        sa.Column("report_days", sa.Integer(), nullable=False),
        sa.Column("preview_days", sa.Integer(), nullable=False),
        sa.Column("highest_rung", sa.Integer(), nullable=False),
        sa.CheckConstraint("id = 1", name=op.f("ck_conduct_rules_one_row")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_conduct_rules")),
    )
    op.create_table(
        "conduct_case",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("number", sa.String(), nullable=False),
        sa.Column("salt", sa.String(), nullable=False),
        sa.Column("source", sa.String(32), nullable=False),
        sa.Column("member_id", sa.Integer(), nullable=False),
        sa.Column("complainant_id", sa.Integer(), nullable=True),
        sa.Column("status_change_id", sa.Integer(), nullable=True),
        sa.Column("restriction_id", sa.Integer(), nullable=True),
        sa.Column("token", sa.String(), nullable=True),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("email", sa.String(), nullable=False),
        sa.Column("locale", sa.String(), nullable=False),
        sa.Column("name_shown", sa.Boolean(), nullable=False),
        sa.Column("tried", sa.Boolean(), nullable=False),
        sa.Column("happened_on", sa.Date(), nullable=False),
        sa.Column("received_on", sa.Date(), nullable=False),
        sa.Column("told", sa.Boolean(), nullable=False),
        sa.Column("standard_id", sa.Integer(), nullable=True),
        sa.Column("clause", sa.String(), nullable=False),
        sa.Column("edition", sa.String(), nullable=False),
        sa.Column("words", sa.String(), nullable=False),
        sa.Column("question", sa.String(), nullable=False),
        sa.Column("promise", sa.String(32), nullable=True),
        sa.Column("few_bound", sa.Boolean(), nullable=False),
        sa.Column("state", sa.String(32), nullable=False),
        sa.Column("round", sa.Integer(), nullable=False),
        sa.Column("due_on", sa.Date(), nullable=True),
        sa.Column("appeal_by", sa.Date(), nullable=True),
        sa.Column("paused_on", sa.Date(), nullable=True),
        sa.Column("member_says", sa.String(32), nullable=True),
        sa.Column("complainant_says", sa.String(32), nullable=True),
        sa.Column("answered", sa.Boolean(), nullable=False),
        sa.Column("proved", sa.Boolean(), nullable=False),
        sa.Column("rung", sa.Integer(), nullable=True),
        sa.Column("final_on", sa.Date(), nullable=True),
        sa.Column("outcome", sa.String(32), nullable=True),
        sa.Column("closed_on", sa.Date(), nullable=True),
        sa.Column("report", sa.String(32), nullable=False),
        sa.Column("report_text", sa.String(), nullable=False),
        sa.Column("preview_by", sa.Date(), nullable=True),
        sa.Column("published_on", sa.Date(), nullable=True),
        sa.Column("exclusion", sa.String(32), nullable=False),
        sa.Column("vote_id", sa.Integer(), nullable=True),
        sa.Column("erased_on", sa.Date(), nullable=True),
        sa.Column("waits_for", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["complainant_id"], ["member.id"], name=op.f("fk_conduct_case_complainant_id_member")),
        sa.ForeignKeyConstraint(["member_id"], ["member.id"], name=op.f("fk_conduct_case_member_id_member")),
        sa.ForeignKeyConstraint(
            ["restriction_id"], ["restriction.id"], name=op.f("fk_conduct_case_restriction_id_restriction")
        ),
        sa.ForeignKeyConstraint(["standard_id"], ["standard.id"], name=op.f("fk_conduct_case_standard_id_standard")),
        sa.ForeignKeyConstraint(
            ["status_change_id"], ["status_change.id"], name=op.f("fk_conduct_case_status_change_id_status_change")
        ),
        sa.ForeignKeyConstraint(["vote_id"], ["vote.id"], name=op.f("fk_conduct_case_vote_id_vote")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_conduct_case")),
        sa.UniqueConstraint("number", name=op.f("uq_conduct_case_number")),
        sa.UniqueConstraint("token", name=op.f("uq_conduct_case_token")),
    )
    op.create_index(op.f("ix_conduct_case_member_id"), "conduct_case", ["member_id"], unique=False)
    op.create_index(op.f("ix_conduct_case_waits_for"), "conduct_case", ["waits_for"], unique=False)
    op.create_table(
        "conduct_entry",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("case_id", sa.Integer(), nullable=False),
        sa.Column("step", sa.String(32), nullable=False),
        sa.Column("side", sa.String(32), nullable=True),
        sa.Column("circle", sa.String(32), nullable=False),
        sa.Column("on", sa.Date(), nullable=False),
        sa.Column("by", sa.String(), nullable=False),
        sa.Column("about", sa.String(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.Column("text", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["case_id"], ["conduct_case.id"], name=op.f("fk_conduct_entry_case_id_conduct_case")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_conduct_entry")),
    )
    op.create_index(op.f("ix_conduct_entry_case_id"), "conduct_entry", ["case_id"], unique=False)
    op.create_table(
        "conduct_file",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("entry_id", sa.Integer(), nullable=False),
        sa.Column("media_type", sa.String(), nullable=False),
        sa.Column("sha256", sa.String(), nullable=False),
        sa.Column("content", sa.LargeBinary(), nullable=False),
        sa.ForeignKeyConstraint(
            ["entry_id"], ["conduct_entry.id"], name=op.f("fk_conduct_file_entry_id_conduct_entry")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_conduct_file")),
    )
    op.create_index(op.f("ix_conduct_file_entry_id"), "conduct_file", ["entry_id"], unique=False)
    op.create_table(
        "conduct_sitter",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("case_id", sa.Integer(), nullable=False),
        sa.Column("user_id", sa.Integer(), nullable=False),
        sa.Column("side", sa.String(32), nullable=False),
        sa.Column("out", sa.Boolean(), nullable=False),
        sa.Column("agrees", sa.Boolean(), nullable=True),
        sa.ForeignKeyConstraint(["case_id"], ["conduct_case.id"], name=op.f("fk_conduct_sitter_case_id_conduct_case")),
        sa.ForeignKeyConstraint(["user_id"], ["user.id"], name=op.f("fk_conduct_sitter_user_id_user")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_conduct_sitter")),
    )
    op.create_index(op.f("ix_conduct_sitter_case_id"), "conduct_sitter", ["case_id"], unique=False)
    op.create_index(op.f("ix_conduct_sitter_user_id"), "conduct_sitter", ["user_id"], unique=False)
    op.create_table(
        "conduct_ruling",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("case_id", sa.Integer(), nullable=False),
        sa.Column("side", sa.String(32), nullable=False),
        sa.Column("round", sa.Integer(), nullable=False),
        sa.Column("rung", sa.Integer(), nullable=False),
        sa.Column("reasons", sa.String(), nullable=False),
        sa.Column("remedy", sa.String(), nullable=False),
        sa.Column("remedy_by", sa.Date(), nullable=True),
        sa.Column("months", sa.Integer(), nullable=True),
        sa.Column("departure", sa.String(), nullable=False),
        sa.Column("stop", sa.String(), nullable=False),
        sa.Column("claimed", sa.Boolean(), nullable=False),
        sa.Column("unanswered", sa.Boolean(), nullable=False),
        sa.Column("signed_by", sa.String(), nullable=False),
        sa.Column("told_on", sa.Date(), nullable=True),
        sa.Column("final_on", sa.Date(), nullable=True),
        sa.Column("kept_on", sa.Date(), nullable=True),
        sa.Column("restriction_id", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(["case_id"], ["conduct_case.id"], name=op.f("fk_conduct_ruling_case_id_conduct_case")),
        sa.ForeignKeyConstraint(
            ["restriction_id"], ["restriction.id"], name=op.f("fk_conduct_ruling_restriction_id_restriction")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_conduct_ruling")),
    )
    op.create_index(op.f("ix_conduct_ruling_case_id"), "conduct_ruling", ["case_id"], unique=False)
    op.create_table(
        "publication",
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("object_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("kind", "object_id", name=op.f("pk_publication")),
    )


def downgrade() -> None:
    for table in (
        "publication",
        "conduct_ruling",
        "conduct_sitter",
        "conduct_file",
        "conduct_entry",
        "conduct_case",
        "conduct_rules",
    ):
        op.drop_table(table)
