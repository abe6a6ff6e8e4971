# Addresses of earlier releases, and where they lead now. tools/redirects.py reads this file.

# Old file: new file.
pages:
  decisions/claims.md: contributing/decisions/measures-and-claims.md
  decisions/dependencies.md: contributing/decisions/dependencies.md
  decisions/editions.md: contributing/decisions/private-data.md
  decisions/git-reading.md: contributing/decisions/reading-git.md
  decisions/history.md: contributing/decisions/history.md
  decisions/index.md: contributing/decisions/index.md
  decisions/languages.md: contributing/decisions/languages.md
  decisions/look.md: contributing/decisions/pages-and-design.md
  decisions/many-clusters.md: contributing/decisions/several-clusters.md
  decisions/measures-and-claims.md: contributing/decisions/measures-and-claims.md
  decisions/pages-and-design.md: contributing/decisions/pages-and-design.md
  decisions/private-data.md: contributing/decisions/private-data.md
  decisions/publishing.md: contributing/decisions/publishing.md
  decisions/reading-git.md: contributing/decisions/reading-git.md
  decisions/reading-the-cluster.md: contributing/decisions/reading-the-cluster.md
  decisions/several-clusters.md: contributing/decisions/several-clusters.md
  explanation/after-may-2027.md: explanation/engines.md
  explanation/editions.md: how-to/choose-whats-public.md
  explanation/honesty.md: explanation/trusting-the-numbers.md
  how-to/applications.md: how-to/correct-the-applications.md
  how-to/backups.md: how-to/show-your-backups.md
  how-to/badges.md: how-to/add-badges.md
  how-to/claims.md: how-to/check-your-claims.md
  how-to/clusters.md: how-to/connect-several-clusters.md
  how-to/dependencies.md: how-to/show-dependencies.md
  how-to/deploy.md: how-to/deploy-with-argo-cd.md
  how-to/diagrams.md: how-to/draw-your-architecture.md
  how-to/dump.md: how-to/connect-your-cluster.md
  how-to/exposure.md: how-to/say-who-can-reach-what.md
  how-to/failure.md: how-to/simulate-a-node-failure.md
  how-to/history.md: how-to/keep-a-history.md
  how-to/image.md: how-to/deploy-an-image.md
  how-to/languages.md: how-to/add-a-language.md
  how-to/measures.md: how-to/add-your-own-measures.md
  how-to/mkdocs.md: how-to/use-an-existing-site.md
  how-to/pages.md: how-to/publish-your-site.md
  how-to/portfolio.md: how-to/write-your-portfolio.md
  how-to/readme.md: how-to/keep-your-readme-true.md
  how-to/results.md: how-to/show-results.md
  how-to/standard.md: how-to/change-the-checks.md
  how-to/tools.md: how-to/use-editors-and-ci.md
  how-to/uptime.md: how-to/show-uptime.md
  how-to/versions.md: how-to/connect-git.md
  reference/failures.md: reference/node-failures.md
  reference/files.md: reference/your-files.md
  reference/integrations.md: reference/supported-tools.md
  reference/json.md: reference/json-files.md
  reference/messages.md: reference/troubleshooting.md
  reference/pages.md: reference/generated-pages.md
  reference/portfolio.md: reference/portfolio-pages.md
  reference/python.md: reference/python-api.md
  reference/rules.md: reference/checks.md
  reference/statements.md: reference/required-evidence.md
  reference/systems.md: reference/supported-systems.md
  threat-model/tests.md: contributing/tests-of-the-threat-model.md
  tutorials/your-cluster.md: tutorials/your-first-site.md

