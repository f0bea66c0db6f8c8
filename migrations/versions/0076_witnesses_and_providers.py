"""Witnesses and their signatures; results that wait for their mail; providers and connected accounts."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0076"
down_revision = "0075"
branch_labels = None
depends_on = None


def _texts(*names: str) -> list[sa.Column]:
    return [sa.Column(name, sa.String(), nullable=False) for name in names]


def upgrade() -> None:
    op.create_table(
        "witness",
        sa.Column("id", sa.Integer(), primary_key=True),
        *_texts("name", "address", "key"),
        sa.Column("fault", sa.String(32)),
        sa.Column("not_before", Instant(), nullable=False),
        sa.UniqueConstraint("key"),
    )
    op.create_table(
        "cosignature",
        *_texts("key", "note", "line"),
        sa.Column("size", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("signed_at", Instant(), nullable=False),
        sa.PrimaryKeyConstraint("key", "size"),
    )
    op.create_table(
        "untold_result",
        sa.Column("decision_id", sa.Integer(), sa.ForeignKey("decision.id"), primary_key=True, autoincrement=False),
    )
    op.create_table(
        "provider",
        sa.Column("id", sa.Integer(), primary_key=True),
        *_texts("name", "issuer", "client_id", "client_secret"),
        sa.UniqueConstraint("issuer"),
    )
    op.create_table(
        "provider_account",
        sa.Column("user_id", sa.Integer(), sa.ForeignKey("user.id"), primary_key=True, autoincrement=False),
        sa.Column("provider_id", sa.Integer(), sa.ForeignKey("provider.id"), primary_key=True, autoincrement=False),
        *_texts("issuer", "subject"),
        sa.UniqueConstraint("issuer", "subject"),
    )


def downgrade() -> None:
    for table in ("provider_account", "provider", "untold_result", "cosignature", "witness"):
        op.drop_table(table)
