"""What is done to rules, motions and votes."""
