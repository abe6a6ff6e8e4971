# The pages of the guide in all releases so far, with the anchors of their sections.
benchmarks.md: [building-100-applications, building-1000-applications, building-1000-applications-on-100-nodes-both-at-once-on-one-core,
  building-10000-applications, building-2000-applications, building-30-applications, building-300-applications, in-the-browser-on-a-cpu-4-times-slower,
  more-benchmarks, publishing-the-example, reading-100-applications-1785-objects, reading-1000-applications-17835-objects,
  reading-30-applications-536-objects, reading-300-applications-5351-objects, reading-prometheus-and-git, the-cache, the-first-page-of-a-repository-with-70-applications]
decisions/claims.md: [why-jmespath]
decisions/dependencies.md: []
decisions/editions.md: []
decisions/git-reading.md: [git, git-and-the-cluster, whats-deployed]
decisions/history.md: []
decisions/index.md: []
decisions/languages.md: [why-it-works-like-this, write-a-sentence-add-a-language]
decisions/look.md: [generated-pages-skip-markdown]
decisions/many-clusters.md: [aliases, identity, totals]
decisions/publishing.md: []
decisions/reading-the-cluster.md: [limited-rights, missing-data, snapshots]
explanation/accuracy.md: [judged-by-a-real-program, only-imitated, samples-of-other-peoples-files]
explanation/after-may-2027.md: [what-to-do]
explanation/architecture.md: [from-an-object-to-a-sentence, packages]
explanation/editions.md: [aliases, choose-whats-public, names-in-the-scan, other-private-words, snapshots, your-own-text]
explanation/engines.md: [how-it-works, what-works]
explanation/honesty.md: [what-stops-a-build, when-data-would-be-lost, worse-data-never-replaces-better]
how-to/applications.md: []
how-to/backups.md: [state-what-no-object-shows, storage]
how-to/badges.md: [badges, factsjson, let-your-cluster-sign-it]
how-to/claims.md: [check-a-sentence, check-in-ci, evidencejson, expectations, list-whats-in-the-cluster, results, show-a-number]
how-to/clusters.md: [build-the-site, numbers-and-claims, push-a-snapshot-from-each-cluster]
how-to/dependencies.md: [add-or-remove-a-dependency, rebuild-the-cluster, what-counts]
how-to/deploy.md: [choose-how-its-built, how-live-works, keep-the-history, network-policy, passwords-and-keys, uninstall,
  upgrade, without-argo-cd]
how-to/diagrams.md: [in-a-readme, in-your-site, what-youll-see]
how-to/dump.md: [limited-rights, read-the-output-of-kubectl]
how-to/exposure.md: [answer-one-question, fix-a-route-that-isnt-served, read-the-rules-of-cloudflare-tunnel, sign-in, what-each-zone-needs,
  what-to-write]
how-to/failure.md: [check-tolerates-a-single-node-failure, find-what-would-help, how-its-tested, storage-and-databases, what-the-outcomes-mean]
how-to/history.md: [check-a-sentence-about-your-upgrades, comment-on-pull-requests, compare-two-days, continue-after-rebuilding-the-cluster,
  delivery-metrics, record-it]
how-to/image.md: [keep-the-data-current, keep-your-own-dockerfile-and-pipeline]
how-to/languages.md: [a-site-in-english-and-spanish, a-site-in-spanish, what-stays-in-english, your-profile-and-claims]
how-to/measures.md: [availability, change-built-in-queries, power-and-what-it-costs, without-prometheus]
how-to/mkdocs.md: [the-menu, what-your-pages-may-load, with-other-plugins, with-zensical]
how-to/pages.md: [any-web-server, github-gitlab-or-cloudflare-pages, keep-it-up-to-date]
how-to/portfolio.md: [colours-fonts-print, cv, diagrams-tabs-and-admonitions, hardware, incidents, link-previews-and-search-engines,
  projects, say-who-you-are, skills-and-outcomes, targets, your-home-page]
