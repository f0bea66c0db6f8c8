"""Which issuer a provider may name, and who enters providers. Pure."""

import re
from collections.abc import Mapping
from typing import Any

from govern.kernel.actor import Actor, Role

MICROSOFT, GOOGLE = "https://login.microsoftonline.com/organizations/v2.0", "https://accounts.google.com"
PRESETS = {MICROSOFT: "Microsoft", GOOGLE: "Google"}
TENANT = "{tenantid}"


def declared_issuer(issuer: str) -> str:
    """What the provider calls itself: Microsoft's address for all organisations stands for a pattern."""
    return issuer.replace("organizations", TENANT) if issuer == MICROSOFT else issuer


def issuer_of(issuer: str, claims: Mapping[str, Any]) -> str | None:
    """Return the issuer of an ID token if it is this provider's. Google may leave its scheme out."""
    if issuer == MICROSOFT:
        tenant = re.fullmatch(r"[0-9a-f-]{36}", str(claims.get("tid")))
        issuer = declared_issuer(issuer).replace(TENANT, tenant[0]) if tenant else ""
    allowed = (issuer, "accounts.google.com") if issuer == GOOGLE else (issuer,)
    return issuer if issuer and claims.get("iss") in allowed else None


def may_set_providers(actor: Actor, *_objects: object) -> bool:
    """The secretariat's administrator may enter and remove the providers with which people sign in."""
    return actor.has(Role.ADMIN)
