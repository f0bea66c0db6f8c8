"""Circulars: messages of the secretariat to all members or to one body, which stay in the record.

They reach whom the notice of a meeting of that body would reach, and pass the same competition guard. What is sent is
never changed. The people of the body read them, and so do the secretariat and auditors.
"""
