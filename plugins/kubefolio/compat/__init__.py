"""Translate what people wrote for an earlier release: options, commands, blocks, addresses and import paths.

Read `options.upgrade_options` first, which gives old options their new form, and then `imports.OldPathFinder`, which
serves old import paths from the tables in `moves.py`. Most other modules only have released functions that the product
no longer uses. Stored data is migrated in `facts.migrations` instead.

Terms:

- A name is *released* if a published version had it without a leading underscore. `tests/compat/releases/` lists the
  names, options and commands of the releases, and `tests/compat/` checks that they still work.
- To *upgrade* is to turn an old form into today's, in memory.

Rules:

- This package is outside the order of imports, so it may import any other. Only the places where old input enters may
  import it, and `make lint` checks that.
- When you move a released name, add it to `moves.MOVED_NAMES`. If the product no longer uses it, move it here. A
  released method that its class no longer has goes into `moves.OLD_METHODS`.
- When you rename an option or a command, translate the old form here, and add it to the guide's page "Upgrade notes".
"""
