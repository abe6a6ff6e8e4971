"""Trace each network path (`Way`) into a cluster: tunnel or address, Gateway or ingress class, route, Service.

`wiring` knows what leads to what. `ports` judges addresses, `tunnels` the rules of tunnels, and `statements` the
`exposure` option; `routes` combines them for a route. `survey` covers a whole cluster, and `declared` Git alone.
`suggestions` writes the `exposure` option that would settle what isn't known.
"""
