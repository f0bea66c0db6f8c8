"""What is done to votes between options."""
