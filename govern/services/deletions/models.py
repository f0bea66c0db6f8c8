"""What remains of deleted rows."""

from sqlalchemy.orm import Mapped, mapped_column

from govern.extensions import Model


class DeletedKey(Model):
    """The highest id that was deleted from a table. SQLite would otherwise give it to the next row."""

    __tablename__ = "deleted_key"

    table_name: Mapped[str] = mapped_column(primary_key=True)
    highest: Mapped[int]
