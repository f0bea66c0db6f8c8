"""Reminders of open votes: who has not voted is told as the closing comes near, and by which mail.

A *stage* is one of the mails that belong to a vote, each sent once; the worker sends them.
"""
