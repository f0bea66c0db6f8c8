"""Reads of tariffs, assessments, invoices, payments and of what follows from them."""
