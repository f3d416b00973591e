"""A shop that knows nothing of Nextval."""
