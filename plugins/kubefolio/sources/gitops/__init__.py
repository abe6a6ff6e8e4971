"""The GitOps reader: reads what Argo CD, Flux, Helm and kustomize deploy from a repository. See `reader.read`.

It takes four steps, and each imports only those before it: `_files`, `_render`, `_follow` and `_describe`.
"""
