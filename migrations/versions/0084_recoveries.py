"""Which payment recovered which write-off."""

import sqlalchemy as sa
from alembic import op

revision = "0084"
down_revision = "0083"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "recovery",
        sa.Column("movement_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("payment_id", sa.Integer(), nullable=False),
        sa.Column("write_off_id", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["movement_id"], ["account_movement.id"], name=op.f("fk_recovery_movement_id_account_movement")
        ),
        sa.ForeignKeyConstraint(["payment_id"], ["payment.id"], name=op.f("fk_recovery_payment_id_payment")),
        sa.ForeignKeyConstraint(
            ["write_off_id"], ["account_movement.id"], name=op.f("fk_recovery_write_off_id_account_movement")
        ),
        sa.PrimaryKeyConstraint("movement_id", name=op.f("pk_recovery")),
    )
    op.create_index(op.f("ix_recovery_payment_id"), "recovery", ["payment_id"])
    op.create_index(op.f("ix_recovery_write_off_id"), "recovery", ["write_off_id"])


def downgrade() -> None:
    op.drop_table("recovery")
