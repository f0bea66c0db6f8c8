"""What the pages of an import ask of each sort of file: members, past payments, and the other tables."""
