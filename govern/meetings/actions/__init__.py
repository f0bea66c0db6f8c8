"""What is done to meetings, agendas and minutes. Each action: check, change, record."""