# For each file, the anchors that it lost, and what has taken the place of each: a heading there, or another page.
anchors:
  benchmarks.md:
    building-100-applications: benchmarks
    building-1000-applications: benchmarks
    building-1000-applications-on-100-nodes-both-at-once-on-one-core: benchmarks
    building-10000-applications: benchmarks
    building-2000-applications: benchmarks
    building-30-applications: benchmarks
    building-300-applications: benchmarks
    in-the-browser-on-a-cpu-4-times-slower: benchmarks
    more-benchmarks: contributing/measuring-speed.md#more-benchmarks
    noise: contributing/measuring-speed.md#noise
    publishing-the-example: benchmarks
    reading-100-applications-1785-objects: benchmarks
    reading-1000-applications-17835-objects: benchmarks
    reading-30-applications-536-objects: benchmarks
    reading-300-applications-5351-objects: benchmarks
    reading-prometheus-and-git: benchmarks
    the-cache: method
    the-first-page-of-a-repository-with-70-applications: benchmarks
    what-is-measured: contributing/measuring-speed.md#what-is-measured

  explanation/accuracy.md:
    only-imitated: what-isnt-tested

  explanation/architecture.md:
    from-an-object-to-a-sentence: contributing/packages.md#from-an-object-to-a-sentence
    packages: contributing/packages.md

  explanation/engines.md:
    how-it-works: contributing/packages.md#engines
    what-to-do: after-may-2027

  explanation/trusting-the-numbers.md:
    worse-data-never-replaces-better: when-data-would-be-lost

  how-to/add-a-language.md:
    what-stays-in-english: a-site-in-spanish

  how-to/add-badges.md:
    factsjson: let-your-cluster-sign-it

  how-to/check-your-claims.md:
    evidencejson: check-in-ci
    expectations: check-a-sentence
    list-whats-in-the-cluster: how-to/use-cluster-data-in-your-pages.md#describe-your-nodes
    results: check-a-sentence

  how-to/choose-whats-public.md:
    names-in-the-scan: other-private-words

  how-to/connect-git.md:
    when-theres-no-version: render-remote-charts
    which-value-wins: render-remote-charts

  how-to/deploy-with-argo-cd.md:
    choose-how-its-built: deploy-with-argo-cd
    how-live-works: deploy-with-argo-cd
    network-policy: deploy-with-argo-cd
    passwords-and-keys: deploy-with-argo-cd

  how-to/keep-a-history.md:
    check-a-sentence-about-your-upgrades: delivery-metrics

  how-to/look-things-up.md:
    see-which-certificate-expires-next: see-why-and-where

  how-to/say-who-can-reach-what.md:
    fix-a-route-that-isnt-served: reference/exposure.md#controllers
    sign-in: what-to-write
    what-each-zone-needs: what-to-write

  how-to/show-dependencies.md:
    what-counts: show-dependencies

  how-to/show-resource-usage.md:
    read-the-numbers: reference/resource-usage.md
    what-visitors-see: reference/resource-usage.md#what-visitors-see

  how-to/show-results.md:
    traffic: how-to/show-traffic.md

  how-to/show-uptime.md:
    if-a-query-fails: reference/uptime.md#if-a-query-fails
    the-site-remembers: retention
    time-without-data: reference/uptime.md#time-without-data
    traffic: how-to/show-traffic.md

  how-to/show-your-backups.md:
    storage: show-your-backups

  how-to/simulate-a-node-failure.md:
    how-its-tested: simulate-a-node-failure
    storage-and-databases: simulate-a-node-failure
    what-the-outcomes-mean: simulate-a-node-failure

  how-to/upgrade.md:
    addresses: old-and-new-names
    snapshots-and-histories: upgrade

  how-to/use-an-existing-site.md:
    what-your-pages-may-load: use-an-existing-site
    with-other-plugins: use-an-existing-site

  how-to/write-your-portfolio.md:
    diagrams-tabs-and-admonitions: link-previews-diagrams-and-tabs
    link-previews-and-search-engines: link-previews-diagrams-and-tabs

  reference/backups.md:
    storage: in-the-cluster

  reference/deployment.md:
    what-runs-in-the-tests: contributing/what-the-tests-run.md#deployment

  reference/exposure.md:
    ingress-nginx-and-envoy-gateway: controllers
    traefik: controllers

  reference/measures.md:
    alerts: reliability
    api: reliability
    application-sets: applications
    argo-cd: delivery
    cpu: cluster
    crds: cluster
    crowdsec: checks
    dependencies: applications
    disk: storage
    etcd: cluster
    failure: cluster
    flux: delivery
    git: delivery
    gitops: delivery
    memory: cluster
    mesh: checks
    namespaces: cluster
    network-policies: checks
    nodes: cluster
    pods: applications
    probes: reliability
    restarts: applications
    routes: applications
    scorecard: checks
    services: applications
    talos: cluster
    upgrades: delivery
    workloads: applications

  reference/portfolio-pages.md:
    incidents: how-to/write-your-portfolio.md#incidents

  reference/supported-systems.md:
    ci-runners: contributing/what-the-tests-run.md#ci-runners
    windows-and-other-pythons: contributing/what-the-tests-run.md#windows-and-other-pythons

  reference/uptime.md:
    probes-in-the-traffic: reference/traffic.md#probes-in-the-traffic
    public-and-private-routes: reference/traffic.md#public-and-private-routes
    requests-that-may-have-failed: reference/traffic.md#requests-that-may-have-failed
    traffic: reference/traffic.md
