"""The pages that the owner wrote: what they publish, what they ask for, and their mistakes."""
