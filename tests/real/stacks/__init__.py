"""One untidy cluster, seen through the monitoring stacks that people install: every number of usage is true.

`parts` has the types of the simulation, and `machines` and `story` the cluster. `objects` turns it into the API
server's objects, and `exporters` into series. `charts` labels and filters those as each Helm chart does, `samples`
scrapes them, and `stores` serves them. `site` runs the commands, and `pages` reads what they wrote. `truth` has each
number's true value, computed from the story alone, and `rules` compares the two.

To run a part, name it: `pytest tests/real/stacks -k 'grafana and thanos and immich'`.
"""
