"""What is accepted as a paper, and who may read it."""
