"""Movements of members' accounts and what they leave open; credit notes over a part; tax on dues; any bank account."""

import sqlalchemy as sa
from alembic import op

revision = "0069"
down_revision = "0068"
branch_labels = None
depends_on = None

TEXTS = ("tax_name", "account", "payment_link")


def _key(table: str, name: str, target: str, *, nullable: bool = False) -> sa.Column:
    return sa.Column(
        name, sa.Integer(), sa.ForeignKey(f"{target}.id", name=f"fk_{table}_{name}_{target}"), nullable=nullable
    )


def upgrade() -> None:
    """The rows come with the end of the upgrade, which books and logs. Invoices keep their triggers: added in place."""
    op.execute(
        "ALTER TABLE invoice ADD COLUMN corrects_id INTEGER "
        "CONSTRAINT fk_invoice_corrects_id_invoice REFERENCES invoice (id)"
    )
    op.create_index("ix_invoice_corrects_id", "invoice", ["corrects_id"])
    op.add_column("invoice", sa.Column("tax_minor", sa.BigInteger(), nullable=False, server_default="0"))
    op.add_column("invoice", sa.Column("tax_rate", sa.Integer(), nullable=False, server_default="0"))
    op.create_index("ix_invoice_fiscal_year", "invoice", ["fiscal_year"])
    op.create_index("ix_instalment_plan", "instalment", ["plan"])
    with op.batch_alter_table("billing") as batch:
        batch.drop_constraint("tax_category", type_="check")
        batch.create_check_constraint("tax_category", "tax_category IN ('O', 'E', 'S')")
        batch.add_column(sa.Column("tax_rate", sa.Integer(), nullable=False, server_default="0"))
        for name in TEXTS:
            batch.add_column(sa.Column(name, sa.String(), nullable=False, server_default=""))
    op.create_table(
        "account_movement",
        sa.Column("id", sa.Integer(), primary_key=True),
        _key("account_movement", "member_id", "member"),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("on", sa.Date(), nullable=False),
        sa.Column("amount_minor", sa.BigInteger(), nullable=False),
        sa.Column("text", sa.String(), nullable=False),
        sa.Column("last_on", sa.Date()),
        _key("account_movement", "invoice_id", "invoice", nullable=True),
        _key("account_movement", "successor_id", "member", nullable=True),
        _key("account_movement", "relief_id", "relief", nullable=True),
        _key("account_movement", "entry_id", "entry", nullable=True),
        _key("account_movement", "reverses_id", "account_movement", nullable=True),
        sa.UniqueConstraint("reverses_id"),
    )
    op.create_index("ix_account_movement_member_id", "account_movement", ["member_id"])
    op.create_index("ix_account_movement_invoice_id", "account_movement", ["invoice_id"])
    op.create_table(
        "open_item",
        _key("open_item", "member_id", "member"),
        sa.Column("first_on", sa.Date(), nullable=False),
        sa.Column("until_on", sa.Date(), nullable=False),
        _key("open_item", "instalment_id", "instalment"),
        _key("open_item", "invoice_id", "invoice"),
        sa.Column("due_on", sa.Date(), nullable=False),
        sa.Column("open_minor", sa.BigInteger(), nullable=False),
        sa.Column("asked_minor", sa.BigInteger(), nullable=False),
        sa.Column("to_pay_minor", sa.BigInteger(), nullable=False),
        sa.Column("deferred_until", sa.Date()),
        sa.Column("collect_on", sa.Date()),
        sa.Column("held", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("member_id", "first_on", "instalment_id"),
    )
    op.create_index(
        "ix_open_item_due",
        "open_item",
        ["due_on", "invoice_id", "until_on", "first_on", "open_minor", "asked_minor", "to_pay_minor"],
    )
    op.create_index("ix_open_item_invoice", "open_item", ["invoice_id", "until_on"])
    op.create_index("ix_open_item_instalment", "open_item", ["instalment_id"])
    op.create_table(
        "member_credit",
        _key("member_credit", "member_id", "member"),
        sa.Column("first_on", sa.Date(), nullable=False),
        sa.Column("until_on", sa.Date(), nullable=False),
        sa.Column("minor", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("member_id", "first_on"),
    )


def downgrade() -> None:
    """Without them; the entries that movements booked stay in the books."""
    for table in ("member_credit", "open_item", "account_movement"):
        op.drop_table(table)
    op.execute("UPDATE billing SET tax_category = 'E' WHERE tax_category = 'S'")
    with op.batch_alter_table("billing") as batch:
        batch.drop_constraint("tax_category", type_="check")
        batch.create_check_constraint("tax_category", "tax_category IN ('O', 'E')")
        for name in ("tax_rate", *TEXTS):
            batch.drop_column(name)
    op.drop_index("ix_instalment_plan", table_name="instalment")
    op.drop_index("ix_invoice_fiscal_year", table_name="invoice")
    op.drop_index("ix_invoice_corrects_id", table_name="invoice")
    for name in ("tax_rate", "tax_minor", "corrects_id"):
        op.execute(f"ALTER TABLE invoice DROP COLUMN {name}")
