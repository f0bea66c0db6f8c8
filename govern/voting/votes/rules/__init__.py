"""Life of a motion and a vote. Pure; counting itself lives in govern.counting."""
