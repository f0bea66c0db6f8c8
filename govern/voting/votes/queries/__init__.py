"""Reads of motions, rules, votes, rolls, results and decisions."""
