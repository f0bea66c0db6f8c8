"""Taking part in the discussion of a motion, and what becomes of what was said."""
