"""What standards say and whom they bind. Pure."""
