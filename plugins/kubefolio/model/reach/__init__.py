"""Trace each network path (`Way`) into a cluster: tunnel or address, Gateway or ingress class, route, Service.

`wiring` knows what leads to what. `ports` judges addresses, `tunnels` the rules of tunnels, and `statements` the
`exposure` option; `routes` combines them for a route. `survey` covers a whole cluster, and `declared` Git alone.
`split_hosts` adds the paths through a proxy that gets an application's host, and `upstreams` those that a proxy's
own settings may open.
`suggestions` writes the `exposure` option that would settle what isn't known.

A path's zone is unknown if any of these could change it:

- An unread kind, a Tailscale sidecar, or a tunnel whose rules are unread or differ between its replicas.
- A firewall before public nodes or a public IPv6 address, or a router's forwarded port, until the owner has answered.
- A cluster IP that Cilium's Ingress or an AWS target group may expose, or AWS security groups and ALB actions.
- An allow list with public ranges or `ipStrategy.depth`, or behind something that hides the clients' addresses.
- A route without an exact host, without the address that others have, or of a class that a public controller may serve.
- Traefik's configuration outside its arguments, an `@file` middleware, an unfamiliar plugin or `parentRefs`.
- ingress-nginx's snippets, deny lists and forwarded ports, or an allow list with `ssl-passthrough` or `canary`.
- A SecurityPolicy that's invalid, contested or for other namespaces, uses locations, CEL or named rules, or denies
  more than a /8 but not all. Only some versions of Envoy Gateway apply a Gateway's allow list to TCP and TLS routes.

Priorities between routes, missing Secrets, TLS options, middlewares in a Service's annotations and Traefik's
`crossProviderNamespaces` are ignored. From Git alone, a Gateway's listeners are taken to admit every route's namespace,
and each Traefik to serve only its own Ingress classes.
"""
