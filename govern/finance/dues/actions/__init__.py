"""What is done to dues. Each action checks, changes, books, records; it flushes and never commits."""
