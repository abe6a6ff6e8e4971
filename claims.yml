# yaml-language-server: $schema=plugins/kubefolio/assets/starter/.schemas/claims.json
# What the pages of this site claim, each held against a measure whenever the site is built: guide/docs/how-to/check-your-claims.md
- id: talos
  says:
    en: Talos Linux 1.13
    es: Talos Linux 1.13
  measure: nodes.os
  expect: ~ 1.13
- id: cilium
  says:
    en: Cilium 1.20
    es: Cilium 1.20
  measure: cilium.version
  expect: ~ 1.20
- id: istio
  says:
    en: Istio 1.30, ambient
    es: Istio 1.30, ambient
  measure: istio.version
  expect: ~ 1.30
- id: node-failure
  says:
    en: no machine takes more than 15 applications with it
    es: ninguna máquina se lleva consigo más de 15 aplicaciones
  measure: failure.applications_down
  expect: "<= 15"
