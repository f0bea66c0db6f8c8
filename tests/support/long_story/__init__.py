"""The demo's cluster with a longer story, in which every kind of object exists and much is waiting.

It is what ``demo_app``, the journeys and the bench work on. Its chapters add to those of ``govern.demo``.
"""
