"""Others who hold the log to its past: members with their mails, and programs that speak c2sp.org/tlog-witness.

Such a *witness* signs a head only if it continues the last one that it signed. One that is *away* is asked again.
When one *refuses*, or is removed, auditors, chairs and administrators are told.
"""
