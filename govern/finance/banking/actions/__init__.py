"""What is done with bank accounts and statements. Each action checks, changes, records; it never commits."""
