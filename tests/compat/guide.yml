# The pages of the guide in all releases so far, with the anchors of their sections.
benchmarks.md: [building-100-applications, building-1000-applications, building-1000-applications-on-100-nodes-both-at-once-on-one-core,
  building-10000-applications, building-2000-applications, building-30-applications, building-300-applications, in-the-browser-on-a-cpu-4-times-slower,
  limits, method, more-benchmarks, noise, publishing-the-example, reading-100-applications-1785-objects, reading-1000-applications-17835-objects,
  reading-30-applications-536-objects, reading-300-applications-5351-objects, reading-prometheus-and-git, the-cache, the-first-page-of-a-repository-with-70-applications,
  what-is-measured]
contributing/add-a-tool.md: [a-kind-of-route, other-evidence]
contributing/decisions/dependencies.md: []
contributing/decisions/history.md: [the-format-of-uptime]
contributing/decisions/index.md: []
contributing/decisions/languages.md: [why-it-works-like-this, write-a-sentence-add-a-language]
contributing/decisions/measures-and-claims.md: [why-jmespath]
contributing/decisions/pages-and-design.md: [generated-pages-skip-markdown]
contributing/decisions/private-data.md: [the-encrypted-snapshot, what-git-sees]
contributing/decisions/publishing.md: []
contributing/decisions/reading-git.md: [git, git-and-the-cluster, whats-deployed]
contributing/decisions/reading-the-cluster.md: [limited-rights, missing-data, snapshots]
contributing/decisions/several-clusters.md: [aliases, identity, totals]
contributing/index.md: []
contributing/measuring-speed.md: [more-benchmarks, noise, run-it, targets, the-cost-of-a-build, what-is-measured]
contributing/packages.md: [engines, from-an-object-to-a-sentence, the-cache, the-order-of-imports, the-preview, where-things-are,
  words-in-the-code]
contributing/release.md: []
contributing/test-servers.md: [a-real-node, other-systems]
contributing/tests-of-the-threat-model.md: [how-text-from-the-cluster-is-encoded, twins]
contributing/what-the-tests-run.md: [ci-runners, comparisons-with-real-programs, deployment, kubefolios-own-workflows, samples-and-stand-ins,
  windows-and-other-pythons]
decisions/claims.md: [why-jmespath]
decisions/dependencies.md: []
decisions/editions.md: []
decisions/git-reading.md: [git, git-and-the-cluster, whats-deployed]
decisions/history.md: []
decisions/index.md: []
decisions/languages.md: [why-it-works-like-this, write-a-sentence-add-a-language]
decisions/look.md: [generated-pages-skip-markdown]
decisions/many-clusters.md: [aliases, identity, totals]
decisions/measures-and-claims.md: [why-jmespath]
decisions/pages-and-design.md: [generated-pages-skip-markdown]
decisions/private-data.md: []
decisions/publishing.md: []
decisions/reading-git.md: [git, git-and-the-cluster, whats-deployed]
decisions/reading-the-cluster.md: [limited-rights, missing-data, snapshots]
decisions/several-clusters.md: [aliases, identity, totals]
explanation/accuracy.md: [deploying-the-site, judged-by-a-real-program, limits, only-imitated, samples-of-other-peoples-files,
  systems, tools-in-your-cluster, what-isnt-tested]
explanation/after-may-2027.md: [what-to-do]
explanation/architecture.md: [after-may-2027, engines, from-an-object-to-a-sentence, limits, packages, trusting-the-numbers,
  what-stops-a-build, when-you-save-a-page, where-bad-news-can-still-be-missed]