how-to/readme.md: [check-it-in-ci, leave-things-out]
how-to/standard.md: []
how-to/tools.md: [assistants, editors, github-actions, kubectl, pre-commit]
how-to/upgrade.md: [addresses, corrected-results, exceptions, old-and-new-names, snapshots-and-histories]
how-to/uptime.md: [connect-your-monitoring, if-a-query-fails, retention, the-site-remembers, time-without-data, what-counts-as-a-public-service]
how-to/versions.md: [render-remote-charts, when-theres-no-version, which-value-wins]
index.md: []
reference/applications.md: [after-a-regrouping, what-belongs-together, where-git-and-the-cluster-can-differ, which-software-it-is,
  which-units-are-divided]
reference/backups.md: [answers, declared-in-git, in-the-cluster, storage, what-a-database-would-lose]
reference/claims.md: [exit-codes, expectations, results]
reference/commands.md: [kubefolio-build, kubefolio-check, kubefolio-diff, kubefolio-doctor, kubefolio-init, kubefolio-readme,
  kubefolio-review, kubefolio-serve, kubefolio-snapshot, kubefolio-try]
reference/dependencies.md: [the-order-of-a-rebuild, what-counts]
reference/deployment.md: [how-live-works, modes, names, network-policy, passwords-and-keys, running-init-again, the-chart-from-a-registry,
  the-historys-volume, what-doctor-checks, what-runs-in-the-tests]
reference/dumps.md: [date-and-size, what-counts-as-read]
reference/existing-sites.md: [plugins-and-themes, the-engine, the-guard, what-your-pages-may-load]
reference/exposure.md: [cloudflare-tunnel, entries, ingress-nginx-and-envoy-gateway, sign-in, traefik, what-each-zone-needs,
  what-isnt-followed, when-it-is-not-known]
reference/failures.md: [databases-and-quorums, outcomes, storage, what-would-help]
reference/files.md: []
reference/git.md: [remote-charts, whats-deployed, when-theres-no-version, which-value-wins]
reference/glossary.md: []
reference/health.md: [as-in-git, health, version]
reference/integrations.md: []
reference/json.md: [evidencejson, factsjson, factssignaturejson]
reference/measures.md: [alerts, api, application-sets, applications, argo-cd, checks, cluster, cpu, crds, crowdsec, delivery,
  dependencies, disk, etcd, failure, flux, git, gitops, memory, mesh, namespaces, network-policies, nodes, pods, probes, restarts,
  routes, scorecard, services, storage, talos, upgrades, workloads]
reference/messages.md: [a-page-says-not-known, a-page-says-not-measured, aliases-change-with-every-build, the-build-stops,
  the-site-in-the-cluster-doesnt-start]
reference/older-releases.md: [addresses, from-010, from-100-or-earlier, old-and-new-names, snapshots-and-histories]
reference/options.md: [aliases, clusters, command-line, kubefolio, kubefoliogate, kubefoliolanguages, limits-without-an-option,
  portfolio, publicyml, software, sourcesgitops, sourceskubernetes, sourcesprometheus]
reference/own-measures.md: [availability, computed, measures, queries]
reference/pages.md: []
reference/portfolio.md: [blocks, incidents, markdown, projects]
reference/privacy.md: [a-missing-or-different-alias-key, findings-in-your-own-text, names-in-the-scan, weak-points, what-the-public-site-shows]
reference/protections.md: [blocked-attackers, manual-changes, pods, policies-and-meshes, software]
reference/python.md: [applications, checks, limits, measures, names, verdicts]
reference/rules.md: [default-deny-network-policy, disruption-budget, exposed-through-a-route, health-probes, memory-limits,
  metrics, no-host-access, own-namespace, own-service-account, read-only-root-filesystem, resource-quota, resource-requests,
  runs-as-non-root]
reference/statements.md: [availability, delivery, security, storage]
reference/systems.md: []
reference/uptime.md: [gaps, if-a-query-fails, in-the-history, probes, stores]
threat-model/index.md: [from-whom, ways-to-leak-anyway, weak-points, what-we-promise, whats-not-promised, whats-protected]
threat-model/tests.md: [how-text-from-the-cluster-is-encoded]
tutorials/your-cluster.md: [make-it-yours, publish-it, see-it]
