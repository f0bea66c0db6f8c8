"""What is done with the bytes of a document: naming its pictures, and joining its pages into another PDF."""