explanation/editions.md: [aliases, choose-whats-public, names-in-the-scan, other-private-words, snapshots, your-own-text]
explanation/engines.md: [after-may-2027, how-it-works, what-works, when-you-save-a-page]
explanation/honesty.md: [what-stops-a-build, when-data-would-be-lost, worse-data-never-replaces-better]
explanation/trusting-the-numbers.md: [what-stops-a-build, when-data-would-be-lost, where-bad-news-can-still-be-missed]
how-to/add-a-language.md: [a-site-in-english-and-spanish, a-site-in-spanish, your-profile-and-claims]
how-to/add-badges.md: [badges, factsjson, let-your-cluster-sign-it]
how-to/add-your-own-measures.md: [availability, change-built-in-queries, change-the-checks, limits, power-and-what-it-costs,
  without-prometheus]
how-to/applications.md: []
how-to/backups.md: [state-what-no-object-shows, storage]
how-to/badges.md: [badges, factsjson, let-your-cluster-sign-it]
how-to/change-the-checks.md: []
how-to/check-your-claims.md: [check-a-sentence, check-in-ci, limits, link-the-text-that-you-have, list-whats-in-the-cluster,
  show-a-number, show-results]
how-to/choose-whats-public.md: [aliases, keep-the-audit-private, limits, other-private-words, private-pages, review-the-names,
  runbooks-beside-a-public-repository, snapshots, your-own-text]
how-to/claims.md: [check-a-sentence, check-in-ci, evidencejson, expectations, list-whats-in-the-cluster, results, show-a-number]
how-to/clusters.md: [build-the-site, numbers-and-claims, push-a-snapshot-from-each-cluster]
how-to/connect-git.md: [limits, render-remote-charts, use-git-without-a-cluster]
how-to/connect-prometheus.md: [connect-your-monitoring, limits, show-resource-usage, show-traffic, show-uptime]
how-to/connect-several-clusters.md: [build-the-site, limits, numbers-and-claims, push-a-snapshot-from-each-cluster]
how-to/connect-your-cluster.md: [limited-rights, limits, read-the-output-of-kubectl]
how-to/correct-the-applications.md: [group-them-differently, limits, read-the-rules-of-cloudflare-tunnel, say-who-can-reach-what,
  show-dependencies, show-your-backups]
how-to/dependencies.md: [add-or-remove-a-dependency, rebuild-the-cluster, what-counts]
how-to/deploy-an-image.md: [keep-the-data-current, keep-your-own-dockerfile-and-pipeline]
how-to/deploy-with-argo-cd.md: [allow-fonts-and-analytics, keep-the-history, keep-your-middlewares, uninstall, upgrade, without-argo-cd]
how-to/deploy.md: [choose-how-its-built, how-live-works, keep-the-history, network-policy, passwords-and-keys, uninstall,
  upgrade, without-argo-cd]
how-to/diagrams.md: [in-a-readme, in-your-site, what-youll-see]
how-to/draw-your-architecture.md: [in-a-readme, in-your-site, what-youll-see]
how-to/dump.md: [limited-rights, read-the-output-of-kubectl]
how-to/exposure.md: [answer-one-question, fix-a-route-that-isnt-served, read-the-rules-of-cloudflare-tunnel, sign-in, what-each-zone-needs,
  what-to-write]
how-to/failure.md: [check-tolerates-a-single-node-failure, find-what-would-help, how-its-tested, storage-and-databases, what-the-outcomes-mean]
how-to/history.md: [check-a-sentence-about-your-upgrades, comment-on-pull-requests, compare-two-days, continue-after-rebuilding-the-cluster,
  delivery-metrics, record-it]
how-to/image.md: [keep-the-data-current, keep-your-own-dockerfile-and-pipeline]
how-to/keep-a-history.md: [comment-on-pull-requests, compare-two-days, continue-after-rebuilding-the-cluster, delivery-metrics,
  keep-hidden-totals-private, limits, record-it, record-on-several-computers, what-stays-out-of-git]
how-to/keep-your-readme-true.md: [add-badges, check-it-in-ci, draw-your-architecture, leave-things-out, limits]
how-to/languages.md: [a-site-in-english-and-spanish, a-site-in-spanish, what-stays-in-english, your-profile-and-claims]
how-to/look-things-up.md: [download-the-inventory, filter-by-state, link-to-runbooks-and-dashboards, see-whats-wrong, see-which-certificate-expires-next,
  see-why-and-where, share-a-list]
