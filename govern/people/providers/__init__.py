"""Signing in with the account of one's organisation, by OpenID Connect. Needs the extra ``oidc``.

The administrator enters a *provider*. A person who has just signed in *connects* an account there, which is known by
issuer and subject alone. It stands for the first step of signing in, and says nothing of name, address or role.
"""
