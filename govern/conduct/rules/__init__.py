"""The procedure as pure functions: who may take which step when, and what a ruling may say."""
