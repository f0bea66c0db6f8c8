"""Enter and remove providers; connect and disconnect accounts."""

from sqlalchemy import delete, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.mails import account_changed
from govern.people.accounts.queries.people import get_user
from govern.people.providers.models import Provider, ProviderAccount
from govern.people.providers.queries import find_owner, find_provider
from govern.services.audit.actions import record


def save_provider(actor: Actor, entered: Provider) -> None:
    """Add a provider or, if there is one with this issuer, replace its name and client."""
    provider = find_provider(entered.issuer) or entered
    provider.name = entered.name
    provider.client_id = entered.client_id
    provider.client_secret = entered.client_secret
    db.session.add(provider)
    db.session.flush()
    after = {"issuer": entered.issuer, "client": entered.client_id}
    record(actor, "provider.saved", "provider", provider.id, after=after)


def remove_provider(actor: Actor, provider: Provider) -> None:
    for user_id in db.session.scalars(select(ProviderAccount.user_id).filter_by(provider_id=provider.id)).all():
        disconnect(actor, user_id, provider)
    record(actor, "provider.removed", "provider", provider.id, before={"issuer": provider.issuer})
    db.session.delete(provider)


def connect(actor: Actor, provider: Provider, issuer: str, subject: str) -> None:
    """Let this account sign the person in, instead of an earlier one there. The caller knows the sign-in is fresh."""
    if (owner := find_owner(issuer, subject)) and owner.id != actor.user_id:
        raise RuleBrokenError(_("This account is connected to somebody else. Choose your own account."))
    db.session.merge(ProviderAccount(user_id=actor.user_id, provider_id=provider.id, issuer=issuer, subject=subject))
    record(actor, "provider.connected", "user", actor.user_id, after={"provider": provider.name})
    account_changed(get_user(actor.user_id), _("You can now sign in with your %(name)s account.", name=provider.name))


def disconnect(actor: Actor, user_id: int, provider: Provider) -> None:
    """Stop the person's account at this provider from signing them in, and tell them by mail."""
    account = db.session.get(ProviderAccount, (user_id, provider.id))
    if account is None:
        return
    db.session.delete(account)
    db.session.flush()
    record(actor, "provider.disconnected", "user", user_id, before={"provider": provider.name})
    text = _(
        "You can no longer sign in with %(name)s. Use your password or get a sign-in link by email.", name=provider.name
    )
    account_changed(get_user(user_id), text)


def forget_accounts(user_id: int) -> None:
    db.session.execute(delete(ProviderAccount).where(ProviderAccount.user_id == user_id))
