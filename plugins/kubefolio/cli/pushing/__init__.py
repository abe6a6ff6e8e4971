"""What the Git hook checks: that a push gives nothing private to a remote which anyone may be able to read.

`judge.judge_push` has the order. `remote` says whether a remote needs the check and what it has, `commits` lists the
rest, and `checkout` shows the site as each commit has it. The rules are those of a build: `PrivateFiles` says which
files are private, and the gate's `Scanner` finds the values.

- *Secrets* count in every file and commit message: `private_values`, the alias key, credentials and GPS positions.
- *Names* only count in text that the public build would publish: all else that the gate looks for.
- The files are the commits'. The owner's choices, such as `public.yml`, are those on disk.
"""
