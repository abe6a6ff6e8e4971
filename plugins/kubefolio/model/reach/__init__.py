"""Follow each way into a cluster: tunnel or address, entrance, listener, route, Service.

`wiring` knows what leads to what. `ports` judges addresses, `tunnels` the rules of tunnels, and `statements`
the owner's word; `routes` weighs them for a route. `survey` covers a whole cluster, and `declared` Git alone.
`suggestions` writes the line that would settle the rest.
"""