how-to/measures.md: [availability, change-built-in-queries, power-and-what-it-costs, without-prometheus]
how-to/mkdocs.md: [the-menu, what-your-pages-may-load, with-other-plugins, with-zensical]
how-to/pages.md: [any-web-server, github-gitlab-or-cloudflare-pages, keep-it-up-to-date]
how-to/portfolio.md: [colours-fonts-print, cv, diagrams-tabs-and-admonitions, hardware, incidents, link-previews-and-search-engines,
  projects, say-who-you-are, skills-and-outcomes, targets, your-home-page]
how-to/publish-your-site.md: [any-web-server, github-gitlab-or-cloudflare-pages, keep-it-up-to-date]
how-to/readme.md: [check-it-in-ci, leave-things-out]
how-to/run-the-private-site.md: [limits, open-it-to-your-team, when-the-cluster-is-down]
how-to/say-who-can-reach-what.md: [answer-one-question, fix-a-route-that-isnt-served, read-the-rules-of-cloudflare-tunnel,
  what-to-write]
how-to/show-dependencies.md: [add-or-remove-a-dependency, rebuild-the-cluster]
how-to/show-resource-usage.md: [keep-your-own-page, read-the-numbers, set-up-your-monitoring-stack, what-visitors-see]
how-to/show-results.md: [link-the-tables-that-you-have, traffic]
how-to/show-traffic.md: []
how-to/show-uptime.md: [connect-your-monitoring, retention, time-without-data, traffic, what-counts-as-a-public-service]
how-to/show-your-backups.md: [state-what-no-object-shows]
how-to/show-your-track-record.md: [add-the-block, fetch-all-commits-where-the-site-is-built, leave-a-tool-out, start-at-a-later-date]
how-to/simulate-a-node-failure.md: [check-tolerates-a-single-node-failure, find-what-would-help]
how-to/standard.md: []
how-to/tools.md: [assistants, editors, github-actions, kubectl, pre-commit]
how-to/upgrade.md: [addresses, check-what-youve-published, corrected-results, exceptions, old-and-new-names, snapshots-and-histories,
  steps-for-some-sites]
how-to/uptime.md: [connect-your-monitoring, if-a-query-fails, retention, the-site-remembers, time-without-data, what-counts-as-a-public-service]
how-to/use-a-public-repository.md: [change-the-key, check-each-commit, encrypt-an-existing-snapshot, give-ci-the-key, limits]
how-to/use-an-existing-site.md: [keep-your-own-mkdocs, the-home-page, the-menu, with-zensical]
how-to/use-cluster-data-in-your-pages.md: [add-notes-and-links-to-an-application, common-fields, describe-your-nodes, limits,
  list-your-applications, show-an-application-or-a-list, text-stays-text, write-a-macro-in-python]
how-to/use-editors-and-ci.md: [assistants, comment-on-pull-requests, editors, github-actions, kubectl, pre-commit]
how-to/versions.md: [render-remote-charts, when-theres-no-version, which-value-wins]
how-to/write-your-portfolio.md: [colours-fonts-print, cv, drafts, hardware, incidents, link-previews-diagrams-and-tabs, projects,
  say-who-you-are, show-your-track-record, skills-and-outcomes, targets, your-home-page]
index.md: []
reference/applications.md: [after-a-regrouping, as-in-git, health, limits, name-an-application, short-names, version, what-belongs-together,
  where-git-and-the-cluster-can-differ, which-software-it-is, which-units-are-divided]
reference/backups.md: [answers, blocked-attackers, declared-in-git, in-the-cluster, limits, manual-changes, pods, policies-and-meshes,
  protections, restores, results, storage, what-a-database-would-lose, what-a-restore-needs]
