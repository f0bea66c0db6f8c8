"""Doors of the sign-in providers. The story has no administrator and no provider; test_providers has both."""

from tests.arch.access_table.accounts import DOOR, EVERYBODY

TABLE = {f"providers.{name}": ("may_set_providers", set()) for name in ("index", "edit", "remove")} | {
    "providers.sign_in": DOOR,
    "providers.finish": DOOR,
    "providers.connect": ("is_signed_in", EVERYBODY),
    "providers.disconnect": ("is_signed_in", EVERYBODY),
}
