claims.check: {Verdict.stops: null, Verdict.origins: null}
claims.ledger: {Claim.sentence: null, Claim.excuse: null, Ledger.about: self cluster}
cli: {Group.list_commands: self ctx, Group.get_command: self ctx cmd_name, Group.parse_args: self ctx args, Group.invoke: self
    ctx, Group.format_help: self ctx formatter}
cli.review: {Row.answer: null}
cli.site: {OwnSite.read: self, OwnSite.render: self, OwnSite.begin: self file options language exceptions * site_url= look=,
  OwnSite.refer: self name, OwnSite.finish: self written find_file name address, OwnSite.list_data: self, OwnSite.mark: self
    output, OwnSite.build_summaries: self nav find_file description, OwnSite.scan: self site expected, OwnSite.variables: null,
  OwnSite.list_macros: self page}
content: {SiteFile.src_uri: null, SiteFile.url: null, SiteFile.content_string: null, SiteFile.abs_src_path: null, Content.begin: self
    file options language exceptions * site_url= look=, Content.read: self, Content.refer: self name, Content.finish: self
    written find_file name address, Content.list_data: self, Content.mark: self output, Content.build_summaries: self nav
    find_file description, Content.scan: self site expected, Content.variables: null, Content.list_macros: self page}
facts.base: {Missing.missing: null, Reading.known: null, Reading.was_asked: null, Reading.if_installed: null}
facts.cluster: {Node.is_control_plane: null}
facts.delivery: {GitopsApplication.is_local: null, GitopsApplication.is_parent: null}
facts.factset: {FactSet.observed_at: null}
facts.history: {Change.is_upgrade: null, History.changes: null, History.upgrades: null}
facts.image: {Image.name: null, Image.short: null}
facts.metrics: {Query.digest: null, QueryResult.known: null}
facts.network: {Gateway.is_waypoint: null, NetworkPolicy.selector: null}
facts.selector: {Requirement.holds: self labels, Selector.selects_all: null, Selector.selects: self labels}
facts.storage: {VolumeClaim.has_volume: null}
facts.workloads: {DisruptionBudget.selector: null}
gitops.applicationset: {Generator.applications: self, Generator.application: self template params, Generator.text: self template
    params, Generator.deep: self value params, Generator.params: self generator depth=, Generator.list_params: self generator
    _, Generator.git_params: self generator _, Generator.path_params: self path prefix filename=, Generator.file_params: self
    path prefix, Generator.matrix_params: self generator depth, Generator.merge_params: self generator depth}
gitops.argocd: {ArgoCD.build: self obj, ArgoCD.source: self obj source sources, ArgoCD.folder: self obj source sources, ArgoCD.overridden: self
    obj folder source, ArgoCD.kind_of: self folder source, ArgoCD.directory: self folder options * recurse, ArgoCD.values: self
    source sources folder build, ArgoCD.value_file: self name folder sources}
gitops.checkout: {Tree.file: self folder path, Tree.folder: self folder path, Tree.read: self path, Tree.blob_id: self path,
  Tree.under: self folder, Tree.refuse: self path message kind=, OwnRepository.exists: self path, OwnRepository.is_own: self
    url path=}
gitops.delivery: {Delivery.learn: self objects, Delivery.find: self ref namespace, Delivery.key_of: self obj, Delivery.forget: self,
  Delivery.node: self obj, Delivery.expand: self obj, Delivery.walk: self roots}
gitops.documents: {Builder.build: self event depth=}
gitops.flux: {Flux.build: self obj, Flux.folder: self obj, Flux.artifact_root: self name url, Flux.generated: self folder,
  Flux.overridden: self obj folder build, Flux.substituted: self obj build, Flux.release: self obj, Flux.chart_source: self
    obj}
