"""Life of meetings and minutes. Pure."""
