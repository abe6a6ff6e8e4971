# yaml-language-server: $schema=plugins/kubefolio/assets/starter/.schemas/measures.json
# Measures of this site besides those that kubefolio brings: guide/docs/how-to/add-your-own-measures.md
power:
  query: sum(homeassistant_sensor_power_w{entity="sensor.rack_power"})
  price: 0.32 EUR
computed:
  - id: cilium.version
    title: Cilium version
    definition: The image that the DaemonSet cilium runs.
    unit: text
    value: daemon_sets[?name=='cilium'].containers[] | [?contains(image, '/cilium:')].image
  - id: istio.version
    title: Istio version
    definition: The image that istiod runs.
    unit: text
    value: deployments[?name=='istiod'].containers[].image
  - id: mesh.namespaces
    title: Namespaces in the mesh
    definition: Namespaces that carry the label of Istio's ambient mode.
    value: length(namespaces[?istio_dataplane=='ambient'])
