"""Real servers on loopback, for tests, benchmarks and the recorder of the example.

Every `running_*` is a context manager that finds the server's program, starts it on free ports in a folder of the
caller's, yields a frozen value that describes it, and stops it whatever happens.

::

    apiserver       etcd and kube-apiserver with RBAC and an audit log; `definitions` generates its CRDs
    control_plane   the same with controllers, a scheduler and stand-ins for kubelets
    prometheus      Prometheus over backfilled samples
    nginx           nginx over a built site
    chromium        Chromium: walk a site, take screenshots
    faulty          HTTP servers that misbehave on demand, one of them in front of a real API server

Only inside the network namespace of `tests/isolated` (see `network`)::

    git             Git over HTTPS
    argocd          Argo CD's controllers, repo server and Redis
    traefik         Traefik, as its pod would run it
    pods            the containers of a pod, as processes
"""