gitops.git: {Blobs.read: self blob_id, Blobs.close: self}
gitops.gotemplate: {Pipe.assign: self run dot scope, Library.parse: self template, Run.include: self name data=, Run.tpl: self
    template data, Run.text: self body data, Run.walk: self body dot scope, Run.step: self, Run.put: self text, Run.fields: self
    value names, Reader.nodes: self, Reader.block: self, Reader.action: self tokens, Reader.branch: self word tokens}
gitops.helm: {Helm.render: self folder values release, Helm.metadata: self folder, Helm.load: self folder path given build,
  Helm.dependencies: self folder, Helm.local_chart: self folder item, Helm.templates: self chart, Helm.learn: self chart library
    build, Helm.print_chart: self chart library release build, Helm.template: self path context library build, Helm.unreadable: self
    path error build, Helm.context: self chart release, Files.get: self key default=, Files.methods: self, Files.as_data: self
    encode, Files.read: self name, Files.glob: self pattern}
gitops.kustomize: {Kustomize.build: self folder, Kustomize.overlay: self folder base stack, Kustomize.add_components: self
    folder file spec build stack, Kustomize.apply_overrides: self folder file spec build, Kustomize.resource: self folder
    file entry stack, Kustomize.elsewhere: self file entry build, Kustomize.generate: self folder file spec build, Kustomize.config_map: self
    folder item build, Kustomize.inflate: self folder home item build file, Kustomize.helm_values: self folder item build,
  Kustomize.transform: self folder file spec build, Kustomize.replacements: self folder spec build, Kustomize.patches: self
    folder spec build, Kustomize.patch_documents: self folder item build, Kustomize.patched: self objects patch target origin}
gitops.network: {Place.fill: self template, Place.of: self obj}
gitops.repository: {Obj.with_body: self body, Obj.with_metadata: self, Build.add: self other, BlobCache.get: self blob_id,
  BlobCache.put: self blob_id parsed, BlobCache.save: self, Repo.problem: self file line kind message, Repo.file: self path,
  Repo.load: self path, Repo.documents: self path, Repo.objects: self path, Repo.value: self path, Repo.text: self path, Repo.kustomization: self
    folder, Repo.is_chart_template: self path, Repo.list_paths: self, Repo.contains_object: self path}
gitops.roots: {Roots.fragments: self, Roots.entry: self path, Roots.installed: self folder, Roots.rendered: self folder values,
  Roots.find: self, Roots.reach: self objects, Roots.topmost: self starts, Roots.readers: self tops, Roots.is_left_out: self
    obj readers, Roots.is_unlisted: self obj folder, Roots.is_passed_over: self obj, Roots.as_applied: self place written,
  Roots.holders: self, Roots.chart_roots: self}
language: {Language.locale: null, Language.signs: null}
markdown_extension: {Prose.replace_links: self html page, Prose.render: self html page path * in_parts, KubefolioExtension.extendMarkdown: self
    md}
measures.availability: {Objective.share: self days, Objective.minutes: self days, Objective.since: null, Objective.each_day: null,
  Objective.each_day_minutes: null, Objective.by_minute: null, Objective.failed: null, Objective.queries: null, Objective.measures: null,
  Window.held_min: null, Window.is_short: null, Window.gap_min: null, Window.down_min: null, Window.budget_min: null, Window.left_min: null,
  Day.down_min: null, Day.gap_min: null, Day.is_gappy: null, Outage.is_measured: null}
measures.base: {Measurement.observed_at: null, Measurement.text: null}
measures.catalogue: {Catalogue.by_id: null, Catalogue.queries: null, Catalogue.measures: null, Catalogue.check_badges: self
    names, Catalogue.with_targets: self targets}
measures.protection: {Policy.selects: self labels, Policy.allows: self direction, Isolation.is_closed: null, Encryption.is_required: null,
  Protection.isolation: self workload direction, Protection.encryption: self workload, Protection.namespaces: null, Protection.mounts_token: self
    workload, Protection.budgets: self workload, Protection.defaults: self namespace kind, Protection.has_quota: self namespace,
  Protection.is_scraped: self workload}
