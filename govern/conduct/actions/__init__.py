"""What happens in a case."""
