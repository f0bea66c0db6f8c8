"""What is done to the register of members. Each action checks, changes, records; it flushes and never commits."""
