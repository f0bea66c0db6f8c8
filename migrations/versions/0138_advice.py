"""Advice settles nothing. What it has put in force until now stays, and the secretariat is asked about it."""

import sqlalchemy as sa
from alembic import op

revision = "0138"
down_revision = "0137"
branch_labels = None
depends_on = None

# A decision in the minutes froze no terms, so those of its rule tell.
MARK_EARLIER_ADVICE = """
UPDATE vote SET advice_unchecked = true
WHERE opens_at IS NOT NULL AND withdrawn_at IS NULL AND amends_id IS NULL AND (
    terms LIKE :advice
    OR (recorded AND record_date IS NOT NULL AND profile_id IN (SELECT id FROM rule_profile WHERE terms LIKE :advice))
)
"""


def upgrade() -> None:
    op.add_column("decision", sa.Column("advisory", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("vote", sa.Column("advice_unchecked", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.execute(sa.text(MARK_EARLIER_ADVICE).bindparams(advice='%"binding":false%'))


def downgrade() -> None:
    op.drop_column("vote", "advice_unchecked")
    op.drop_column("decision", "advisory")