measures.standard.rules: {Context.listeners: null, Subject.workloads: null, Subject.long_running: null}
measures.standard.score: {Score.count: self, Score.counted: null, Scorecard.by_application: null, Scorecard.outcomes: self
    rule, Scorer.measures: null}
measures.standard.settings: {Exemption.covers: self application rule, Standard.of: self rule, Standard.exemption: self application
    rule}
mkdocs_plugins.gate: {GatePlugin.on_startup: self * command dirty, GatePlugin.on_config: self config, GatePlugin.on_files: self
    files * config, GatePlugin.on_env: self env * config files, GatePlugin.on_post_build: self * config, GatePlugin.on_build_error: self
    * error}
mkdocs_plugins.generated: {GeneratedPage.read_source: self config, GeneratedPage.render: self config files, GeneratedPage.search_entries: self,
  KeptPages.reuse: self env config nav files, KeptPages.keep: self page output}
mkdocs_plugins.languages: {LanguagesPlugin.codes: null, LanguagesPlugin.others: null, LanguagesPlugin.on_config: self config,
  LanguagesPlugin.on_files: self files * config, LanguagesPlugin.on_page_context: self context * page config nav, LanguagesPlugin.on_env: self
    env * config files, LanguagesPlugin.on_post_build: self * config, LanguagesPlugin.on_serve: self server * config builder}
mkdocs_plugins.log: {Log.log: self level msg}
mkdocs_plugins.plugin: {RawConfig.validate: self, KubefolioPlugin.on_startup: self * command dirty, KubefolioPlugin.on_config: self
    config, KubefolioPlugin.read: self, KubefolioPlugin.on_files: self files * config, KubefolioPlugin.on_nav: self nav *
    config files, KubefolioPlugin.on_page_markdown: self markdown * page config files, KubefolioPlugin.on_page_content: self
    html * page config files, KubefolioPlugin.on_page_context: self context * page config nav, KubefolioPlugin.on_post_page: self
    output * page config, KubefolioPlugin.on_post_template: self output * template_name config, KubefolioPlugin.on_env: self
    env * config files, KubefolioPlugin.on_post_build: self * config, KubefolioPlugin.on_serve: self server * config builder,
  KubefolioPlugin.begin: self file options language exceptions * site_url= look=, KubefolioPlugin.refer: self name, KubefolioPlugin.finish: self
    written find_file name address, KubefolioPlugin.list_data: self, KubefolioPlugin.mark: self output, KubefolioPlugin.build_summaries: self
    nav find_file description, KubefolioPlugin.scan: self site expected, KubefolioPlugin.variables: null, KubefolioPlugin.list_macros: self
    page, EnterKey.format_cache_notice: self read_at until, EnterKey.was_pressed: self, EnterKey.read: self server}
model.applications: {Application.key: null, Application.sync: null, Application.product: null, Application.is_local: null,
  Application.exposed: null}
model.declared: {Declared.place: null}
model.gathering: {Draft.is_step: null, Draft.is_leftover: null}
model.ownership: {Register.owner_of: self kind item}
model.software: {SoftwareCatalogue.of_image: self image, SoftwareCatalogue.find: self name charts images prefix=}
owner_file: {OwnerFile.error: self where what}
pages.application.slice: {Floor.width: null}
pages.base: {World.measured: null, World.observed_at: null, World.trends: null, World.verdicts: null, World.stack: null, World.applications: null,
  World.all_applications: null, World.hidden: null, World.has_cluster: null, World.conditions: null, World.by_name: null,
  World.pods: null, World.outages_of: self objective, World.days_of: self objective, World.usage: null, World.protection: null,
  World.scorecard: null, World.render_frame_of: self page, World.score: self application, World.storage: null, World.application_pages: null}
