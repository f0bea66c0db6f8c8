"""Reads of meetings, agendas, attendance and minutes."""
