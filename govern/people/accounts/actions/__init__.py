"""What is done to people, appointments and ways to sign in."""
