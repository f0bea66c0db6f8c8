"""Providers, and the accounts that people have connected."""

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.extensions import Model
from govern.services.audit.models import certified


@certified(without=("client_secret",))
class Provider(Model):
    """An issuer, and the client that Govern is there."""

    __tablename__ = "provider"

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    issuer: Mapped[str] = mapped_column(unique=True)
    client_id: Mapped[str]
    client_secret: Mapped[str]


@certified(without=("issuer", "subject"))
class ProviderAccount(Model):
    """One person's account at a provider. ``issuer``: as the ID token has it; at Microsoft it names the tenant."""

    __tablename__ = "provider_account"
    __table_args__ = (UniqueConstraint("issuer", "subject"),)

    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), primary_key=True, autoincrement=False)
    provider_id: Mapped[int] = mapped_column(ForeignKey("provider.id"), primary_key=True, autoincrement=False)
    issuer: Mapped[str]
    subject: Mapped[str]
