"""Reads of the bank: accounts, imports and what they would add, open lines and whose money they are."""
