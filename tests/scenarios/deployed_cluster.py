"""The output of kubectl for a cluster with a shop behind a tunnel, which Argo CD deploys."""

import json

from tests.model.manifests import deployment, service, thing
from tests.model.reach import NODE, TRAEFIK, TUNNEL, ingress_route


def write_deployed_cluster(file, repository, *more):
    """Write the dump. Its Application names this repository."""
    spec = {
        "source": {"repoURL": repository, "path": "shop"},
        "destination": {"name": "in-cluster", "namespace": "shop"},
    }
    application = thing("argoproj.io/v1alpha1", "Application", "argocd/shop", spec)
    items = [deployment("shop/shop"), service("shop/shop"), ingress_route(), NODE, TRAEFIK, TUNNEL, application, *more]
    file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
