"""kubefolio: a site about a Kubernetes cluster that cannot lie and cannot leak.

Data flows one way: `sources` read `facts`, `privacy` redacts them, `model` and `measures` draw conclusions, and
`rendering` writes pages. `pipeline` runs these steps for `cli` and for each site generator in `engines`.
Your own programs import `kubefolio.api`.
"""

from kubefolio.compat.imports import OldPathFinder

OldPathFinder.install()
