"""Editions in which a clause keeps its answers if only its punctuation or its label changes."""

import sqlalchemy as sa
from alembic import op

revision = "0123"
down_revision = "0122"
branch_labels = None
depends_on = None


def upgrade() -> None:
    # Members have answered the stored editions under keys of their own, so those stay as they are.
    column = sa.Column("keeps_answers", sa.Boolean(), nullable=False, server_default=sa.false())
    op.add_column("standard_edition", column)


def downgrade() -> None:
    op.drop_column("standard_edition", "keeps_answers")
