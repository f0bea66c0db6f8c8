"""What votes answer when other parts of the application ask."""
