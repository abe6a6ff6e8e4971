"""The four questions about a name. Each part is frozen, and only uses the ones before it.

1. `vocabulary`: does a word say anything about the owner?
2. `entries`: what does `public.yml` list?
3. `verdicts`: which names are the owner's, and which of them are public?
4. `marker`: which spans of a text are private?

`keys` has the forms in which they compare names. Other code asks `privacy.names.Names`, which joins them.
"""
