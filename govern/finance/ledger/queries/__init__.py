"""Reads of the books. Balances are derived from posted legs, never stored."""
