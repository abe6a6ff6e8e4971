"""Read a cluster or its dump, a GitOps repository, and Prometheus. Only facts leave this package.

Read `kubernetes.read` first, and then `gitops.reader.read` or `prometheus.read`.
`collect.reading.live.read_sources` calls all three, and joins their results into one `FactSet`.

The Git reader has four steps, and each only imports those before it: `gitops/files/`, `gitops/render/`,
`gitops/follow/` and `gitops/describe/`. Guesses from the values of unrendered charts are in `gitops/describe/guesses/`.

Terms:

- A *dump* is the saved output of `kubectl get`. *Named* kinds are those in the owner's `kinds` option.
- In `gitops/`, an `Obj` is a manifest with its file. The *own* repository is the one that's being read.
- In `prometheus/`, a *gap* is a time without samples, and *kept* answers are cached ones about the past.

Rules:

- Objects are only listed, and Secrets never are. `integrations.KINDS` says what to read. The one request that isn't
  a read asks for the token that signs `facts.json`, in `kubernetes/signing.py`.
- `kubernetes.read` and `prometheus.read` return a `Missing` for what failed. `gitops.reader.read` raises a
  `SourceError` instead, which its caller turns into one.
- The reason in a `Missing` can reach the public site, so it has no address. Give such details to `report`.
- The facts that you get are private. Only `collect.assembly.make_edition` makes public ones of them.
- Treat all input as hostile. Send requests through `http.ServerConnection`, which limits their time and size, and
  don't run anything from a repository.
- Draw no conclusions here: this package may not import `model`, `measures` or `claims`.
"""
