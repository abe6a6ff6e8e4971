"""Bring what earlier releases stored into today's formats.

A new kind, or a new field with a default, needs nothing here. A field that changes its name, type or meaning needs a
step in `snapshots` or `histories`. Releases with different formats have different numbers: see `SCHEMA` in
`facts.factset` and in `facts.past.history`. `caches` takes over the files in the cache.
"""
