# Addresses of earlier releases, and where they lead now. hooks/redirects.py reads this file, and follows chains.

# Old file: new file, or the section that it became.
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
  explanation/engines.md: explanation/architecture.md#engines
  explanation/honesty.md: explanation/trusting-the-numbers.md
  explanation/trusting-the-numbers.md: explanation/architecture.md#trusting-the-numbers
  how-to/add-badges.md: how-to/keep-your-readme-true.md#add-badges
  how-to/applications.md: how-to/correct-the-applications.md
  how-to/backups.md: how-to/show-your-backups.md
  how-to/badges.md: how-to/add-badges.md
  how-to/change-the-checks.md: how-to/add-your-own-measures.md#change-the-checks
  how-to/claims.md: how-to/check-your-claims.md
  how-to/clusters.md: how-to/connect-several-clusters.md
  how-to/dependencies.md: how-to/show-dependencies.md
  how-to/deploy.md: how-to/deploy-with-argo-cd.md
  how-to/diagrams.md: how-to/draw-your-architecture.md
  how-to/draw-your-architecture.md: how-to/keep-your-readme-true.md#draw-your-architecture
  how-to/dump.md: how-to/connect-your-cluster.md
  how-to/exposure.md: how-to/say-who-can-reach-what.md
  how-to/failure.md: how-to/simulate-a-node-failure.md
  how-to/history.md: how-to/keep-a-history.md
  how-to/image.md: how-to/deploy-an-image.md
  how-to/languages.md: how-to/add-a-language.md
  how-to/look-things-up.md: tutorials/take-a-tour.md#look-things-up
  how-to/measures.md: how-to/add-your-own-measures.md
  how-to/mkdocs.md: how-to/use-an-existing-site.md
  how-to/pages.md: how-to/publish-your-site.md
  how-to/portfolio.md: how-to/write-your-portfolio.md
  how-to/readme.md: how-to/keep-your-readme-true.md
  how-to/results.md: how-to/show-results.md
  how-to/say-who-can-reach-what.md: how-to/correct-the-applications.md#say-who-can-reach-what
  how-to/show-dependencies.md: how-to/correct-the-applications.md#show-dependencies
  how-to/show-resource-usage.md: how-to/connect-prometheus.md#show-resource-usage
  how-to/show-results.md: how-to/check-your-claims.md#show-results
  how-to/show-traffic.md: how-to/connect-prometheus.md#show-traffic
  how-to/show-uptime.md: how-to/connect-prometheus.md#show-uptime
  how-to/show-your-backups.md: how-to/correct-the-applications.md#show-your-backups
  how-to/show-your-track-record.md: how-to/write-your-portfolio.md#show-your-track-record
  how-to/simulate-a-node-failure.md: reference/dependencies.md#node-failures
  how-to/standard.md: how-to/change-the-checks.md
  how-to/tools.md: how-to/use-editors-and-ci.md
  how-to/uptime.md: how-to/show-uptime.md
  how-to/versions.md: how-to/connect-git.md
  reference/dumps.md: reference/git.md#dumps
  reference/failures.md: reference/node-failures.md
  reference/files.md: reference/your-files.md
  reference/health.md: reference/applications.md#health
  reference/integrations.md: reference/supported-tools.md
  reference/json-files.md: reference/your-files.md#json-files
  reference/json.md: reference/json-files.md
  reference/messages.md: reference/troubleshooting.md
  reference/node-failures.md: reference/dependencies.md#node-failures
  reference/older-releases.md: reference/upgrade-notes.md
  reference/own-measures.md: reference/claims.md#own-measures
  reference/pages.md: reference/generated-pages.md
  reference/portfolio-pages.md: reference/blocks-and-macros.md
  reference/portfolio.md: reference/portfolio-pages.md
  reference/protections.md: reference/backups.md#protections
  reference/python.md: reference/python-api.md
  reference/rules.md: reference/checks.md
  reference/statements.md: reference/required-evidence.md
  reference/systems.md: reference/supported-systems.md
  reference/traffic.md: reference/uptime.md#traffic
  threat-model/tests.md: contributing/tests-of-the-threat-model.md
  tutorials/your-cluster.md: tutorials/your-first-site.md

