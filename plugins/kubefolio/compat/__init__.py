"""Translate what people wrote for an earlier release: options, commands, blocks, addresses and import paths.

Only the places where such input enters import this package. When you rename something, add its row to a table here,
and to the guide's page "Upgrade notes". Stored data is migrated in `facts.migrations`.
"""