pages.checks.view: {Check.percent: null, Verdict.words: null}
pages.map: {Entry.state: null, Entry.unhealthy: null, Entry.squares: self start stop, Block.text: null}
pipeline: {Edition.decisions: null, Edition.facts: null, Edition.sign: self cluster content, Edition.adapt: self catalogue}
portfolio.blocks: {Portfolio.find_page: _path, Portfolio.name: null, Portfolio.today: null, Portfolio.link: self path page,
  Portfolio.hero: self page, Portfolio.targets: self page, Portfolio.cards: self page, Portfolio.runs: self page, Portfolio.incident: self
    page, Portfolio.all_incidents: self page, Portfolio.notes: self page, Portfolio.block: self name page, Portfolio.is_laid_out: self
    file, Portfolio.join: self file markdown, Portfolio.lay_out: self file html page warn, Portfolio.problems: self}
portfolio.incidents: {Entry.moment: null}
portfolio.profile: {Target.names: null, Target.expect: null, Profile.problems: self today, Profile.availability: self today}
portfolio.projects: {Project.summary: null, Status.state: null, Status.trouble: null}
privacy.aliases: {Aliases.alias: self value kind, Aliases.code: self value length= kind=, Aliases.table: self}
privacy.decoding: {Layer.line: self offset}
privacy.gate: {Exempt.covers: self file kind value, Report.unused: null, Search.find_known: self lower form=, Search.find: self
    text, Scanner.scan_file: self file}
privacy.hosts: {Publisher.shows: self text, Publisher.is_public: self host}
privacy.known: {KnownIndex.find: self lower, KnownIndex.find_base64: self data}
privacy.names: {Names.list_undecided: self, Names.refer: self name, Names.show_patterns: self patterns, Names.has_unknown_part: self
    name, Names.is_kept_private: self name, Names.alias_of: self name, Names.is_approved: self name, Names.own_parts: self
    image, Names.show_image: self path, Names.list_private: self * everything=}
privacy.patterns: {Patterns.find: self data lower}
privacy.redact: {Redactor.redact: self facts, Redactor.recall: self name, Texts.text: self text, Texts.name: self text, Texts.host: self
    text, Texts.node: self text, Texts.label: self text, Texts.image: self text, Texts.url: self text}
privacy.review: {Group.decide: self answer names}
privacy.transform: {Transform.compile: self hint place= mark=}
publish.loop: {Metrics.record: self site duration_s * good}
settings: {SourcesSettings.is_live: null, Settings.is_example: null, Settings.publishes_gaps: null, Settings.of_cluster: self
    name}
sources.http: {Connection.get: self path deadline=, Bounded.connect: self, Bounded.getresponse: self}
sources.kubernetes.client: {KubernetesSettings.limits: self read_s}
sources.kubernetes.kinds.common: {Kind.shape: null, Kind.naming_teams: self key, Kind.groups: null, Kind.label: null, Kind.path: self
    version}
sources.kubernetes.kinds.decode: {Shape.parse: self wire}
sources.options: {RequestSettings.limits: self read_s}
sources.prometheus: {PrometheusSettings.limits: self read_s}
templates: {CompiledTemplates.load_bytecode: self bucket, CompiledTemplates.dump_bytecode: self bucket, Sandbox.is_safe_attribute: self
    obj attr value, Sandbox.getattr: self obj attribute}
views.condition: {Condition.state: null, Condition.needs_attention: null}
views.links: {Places.has: self address, Places.find: self address, Places.adapt: self html page root=}
views.notice: {Site.shows_gaps: null, Site.gaps_label: null, Site.is_private: null}
views.sparkline: {Trends.find: self taken}
views.storage: {Stored.last_backup: null, Stored.written: null, Stored.fullness: null, Storage.of: self claim}
views.tone: {State.words: null}
views.usage: {Use.last: null, Use.drawing: null}
zensical: {Language.write: self folder * is_new=, Language.begin: self file options language exceptions * site_url= look=,
  Language.read: self, Language.refer: self name, Language.finish: self written find_file name address, Language.list_data: self,
  Language.mark: self output, Language.build_summaries: self nav find_file description, Language.scan: self site expected,
  Language.variables: null, Language.list_macros: self page}