# For each file, the anchors that it lost, and what has taken the place of each: a heading there, or another page.
anchors:
  contributing/packages.md:
    engines: optional-parts
    the-cache: the-order-of-imports
    the-preview: optional-parts
    words-in-the-code: the-order-of-imports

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
    how-it-works: contributing/packages.md#optional-parts
    what-to-do: after-may-2027
    what-works: reference/existing-sites.md#what-works

  explanation/trusting-the-numbers.md:
    when-data-would-be-lost: reference/troubleshooting.md#when-data-would-be-lost
    worse-data-never-replaces-better: when-data-would-be-lost

  how-to/add-a-language.md:
    what-stays-in-english: a-site-in-spanish

  how-to/add-badges.md:
    badges: how-to/keep-your-readme-true.md#add-badges
    factsjson: let-your-cluster-sign-it
    let-your-cluster-sign-it: reference/your-files.md#let-your-cluster-sign-it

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

  how-to/deploy-an-image.md:
    keep-the-data-current: how-to/keep-the-data-fresh.md

  how-to/deploy-with-argo-cd.md:
    choose-how-its-built: deploy-with-argo-cd
    how-live-works: deploy-with-argo-cd
    network-policy: deploy-with-argo-cd
    passwords-and-keys: deploy-with-argo-cd

  how-to/draw-your-architecture.md:
    in-a-readme: how-to/keep-your-readme-true.md#draw-your-architecture
    in-your-site: how-to/keep-your-readme-true.md#draw-your-architecture
    what-youll-see: how-to/keep-your-readme-true.md#draw-your-architecture

  how-to/keep-a-history.md:
    check-a-sentence-about-your-upgrades: delivery-metrics
    comment-on-pull-requests: how-to/use-editors-and-ci.md#comment-on-pull-requests
    delivery-metrics: reference/track-record.md#delivery-metrics
    what-stays-out-of-git: keep-hidden-totals-private

  how-to/look-things-up.md:
    download-the-inventory: reference/the-applications-page.md#download-the-inventory
    filter-by-state: reference/the-applications-page.md#filter-by-state
    link-to-runbooks-and-dashboards: reference/the-applications-page.md#link-to-runbooks-and-dashboards
    see-whats-wrong: reference/the-applications-page.md#see-whats-wrong
    see-which-certificate-expires-next: see-why-and-where
    see-why-and-where: tutorials/take-a-tour.md#applications
    share-a-list: reference/the-applications-page.md#share-a-list

  how-to/say-who-can-reach-what.md:
    answer-one-question: how-to/correct-the-applications.md#say-who-can-reach-what
    fix-a-route-that-isnt-served: reference/exposure.md#controllers
    sign-in: what-to-write
    what-each-zone-needs: what-to-write
    what-to-write: how-to/correct-the-applications.md#say-who-can-reach-what

  how-to/show-dependencies.md:
    add-or-remove-a-dependency: how-to/correct-the-applications.md#show-dependencies
    rebuild-the-cluster: tutorials/take-a-tour.md#dependencies
    what-counts: show-dependencies

  how-to/show-resource-usage.md:
    keep-your-own-page: reference/existing-sites.md#keep-your-own-page
    read-the-numbers: reference/resource-usage.md
    set-up-your-monitoring-stack: reference/monitoring.md#set-up-your-monitoring-stack
    what-visitors-see: reference/resource-usage.md#what-visitors-see

  how-to/show-results.md:
    link-the-tables-that-you-have: how-to/check-your-claims.md#link-the-text-that-you-have
    traffic: how-to/show-traffic.md

  how-to/show-uptime.md:
    if-a-query-fails: reference/uptime.md#if-a-query-fails
    retention: how-to/connect-prometheus.md#limits
    the-site-remembers: retention
    time-without-data: reference/uptime.md#time-without-data
    traffic: how-to/show-traffic.md
    what-counts-as-a-public-service: how-to/connect-prometheus.md#show-uptime

  how-to/show-your-backups.md:
    state-what-no-object-shows: how-to/correct-the-applications.md#show-your-backups
    storage: show-your-backups

  how-to/show-your-track-record.md:
    add-the-block: how-to/write-your-portfolio.md#show-your-track-record
    fetch-all-commits-where-the-site-is-built: how-to/write-your-portfolio.md#show-your-track-record
    leave-a-tool-out: how-to/write-your-portfolio.md#show-your-track-record
    start-at-a-later-date: how-to/write-your-portfolio.md#show-your-track-record

  how-to/simulate-a-node-failure.md:
    find-what-would-help: reference/dependencies.md#node-failures
    how-its-tested: simulate-a-node-failure
    simulate-a-node-failure: reference/dependencies.md#node-failures
    storage-and-databases: simulate-a-node-failure
    what-the-outcomes-mean: simulate-a-node-failure

  how-to/upgrade.md:
    addresses: old-and-new-names
    check-what-youve-published: reference/upgrade-notes.md#check-what-youve-published
    corrected-results: reference/upgrade-notes.md#corrected-results
    exceptions: reference/upgrade-notes.md#exceptions
    old-and-new-names: reference/upgrade-notes.md#old-and-new-names
    snapshots-and-histories: upgrade
    steps-for-some-sites: reference/upgrade-notes.md#steps-for-some-sites

  how-to/use-an-existing-site.md:
    the-home-page: how-to/use-an-existing-site.md
    what-your-pages-may-load: use-an-existing-site
    with-other-plugins: use-an-existing-site

  how-to/use-cluster-data-in-your-pages.md:
    common-fields: reference/blocks-and-macros.md#common-fields
    text-stays-text: reference/blocks-and-macros.md#text-stays-text

  how-to/write-your-portfolio.md:
    diagrams-tabs-and-admonitions: link-previews-diagrams-and-tabs
    link-previews-and-search-engines: link-previews-diagrams-and-tabs
    link-previews-diagrams-and-tabs: colours-fonts-print

  threat-model/index.md:
    from-whom: whats-protected
    limits: ways-to-leak-anyway
    what-twins-prove: contributing/tests-of-the-threat-model.md#twins

  tutorials/your-first-site.md:
    make-it-yours: create-the-site
    publish-it: build-the-public-site
    see-it: tutorials/take-a-tour.md#see-your-own-cluster

  index.md:
    guide: index.md

  reference/applications.md:
    applications: reference/applications.md
    where-git-and-the-cluster-can-differ: reference/git.md#where-git-and-the-cluster-can-differ
    which-units-are-divided: what-belongs-together

  reference/backups.md:
    backups: reference/backups.md
    declared-in-git: answers
    in-the-cluster: limits
    storage: limits

  reference/claims.md:
    claims: reference/claims.md
    exit-codes: reference/commands.md#kubefolio-check
    suggestions: how-to/check-your-claims.md#link-the-text-that-you-have

  reference/dependencies.md:
    dependencies: reference/dependencies.md
    storage: limits
    what-would-help: node-failures

  reference/deployment.md:
    what-doctor-checks: how-to/deploy-with-argo-cd.md
    what-runs-in-the-tests: contributing/what-the-tests-run.md#deployment

  reference/dumps.md:
    date-and-size: reference/your-files.md#date-and-size
    what-counts-as-read: reference/your-files.md#what-counts-as-read

  reference/exposure.md:
    ingress-nginx-and-envoy-gateway: controllers
    traefik: controllers
    when-it-is-not-known: reference/troubleshooting.md#exposure-is-not-known

  reference/git.md:
    git: reference/git.md
    which-value-wins: limits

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

  reference/node-failures.md:
    databases-and-quorums: reference/dependencies.md#outcomes

  reference/older-releases.md:
    older-releases: reference/upgrade-notes.md

  reference/portfolio-pages.md:
    incidents: how-to/write-your-portfolio.md#incidents
    portfolio-pages: reference/blocks-and-macros.md

  reference/privacy.md:
    a-missing-or-different-alias-key: reference/troubleshooting.md#a-missing-or-different-alias-key
    findings-in-your-own-text: reference/troubleshooting.md#findings-in-your-own-text

  reference/protections.md:
    software: reference/backups.md#policies-and-meshes

  reference/resource-usage.md:
    forecasts: disks-and-volumes
    requests-and-limits-that-dont-fit: applications

  reference/supported-systems.md:
    clones: reference/git.md#clones
    crowdsec: reference/monitoring.md#crowdsec
    existing-sites: reference/existing-sites.md
    gateways: reference/monitoring.md#gateways
    keep-your-own-page: reference/existing-sites.md#keep-your-own-page
    monitoring: reference/monitoring.md
    plugins-and-themes: reference/existing-sites.md#plugins-and-themes
    set-up-your-monitoring-stack: reference/monitoring.md#set-up-your-monitoring-stack
    stores: reference/monitoring.md#stores
    the-cache: reference/the-cache.md
    the-engine: reference/existing-sites.md#the-engine
    the-guard: reference/existing-sites.md#the-guard
    what-works: reference/existing-sites.md#what-works
    what-your-pages-may-load: reference/existing-sites.md#what-your-pages-may-load
    ci-runners: contributing/what-the-tests-run.md#ci-runners
    windows-and-other-pythons: contributing/what-the-tests-run.md#windows-and-other-pythons

  reference/track-record.md:
    samples: track-record
    versions: track-record
    what-a-bar-says: track-record
    whose-years-count: limits

  reference/traffic.md:
    gateways: reference/monitoring.md#gateways
    response-time: reference/uptime.md#requests-that-may-have-failed

  reference/uptime.md:
    counting-requests: limits
    in-the-history: the-timeline
    measuring-uptime: limits
    if-a-query-fails: reference/troubleshooting.md#if-a-query-fails
    stores: reference/monitoring.md#stores
    uptime: reference/uptime.md