reference/blocks-and-macros.md: [blocks, common-fields, diagrams, icons, link-pages-and-applications, lists, macros, markdown,
  materials-settings, projects, publish-the-lists, tables-in-a-readme, text-stays-text, todo-notes, what-the-lists-lack]
reference/checks.md: [default-deny-network-policy, disruption-budget, exposed-through-a-route, health-probes, memory-limits,
  metrics, no-host-access, own-namespace, own-service-account, read-only-root-filesystem, resource-quota, resource-requests,
  runs-as-non-root]
reference/claims.md: [availability, computed, exit-codes, expectations, measures, measures-of-one-application, own-measures,
  queries, results, targets-in-a-table, targets-of-your-portfolio, units]
reference/commands.md: [kubefolio-build, kubefolio-check, kubefolio-diff, kubefolio-doctor, kubefolio-init, kubefolio-readme,
  kubefolio-review, kubefolio-serve, kubefolio-snapshot, kubefolio-try]
reference/dependencies.md: [before-an-upgrade, check-tolerates-a-single-node-failure, limits, node-failures, outcomes, storage,
  the-order-of-a-rebuild, what-counts, what-isnt-detected, what-would-help]
reference/deployment.md: [behind-cloudflare, drains-and-node-failures, editions, how-live-works, modes, names, network-policy,
  passwords-and-keys, running-init-again, the-chart-from-a-registry, the-historys-volume, what-doctor-checks, what-runs-in-the-tests]
reference/dumps.md: [date-and-size, what-counts-as-read]
reference/existing-sites.md: [keep-your-own-page, plugins-and-themes, the-engine, the-guard, what-works, what-your-pages-may-load]
reference/exposure.md: [cloudflare-tunnel, controllers, entries, ingress-nginx-and-envoy-gateway, limits, sign-in, traefik,
  what-each-zone-needs, what-isnt-followed, when-it-is-not-known]
reference/failures.md: [databases-and-quorums, outcomes, storage, what-would-help]
reference/files.md: []
reference/generated-pages.md: [private-names]
reference/git.md: [clones, dumps, environments, limits, remote-charts, whats-deployed, when-the-list-is-incomplete, when-theres-no-version,
  where-git-and-the-cluster-can-differ, which-value-wins]
reference/glossary.md: [measure-claim-target-or-result]
reference/health.md: [as-in-git, health, version]
reference/integrations.md: []
reference/json-files.md: [evidencejson, factsjson, factssignaturejson]
reference/json.md: [evidencejson, factsjson, factssignaturejson]
reference/measures.md: [alerts, api, application-sets, applications, argo-cd, backups, checks, cluster, cpu, crds, crowdsec,
  delivery, dependencies, disk, etcd, failure, flux, git, gitops, memory, mesh, namespaces, network-policies, nodes, pods,
  probes, reliability, restarts, routes, scorecard, services, storage, talos, upgrades, workloads]
reference/messages.md: [a-page-says-not-known, a-page-says-not-measured, aliases-change-with-every-build, the-build-stops,
  the-site-in-the-cluster-doesnt-start]
reference/monitoring.md: [crowdsec, gateways, set-up-your-monitoring-stack, stores]
reference/node-failures.md: [databases-and-quorums, outcomes, storage, what-would-help]
reference/older-releases.md: [addresses, from-010, from-100-or-earlier, from-110-or-earlier, from-120-or-earlier, from-130-or-earlier,
  old-and-new-names, snapshots-and-histories]
reference/options.md: [aliases, clusters, command-line, how-helm-runs, kubefolio, kubefoliogate, kubefoliolanguages, limits-without-an-option,
  portfolio, publicyml, software, sourcesgitops, sourceskubernetes, sourcesprometheus]
