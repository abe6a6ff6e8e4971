"""What the facts mean together. Integrations give evidence, the model makes verdicts, and pages word them.

- Which applications there are: `applications`, from `grouping` in a cluster and `declared` in Git.
- What's true of each: `status`, `version`, `exposure`, `data` and `security`.
- What they run on: `platform` and `stack`.
"""
