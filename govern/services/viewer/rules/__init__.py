"""Pure: what is done with the bytes of a document."""