reference/own-measures.md: [availability, computed, measures, queries, units]
reference/pages.md: []
reference/portfolio-pages.md: [blocks, icons, incidents, markdown, projects, todo-notes]
reference/portfolio.md: [blocks, incidents, markdown, projects]
reference/privacy.md: [a-missing-or-different-alias-key, common-words, findings-in-your-own-text, hidden-applications, limits,
  names-in-the-scan, the-audit, weak-points, what-git-sees, what-the-public-site-shows, what-the-scan-misses]
reference/protections.md: [blocked-attackers, manual-changes, pods, policies-and-meshes, restores, software]
reference/python-api.md: [applications, checks, limits, measures, names, verdicts]
reference/python.md: [applications, checks, limits, measures, names, verdicts]
reference/required-evidence.md: [availability, delivery, security, storage]
reference/resource-usage.md: [applications, charts, disks-and-volumes, forecasts, limits, nodes-and-totals, requests-and-limits-that-dont-fit,
  what-it-costs-prometheus, what-visitors-see]
reference/rules.md: [default-deny-network-policy, disruption-budget, exposed-through-a-route, health-probes, memory-limits,
  metrics, no-host-access, own-namespace, own-service-account, read-only-root-filesystem, resource-quota, resource-requests,
  runs-as-non-root]
reference/statements.md: [availability, delivery, security, storage]
reference/supported-systems.md: [ci-runners, clones, crowdsec, existing-sites, gateways, keep-your-own-page, monitoring, plugins-and-themes,
  set-up-your-monitoring-stack, stores, the-cache, the-engine, the-guard, what-works, what-your-pages-may-load, windows-and-other-pythons]
reference/supported-tools.md: []
reference/systems.md: []
reference/the-applications-page.md: [download-the-inventory, filter-by-state, link-to-runbooks-and-dashboards, see-whats-wrong,
  share-a-list]
reference/the-cache.md: []
reference/track-record.md: [delivery-metrics, limits, samples, the-history, track-record, versions, what-a-bar-says, what-is-stored,
  when-commits-are-read, whose-years-count]
reference/traffic.md: [gateways, probes-in-the-traffic, public-and-private-routes, requests-that-may-have-failed, response-time]
reference/troubleshooting.md: [a-missing-or-different-alias-key, a-page-says-not-known, a-page-says-not-measured, aliases-change-with-every-build,
  builds-that-arent-strict, exposure-is-not-known, findings-in-your-own-text, if-a-query-fails, the-build-stops, the-site-in-the-cluster-doesnt-start,
  when-data-would-be-lost]
reference/upgrade-notes.md: [addresses, check-what-youve-published, corrected-results, exceptions, from-010, from-100-or-earlier,
  from-110-or-earlier, from-120-or-earlier, from-130-or-earlier, from-140-or-earlier, from-150-or-earlier, from-160-or-earlier,
  from-170-or-earlier, old-and-new-names, snapshots-and-histories, steps-for-some-sites]
reference/uptime.md: [counting-requests, gaps, if-a-query-fails, in-the-history, limits, measuring-uptime, probes, probes-in-the-traffic,
  public-and-private-routes, requests-that-may-have-failed, stores, the-timeline, time-without-data, traffic, young-sites-and-applications]
reference/your-files.md: [date-and-size, dumps, evidencejson, factsjson, factssignaturejson, files-that-you-write, json-files,
  let-your-cluster-sign-it, what-counts-as-read]
threat-model/index.md: [a-public-repository, from-whom, limits, ways-to-leak-anyway, weak-points, what-twins-prove, what-we-promise,
  whats-not-promised, whats-protected]
threat-model/tests.md: [how-text-from-the-cluster-is-encoded]
tutorials/take-a-tour.md: [applications, architecture, checks, delivery, dependencies, look-things-up, metrics, reliability,
  several-clusters, where-the-numbers-come-from]
tutorials/your-cluster.md: [make-it-yours, publish-it, see-it]
tutorials/your-first-runbook.md: [check-that-it-stays-private, create-the-site, next-steps, read-it, write-the-runbook]
tutorials/your-first-site.md: [install-kubefolio, make-it-yours, publish-it, see-it]
