"""Proxies: a member puts its vote into the hands of another member's representative.

Words: who gives a *proxy* is its *principal* (a member), who *carries* it its *holder* (a person). A *carried ballot*
is one that a holder casts for a principal. The rule itself stands in ``rules``; how many proxies one holder may carry
is part of the by-law. ``votes`` knows nothing of this package and offers its pages and ballots to it.
"""
