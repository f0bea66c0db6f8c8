"""What members owe and pay: dues, invoices, the books, the bank, direct debits and reminders."""
