"""The emails about reviews, each in its reader's language."""
