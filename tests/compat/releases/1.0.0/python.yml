# Constants, and functions, classes and methods with their parameters. Never remove an entry.
claims: {NO_CLAIMS: null, Claim: null, Ledger: null, Outcome: null, Place: null, Verdict: null, check_claims: null, parse_ledger: null,
  parse_page: null}
claims.check: {Outcome: null, OUTCOMES: null, check_claims: ledger measured, find_measure: claim measured, find_other_numbers: words
    claim, describe: verdict, Verdict: claim outcome reason= taken=, Verdict.stops: null, Verdict.origins: null}
claims.expectation: {FORMS: null, Answer: null, MAX_CHARACTERS: null, parse_terms: text, build_test: terms unit tolerance=,
  parse_amount: text unit, Term: operator operands}
claims.find: {Suggestion: null, find_numbers: text file ledger, mask: text, Found: place column text measure expect claim=}
claims.ledger: {Severity: null, KEYS: null, TRANSLATED: null, NO_CLAIMS: null, refuse: problems, parse_ledger: text file,
  parse_page: text file, Place: file line, Claim: id says place measure= expect= window= tolerance= owner= severity= stated=
    is_target= translations=, Claim.sentence: null, Claim.excuse: null, Ledger: claims=, Ledger.about: self cluster}
claims.vocabulary: {NOUNS: null, AMOUNTS: null, SHARES: null, PRODUCTS: null, NUMBERS: null, AT_LEAST: null, AT_MOST: null,
  ABOUT: null, FILLER: null, pattern_of: rows, measure_of: rows text}
cli: {COMMANDS: null, GROUPS: null, TAKE_A_VALUE: null, load_command: name, main: args... * keywords..., Group: name= commands=
    invoke_without_command= no_args_is_help= subcommand_metavar= chain= result_callback= * keywords..., Group.list_commands: self
    ctx, Group.get_command: self ctx cmd_name, Group.parse_args: self ctx args, Group.invoke: self ctx, Group.format_help: self
    ctx formatter}
cli.build: {build_command: null}
cli.check: {REFERENCE: null, WORDS: null, check_command: null, check_own_claims: site, find_private_names: known, check_names: names
    * strict=}
cli.completion: {SHELLS: null, completion_command: null}
cli.deploy: {COMMIT: null, check_deploy: ''}
cli.diff: {HEALTH: null, INTERNET: null, SHARES: null, VERBS: null, AREAS: null, DAY: null, MAX_NAMED: null, Side: null, diff_command: null,
  format_markdown: rows, Row: area name before= after=}
cli.doctor: {MAX_NAMED: null, doctor_command: null}
cli.engine: {ENGINES: null, END: null, load_engine: name, examine_engine: name}
cli.formats: {FORMATS: null, format_json: findings code, format_junit: findings _code, format_sarif: findings _code}
cli.init: {ANSWERS: null, WAYS: null, FILES: null, init_command: null}
cli.options: {CONFIG: null, Command: null, Callback: null, need_site: args..., site_options: args..., common_options: command,
  private_option: command, engine_option: command, put: name, environment: name value, note: name, complete_source: _ctx _param
    begun}
cli.output: {Level: null, MARKS: null, CHOSEN: null, SPINNER: null, COMMANDS: null, exit_code: findings, show: findings *
    code= err=, show_error: error, show_next: steps * err=, count: number thing, shorten: names most, add_uvx: text, is_uvx: '',
  mark_commands: text, choose: question rows, working: what, Finding: level text area= file= line= next=}
cli.review: {ANSWERS: null, COLOURS: null, KEYS: null, KEYS_OF_GROUP: null, FEW: null, MANY: null, SHARED_BY: null, review_command: null,
  refuse_other_key: names, reading_keys: '', Row: group title names, Row.answer: null}
cli.serve: {PORT: null, serve_command: null, show_address: url, serve: when_built=}
cli.site: {explain_unread: cluster missing details, OwnSite: '', OwnSite.read: self, OwnSite.render: self, OwnSite.begin: self
    file options language exceptions args... * site_url= look=, OwnSite.refer: self name, OwnSite.finish: self written find_file
    name address, OwnSite.list_data: self, OwnSite.mark: self output, OwnSite.build_summaries: self nav find_file description,
  OwnSite.scan: self site expected, OwnSite.variables: null, OwnSite.list_macros: self page}
cli.snapshot: {snapshot_command: null}
cli.try_: {WIDTH: null, ROWS: null, COLUMNS: null, try_command: null, show_exposure: known}
content: {NO_INDEX: null, BANNER: null, POSTS: null, walk_nav: nav section=, translate_titles: nav titles, SiteFile: args...
    * keywords..., SiteFile.src_uri: null, SiteFile.url: null, SiteFile.content_string: null, SiteFile.abs_src_path: null,
  Content: '', Content.begin: self file options language exceptions args... * site_url= look=, Content.read: self, Content.refer: self
    name, Content.finish: self written find_file name address, Content.list_data: self, Content.mark: self output, Content.build_summaries: self
    nav find_file description, Content.scan: self site expected, Content.variables: null, Content.list_macros: self page}
deploy: {APPLICATION: null, VALUES: null, REQUIREMENTS: null, PAGES: null, PORT: null, ARGOCD: null, FILES: null, REGISTRIES: null,
  find_open_routes: facts, suggest_address: facts, find_prometheus: facts, build_deploy: way address facts, pack_wheel: '',
  write_deploy: files, name_image: repository, find_remote: folder, run: args...}
errors: {KubefolioError: null, SettingsError: null, SourceError: detail reason, SnapshotError: null, LedgerError: null, PageError: null,
  PublishError: null}
facts: {}
facts.base: {Untrusted: null, SourceName: null, Cause: null, UNREAD: null, T: null, NOT_RECORDED: null, Origins: null, need: value,
  attempt: compute, collect_origins: '', note_origins: args..., Namespaced: namespace name, Missing: code cause= parts=, Missing.missing: null,
  Origin: source locator observed_at= from_snapshot= failure=, NotReadError: missing origin=, Reading: value origin, Reading.known: null,
  Reading.was_asked: null, Reading.if_installed: null}
facts.cluster: {NOT_STATED: null, ServerVersion: git_version, ClusterVersion: name version, Resources: cpu_cores= memory_bytes=
    ephemeral_storage_bytes= pods=, Taint: key effect, Condition: type status, Node: name roles ready schedulable taints conditions
    capacity allocatable os_image kernel_version kubelet_version container_runtime architecture zone instance_type provider=
    marks= devices= pool= addresses=, Node.is_control_plane: null, Namespace: name phase pod_security istio_dataplane istio_injection
    istio_revision= linkerd_injection= cluster= created_at= team=, CustomResourceDefinition: name, NodeUsage: name cpu_cores
    memory_bytes, PodUsage: namespace name cpu_cores memory_bytes}
facts.delivery: {APPLICATION_KINDS: null, RUNNING_KINDS: null, parse_wave: text, ApplicationSource: repository path chart
    revision, ManagedObject: group kind namespace name, Deployed: revision at, GitopsApplication: engine kind namespace name
    project destination_namespace destination_cluster sources sync health revision sync_wave automated self_heal images owner
    objects history deployed_at app_version= team=, GitopsApplication.is_local: null, GitopsApplication.is_parent: null, ApplicationSet: namespace
    name applications rolling_sync, Project: namespace name}
facts.editions: {E: null, Public: args... * keywords..., Name: args... * keywords..., Message: args... * keywords..., Counted: args...
    * keywords..., Reason: args... * keywords..., MetricLabels: args... * keywords..., Private: args... * keywords..., PrivateAddress: args...
    * keywords..., AliasedHost: args... * keywords..., AliasedNode: args... * keywords..., AliasedImage: args... * keywords...,
  AliasedUrl: args... * keywords..., Mark.PUBLIC: null, Mark.NAME: null, Mark.MESSAGE: null, Mark.COUNTED: null, Mark.REASON: null,
  Mark.LABELS: null, Mark.PRIVATE: null, Mark.PRIVATE_ADDRESS: null, Mark.HOST: null, Mark.NODE: null, Mark.IMAGE: null, Mark.URL: null,
  Mark: value names= * module= qualname= type= start= boundary=}
facts.factset: {SCHEMA: null, KUBERNETES: null, GITOPS: null, PROMETHEUS: null, T: null, once: compute, cluster_of: facts,
  readings: facts, fields_of: args..., observation_times: facts fields=, FactSet: '* schema= edition= example= software= version=
    cluster_versions= nodes= namespaces= custom_resource_definitions= node_usage= pod_usage= pods= deployments= stateful_sets=
    daemon_sets= jobs= cron_jobs= autoscalers= disruption_budgets= quotas= limit_ranges= service_accounts= service_monitors=
    pod_monitors= services= ingresses= http_routes= grpc_routes= tls_routes= ingress_routes= ingress_routes_tcp= openshift_routes=
    gateways= network_policies= cilium_policies= cilium_clusterwide_policies= peer_authentications= certificates= sealed_secrets=
    external_secrets= storage_classes= volume_claims= volumes= longhorn_volumes= longhorn_replicas= longhorn_nodes= longhorn_jobs=
    longhorn_backup_targets= backup_schedules= backups= volume_backups= restores= databases= argocd_applications= application_sets=
    projects= flux_kustomizations= flux_helm_releases= repository= declared_applications= declared_application_sets= retired_applications=
    application_versions= delivery_steps= history= documents= document_problems= queries=', FactSet.observed_at: null}
facts.fleet: {Fleet: null, unread: reason, find_twins: fleet, Cluster: name facts max_age= is_live= past=}
facts.history: {Values: null, YEAR: null, FINE: null, GROUPS: null, NO_HISTORY: null, rename: line show, unfold: lines, add_state: lines
    last state, decode_lines: data name, encode_lines: lines, describe: change, State: at cluster= applications= versions=
    measures= checks= down=, Change: at kind name before= after= is_hit=, Change.is_upgrade: null, History: iterable=, History.changes: null,
  History.upgrades: null}
facts.image: {parse_image: text, repository_path: url, Image: registry repository tag digest, Image.name: null, Image.short: null}
facts.merge: {T: null, WORKLOAD_FIELDS: null, APPLICATION_FIELDS: null, ROUTE_FIELDS: null, NO_CONTROLLER: null, known: args...
    * none=, seen: args..., check_read: args..., find_missing: args..., known_workloads: facts, known_gitops_applications: facts,
  known_routes: facts, workloads: facts, gitops_applications: facts, missing_workloads: facts, missing_routes: facts}
facts.metrics: {digest_of: promql, Query: id promql labels= window_s= step_s= aligned= days=, Query.digest: null, Point: at
    value, Series: labels points, QueryResult: id promql series step_s window_s warnings digest= from_snapshot=, QueryResult.known: null}
facts.network: {Zone: null, ZONES: null, ServicePort: name port protocol, Service: namespace name type selector ports labels=
    scraped= cluster_addresses= external_addresses= scheme= zone= * owner= tracking=, GatewayListener: name protocol port
    hostname, Gateway: namespace name listeners addresses= zone= * owner= tracking=, Gateway.is_waypoint: null, Backend: namespace
    service, Route: namespace name kind hosts parents backends tls addresses= scheme= zone= * owner= tracking=, NetworkPolicy: namespace
    name pod_selector types allows_all_ingress allows_all_egress expressions= allows_cluster_ingress= * owner= tracking=,
  NetworkPolicy.selector: null, Monitor: kind namespace name selector any_namespace namespaces}
facts.repository: {Engine: null, Role: null, ProblemKind: null, Repository: url ref commit committed_at files documents environments=
    environment=, Chart: name version repository, DeclaredSource: repository path chart revision ref, DeclaredApplication: '*
    name namespace runs_in= engine kind role= own_namespace= sources= charts= images= routes= claims= tunnel= sync_wave= hook=
    depends_on= parent= team= unknown= paths= file= line=', EnvironmentVersion: environment version superseded_at=, ApplicationVersions: name
    namespace versions, DeclaredApplicationSet: '* name namespace children parent= file= line=', DeclaredDocument: file line
    kind namespace name, DocumentProblem: file line kind_of_problem message, WaveStep: parent position label applications,
  Commit: id committed_at subject, ApplicationHistory: name namespace kind last_changed_at last, History: applications}
facts.security: {ServiceAccount: namespace name automount, PeerAuthentication: namespace name mode selector port_exceptions,
  Certificate: namespace name ready not_after renewal_at, SecretSource: kind namespace name synced, CiliumRule: selector types
    allows_all_ingress allows_all_egress allows_cluster_ingress, CiliumPolicy: namespace name rules}
facts.selector: {Requirement: key operator values, Requirement.holds: self labels, Selector: match_labels= expressions=, Selector.selects_all: null,
  Selector.selects: self labels}
facts.snapshot: {PRIVATE_MODE: null, PUBLIC_MODE: null, PRIVATE_FILE: null, PUBLIC_FILE: null, OPENSHIFT: null, NO_OPENSHIFT: null,
  encode_snapshot: facts, decode_snapshot: data name=, read_snapshot: path, write_snapshot: facts path}
facts.software: {Group: null, Software: id name= aliases= images= group= what= que= icon=}
facts.stages: {STAGES: null, PRODUCTION: null, stage: name, promotion: name, production: names}
facts.storage: {StorageClass: name provisioner default reclaim_policy expandable, VolumeClaim: namespace name phase storage_class
    volume requested_bytes capacity_bytes * owner= tracking=, VolumeClaim.has_volume: null, Volume: name capacity_bytes driver,
  LonghornVolume: namespace name claim_namespace claim written_bytes replicas jobs groups last_backup_at, LonghornReplica: namespace
    name volume node healthy, LonghornNode: namespace name ready schedulable capacity_bytes available_bytes scheduled_bytes,
  LonghornJob: namespace name task groups, LonghornBackupTarget: namespace name available, BackupSchedule: namespace name
    phase included excluded last_backup_at, Backup: namespace name schedule phase included excluded errors completed_at expires_at
    snapshots=, VolumeBackup: namespace name backup claim_namespace claim phase completed_at, Restore: namespace name backup
    phase completed_at, Database: namespace name ready phase archives last_backup_at}
facts.teams: {ANNOTATIONS: null, LABELS: null, find_team: labels annotations own=}
facts.workloads: {WorkloadKind: null, Owner: kind name, Tracking: argocd_id= instance= name= part_of= managed_by= chart= flux_kustomization=
    flux_helm_release= helm_release= version=, Tracked: namespace name * owner= tracking=, Container: name image requests
    limits liveness_probe readiness_probe run_as_non_root read_only_root privileged run_as_user=, Change: manager at, Workload: namespace
    name kind desired ready containers service_account labels host_network schedule created_at automount_token= host_pid=
    scraped= last_change= enforces_policies= team= * owner= tracking=, Stop: container reason exit_code at, Pod: namespace
    name node phase ready restarts reason owner component images cpu_request_cores memory_request_bytes started_at claims=
    last_stop= proxy=, Autoscaler: namespace name * owner= tracking=, DisruptionBudget: namespace name match_labels expressions=
    has_selector= * owner= tracking=, DisruptionBudget.selector: null, Quota: namespace name hard * owner= tracking=, LimitRange: namespace
    name default_requests default_limits}
files: {write_whole: path data * mode=, find_asset: installed checked_out, cache_folder: '', tried_file: ''}
gitops: {}
gitops.applicationset: {PLACEHOLDER: null, LIVE: null, KINDS: null, MAX_FLAT: null, MAX_CHILDREN: null, MAX_NESTING: null,
  flatten: value prefix= out=, selected: selector params, kind_of: generator, choose: paths rules pattern, same: first second
    keys, without_empty: value, UndecidableError: null, Params: values file=, Generator: obj repo own, Generator.applications: self,
  Generator.application: self template params, Generator.text: self template params, Generator.deep: self value params, Generator.params: self
    generator depth=, Generator.list_params: self generator _, Generator.git_params: self generator _, Generator.path_params: self
    path prefix filename=, Generator.file_params: self path prefix, Generator.matrix_params: self generator depth, Generator.merge_params: self
    generator depth}
gitops.argocd: {OVERRIDES: null, MANIFESTS: null, sources_of: obj, chart_name: source own, parse_values: inline, set_values: parameters,
  image_rules: images, ArgoCD: repo own kustomize helm, ArgoCD.build: self obj, ArgoCD.source: self obj source sources, ArgoCD.folder: self
    obj source sources, ArgoCD.overridden: self obj folder source, ArgoCD.kind_of: self folder source, ArgoCD.directory: self
    folder options * recurse, ArgoCD.values: self source sources folder build, ArgoCD.value_file: self name folder sources}
gitops.checkout: {LINK: null, SUBMODULE: null, MAX_LINK_BYTES: null, MAX_ENTRIES: null, SCP: null, join: folder path, commit_tree: repository
    commit blobs, folder_tree: root names, walk: root, opened: settings cache_dir, open_local: settings folder stack, resolve: folder
    ref, open_files: settings folder own, open_commit: settings store commit own stack, described: settings commit store,
  origin: folder, normal: url, repository_name: normalised, Tree: files links read, Tree.file: self folder path, Tree.folder: self
    folder path, Tree.read: self path, Tree.blob_id: self path, Tree.under: self folder, Tree.refuse: self path message kind=,
  Checkout: tree repository store own_urls, OwnRepository: tree urls named, OwnRepository.exists: self path, OwnRepository.is_own: self
    url path=}
gitops.delivery: {MAX_NODES: null, SOURCE_KINDS: null, WAVE: null, HOOK: null, ARGO_KINDS: null, Identity: null, LAST: null,
  MAX_CHAIN: null, PHASES: null, deliveries: objects, find_home: build destination, declared: node delivery, argocd_fields: node
    delivery, flux_fields: obj delivery, application_set: node, steps: applications rolling, rolling_sync: applications spec,
  depth: name known depths above, Node: obj build children missing= parent=, Delivery: repo own, Delivery.learn: self objects,
  Delivery.find: self ref namespace, Delivery.key_of: self obj, Delivery.forget: self, Delivery.node: self obj, Delivery.expand: self
    obj, Delivery.walk: self roots}
gitops.documents: {Plain: null, MARKER: null, CONTENT: null, CONTROL: null, MAX_DEPTH: null, MAX_VALUES: null, ScalarEvent: null,
  AliasEvent: null, STARTS: null, ENDS: null, INTEGER: null, BOOLEANS: null, NULLS: null, TYPES: null, NOT_KEPT: null, SECRET_KEY: null,
  MAX_CONFIG_CHARACTERS: null, TEMPLATE: null, HIDDEN: null, COMMENTED_OUT: null, MAX_LIST_ITEMS: null, decode: data, split: text,
  parse: text, resolve: text, mapping: items, is_encrypted: body, cut: body, mask: value seen, parse_file: data, add: parsed
    line body, is_list: body, is_object: body, DocumentText: text line start, YamlError: message line= kind=, Builder: parser,
  Builder.build: self event depth=, Document: line body, Flaw: line kind message, ParsedFile: documents flaws hidden= commented_out=}
gitops.environments: {HOMES: null, SHARED: null, TEMPORARY: null, VALUES_FILE: null, PARAMETER: null, WORD: null, FORMAT: null,
  MAX_LINE: null, Line: null, Change: null, labelled: starts, segments: path, of_chart: repo folder render, parameters: repo
    folder render, files_of: source, common: found, merge: several, versions: found name_of, choose: found names, group_by_stage: applications,
  stage_word: name, without_stage: name, version: one, dated: versions repo store commit, find_lines: repo wanted, source_line: name
    one lines, alike: name word, read_log: store commit files, changes: line version logs, with_dates: one histories, Start: obj
    place environment=}
gitops.flux: {BOOTSTRAPPED: null, VARIABLE: null, DISABLED: null, UNKNOWN: null, Find: null, ACTION: null, GROUP: null, QUOTED: null,
  INPUTS: null, substituted: obj variables * complete, fill: text variables * complete, destination: obj, artifact_folder: artifact
    path tree, instance_as_kustomization: obj, expanded: objects written repo, resources: obj providers repo, chosen: obj
    providers, instantiated: value inputs, filled: template inputs, ChartSource: chart folder= known= file=, Flux: repo own
    kustomize helm find, Flux.build: self obj, Flux.folder: self obj, Flux.artifact_root: self name url, Flux.generated: self
    folder, Flux.overridden: self obj folder build, Flux.substituted: self obj build, Flux.release: self obj, Flux.chart_source: self
    obj}
gitops.functions: {VERB: null, VERSION: null, CONSTRAINT: null, PLAIN: null, NESTED_REPEAT: null, GROUP: null, MAX_WIDTH: null,
  MAX_TEXT: null, MAX_PATTERN: null, MAX_SUBJECT: null, MAX_ITEMS: null, NO_VALUE: null, WORDS: null, FUNCTIONS: null, plain: value,
  go_value: value, quoted: value, printf: template args..., verb_text: verb value precision, go_print: args..., refuse: reason,
  required: _ value, same: a b, compare: a b, to_int: value, to_float: value, kind_of: value, parse_version: text, semver: text,
  semver_compare: constraint version, satisfies: version sign bound, to_yaml: value, yaml_lines: value, from_yaml: text, from_yaml_map: text,
  pattern: text args..., replace_all: regex text replacement, find_all: regex text count, regex_split: regex text count, indent: count
    text, repeat: count text, words: text, numbered: parts, sanitize: text, slugify: args..., index: value args..., dictionary: args...,
  merged: under over, dig: args..., set_key: target key value, unset_key: target key, until_step: start stop step, sequence: args...,
  items: value, as_list: value, map_strings: value change, GoTemplateError: null, NoValue: ''}
gitops.git: {NOT_READ: null, NOT_FETCHED: null, NOT_THERE: null, SIGNS: null, SAFE: null, ENVIRONMENT: null, KEPT: null, POLL_S: null,
  TIMEOUT_S: null, MAX_COMMITS: null, find_error_line: stderr authorization=, explain_fetch: stderr, parse_remote: url token=,
  environment: remote=, credential_settings: '', program: '', run: repository arguments * timeout_s=, is_public: url, fetch: remote
    ref folder * timeout_s max_bytes, run_limited: arguments folder remote timeout_s max_bytes, watch: process folder timeout_s
    max_bytes, cache_name: url, strip_url: url, Remote: url authorization, Blobs: repository, Blobs.read: self blob_id, Blobs.close: self}
gitops.globs: {MAX_PATTERN: null, MAX_STARS: null, NEVER: null, directory_pattern: null, source_pattern: null, chart_pattern: null,
  translate: pattern * star double one braces, character_class: word one, file_pattern: pattern, ignored: path rules, ignore_pattern: rule,
  ignore_rules: content}
gitops.gotemplate: {ACTION: null, TOKEN: null, MAX_STEPS: null, MAX_OUTPUT: null, MAX_CALLS: null, CONSTANTS: null, Scope: null,
  Value: null, Word: null, Command: null, Body: null, Parsed: null, parts: template, tokens: code, unquote: text, render: template
    data * library= missing_is_error=, printed: value, leave: word, parse_pipe: tokens, commands: tokens position, operand: token,
  command: words, number: text, Token: kind text spaced, Pipe: value names declares, Pipe.assign: self run dot scope, Jump: null,
  Library: parsed=, Library.parse: self template, Run: library * missing_is_error, Run.include: self name data=, Run.tpl: self
    template data, Run.text: self body data, Run.walk: self body dot scope, Run.step: self, Run.put: self text, Run.fields: self
    value names, Reader: template, Reader.nodes: self, Reader.block: self, Reader.action: self tokens, Reader.branch: self
    word tokens}
gitops.helm: {APPS_CHART: null, ADDITIONAL: null, METADATA: null, KUBE_VERSION: null, TEMPLATES: null, NO_FILE: null, MAX_DEPTH: null,
  MAX_RENDERED: null, embedded_objects: chart values file line, whole: value, named: value kind, under: own values, without_nulls: result
    value, is_disabled: item values, Release: name namespace, Chart: folder path values parts, Helm: repo, Helm.render: self
    folder values release, Helm.metadata: self folder, Helm.load: self folder path given build, Helm.dependencies: self folder,
  Helm.local_chart: self folder item, Helm.templates: self chart, Helm.learn: self chart library build, Helm.print_chart: self
    chart library release build, Helm.template: self path context library build, Helm.unreadable: self path error build, Helm.context: self
    chart release, Files: repo folder names=, Files.get: self key default=, Files.methods: self, Files.as_data: self encode,
  Files.read: self name, Files.glob: self pattern}
gitops.history: {FIELD: null, RECORD: null, FORMAT: null, MAX_SUBJECT: null, LAST_COMMITS: null, read_history: store commit
    applications, read_log: store commit, owners_of: path owners known, Change: commit paths}
gitops.kustomize: {CONTAINERS: null, POD_PARENTS: null, REFERENCE: null, REMOTE: null, MAX_DEPTH: null, CLUSTER_SCOPED: null,
  UNNAMED: null, NOT_EVALUATED: null, split_image: image, pod_specs: obj, of_objects: objects, is_reference: value, of_values: values,
  compose: values, replaced: objects rules, change: value rules, with_image: container rules, apply: obj patch, renamed: obj
    spec, Kustomize: repo helm, Kustomize.build: self folder, Kustomize.overlay: self folder base stack, Kustomize.add_components: self
    folder file spec build stack, Kustomize.apply_overrides: self folder file spec build, Kustomize.resource: self folder
    file entry stack, Kustomize.elsewhere: self file entry build, Kustomize.generate: self folder file spec build, Kustomize.config_map: self
    folder item build, Kustomize.inflate: self folder home item build file, Kustomize.helm_values: self folder item build,
  Kustomize.transform: self folder file spec build, Kustomize.replacements: self folder spec build, Kustomize.patches: self
    folder spec build, Kustomize.patch_documents: self folder item build, Kustomize.patched: self objects patch target origin}
gitops.network: {TUNNEL: null, TARGET: null, RELEASE: null, HOSTS: null, KINDS: null, SIZE: null, FACTORS: null, routes: objects
    values place, claims: objects values place, tunnel: images objects values place, Place: name namespace, Place.fill: self
    template, Place.of: self obj}
gitops.patches: {BUILT_IN_GROUPS: null, MERGE_KEYS: null, MAX_OPERATIONS: null, TERM: null, SET_TERM: null, EQUAL_TERM: null,
  merge: target patch * by_key=, merge_list: target patch key, apply_merge: obj patch, apply_json: body operations, pointer: path,
  change: value keys operation new, is_target: obj target, matches: pattern value, selected: selector labels, holds: term
    labels, replace: objects item, split_by: value options, literal: selector, field_path: path, is_item: item at key, look_up: value
    keys, put: value keys new options, PatchError: null}
gitops.reader: {GitopsFacts: '* repository declared sets retired= documents= problems= versions= order= history=', GitopsSettings: null,
  read: settings cache_dir, deployed: repo own written repository, follow_environments: delivery starts, follow: delivery
    starts, ordered: applications, sets: nodes, Walk: nodes applications sets}
gitops.repository: {Body: null, ARGO: null, FLUX_KUSTOMIZE: null, FLUX_HELM: null, FLUX_SOURCE: null, DELIVERY: null, MAX_TEXT: null,
  MAX_FILE_BYTES: null, MAX_OBJECTS: null, TOO_MANY: null, VERSION: null, YAML: null, KUSTOMIZATION_FILES: null, EMPTY: null,
  mapping: value, sequence: value, mappings: value, dotted: value key, nested: value, string: value, strings: value, text: value,
  chart: name version repository, Obj: body file line, Obj.with_body: self body, Obj.with_metadata: self * keywords..., Build: objects=
    charts= values= places= paths= unknown=, Build.add: self other, BlobCache: cache_dir repository, BlobCache.get: self blob_id,
  BlobCache.put: self blob_id parsed, BlobCache.save: self, Repo: tree cache settings, Repo.problem: self file line kind message,
  Repo.file: self path, Repo.load: self path, Repo.documents: self path, Repo.objects: self path, Repo.value: self path, Repo.text: self
    path, Repo.kustomization: self folder, Repo.is_chart_template: self path, Repo.list_paths: self, Repo.contains_object: self
    path}
gitops.roots: {RETIRED: null, CATALOGUE: null, PLACEHOLDER: null, UNFILLED: null, APPLICATION_TEMPLATE: null, Place: null,
  named_paths: written, addresses: value url, is_complete: obj, is_retired_path: path, neighbours: obj, find_retired: written
    nodes, Reach: places paths, Roots: repo delivery written, Roots.fragments: self, Roots.entry: self path, Roots.installed: self
    folder, Roots.rendered: self folder values, Roots.find: self, Roots.reach: self objects, Roots.topmost: self starts, Roots.readers: self
    tops, Roots.is_left_out: self obj readers, Roots.is_unlisted: self obj folder, Roots.is_passed_over: self obj, Roots.as_applied: self
    place written, Roots.holders: self, Roots.chart_roots: self}
gitops.settings: {is_scp_like: url, GitopsSettings: '* url ref= token_file= token_env= path= environment= environments= team=
    timeout_s= max_bytes= max_files='}
language: {ENGLISH: null, DOMAIN: null, LOCALE: null, find_language: code, read_catalogue: path, name_of: code, use_language: code,
  current_language: '', tr: message * keywords..., trn: one many count * keywords..., tr_state: word, mark: message, tr_known: text,
  localise: number, format_number: value digits=, format_percent: value digits=, month: moment * short=, day_and_month: moment,
  Language: code catalogue, Language.locale: null, Language.signs: null, Message: form * keywords...}
look: {STYLESHEET: null, SCRIPT: null, PAGE_SCRIPTS: null, read_assets: '* look'}
markdown_extension: {T: null, NO_FRAME: null, find: known name kind hint, find_page: md, folder_of: path, makeExtension: prose=,
  Prose: verdicts measured language frame lay_out adapt frames_all original= translated= errors= warnings=, Prose.replace_links: self
    html page, Prose.render: self html page path * in_parts, KubefolioExtension: prose=, KubefolioExtension.extendMarkdown: self
    md}
measures: {CATALOGUE: null, MEASURES: null, QUERIES: null, Catalogue: null, Measure: null, Measurement: null, load_catalogue: path
    standard=, measure_all: facts catalogue= past=, title_of: group, SPELT: null}
measures.availability: {WINDOWS: null, DAY_S: null, SLACK_MIN: null, DAYS_SHOWN: null, OBJECTIVES: null, MEASURES: null, read_window: facts
    objective days, describe_coverage: window, list_days: facts objective, list_outages: facts objective, Objective: id title
    promql down target= places=, Objective.share: self days, Objective.minutes: self days, Objective.since: null, Objective.each_day: null,
  Objective.each_day_minutes: null, Objective.by_minute: null, Objective.failed: null, Objective.queries: null, Objective.measures: null,
  Window: objective days end share measured_min first, Window.held_min: null, Window.is_short: null, Window.gap_min: null,
  Window.down_min: null, Window.budget_min: null, Window.left_min: null, Day: date minutes measured_min share, Day.down_min: null,
  Day.gap_min: null, Day.is_gappy: null, Run: start end share, Outage: start end down_min places=, Outage.is_measured: null}
measures.base: {Currency: null, Unit: null, Value: null, Compute: null, DAY_MIN: null, STAND_IN: null, take: measure facts,
  total: values, share: part whole, format_value: value unit, describe_minutes: minutes, Windowed: value covered note, Measure: id
    title definition compute unit= adds_up= query= window=, Measurement: measure value origins note= covered= doubt=, Measurement.observed_at: null,
  Measurement.text: null}
measures.catalogue: {PlannedChart: query title unit definition=, Catalogue: scorer= objectives= own_measures= own_queries=
    charts=, Catalogue.by_id: null, Catalogue.queries: null, Catalogue.measures: null, Catalogue.check_badges: self names,
  Catalogue.with_targets: self targets}
measures.cluster: {ONE_ON_EACH: null, FINISHED: null, NODES: null, WORKLOADS: null, NETWORK_AND_STORAGE: null, MEASURES: null,
  distinct: values, etcd_pods: facts}
measures.delivery: {WINDOW: null, SOON: null, SLACK: null, COUNTED: null, LEAD: null, FAILED: null, RECOVERED: null, MEASURES: null,
  build_measures: objectives}
measures.expression: {Evaluate: null, parse_expression: text, build_compute: value whole unit}
measures.fleet: {SUMS: null, Taken: null, measure_fleet: clusters}
measures.gitops: {RULE: null, OBJECT_RULE: null, BY_CONTROLLER: null, MEASURES: null}
measures.owner: {MAX_POINTS: null, File: null, add_owner_measures: base path, find_promql_error: promql, OwnerChart: over=
    step= by= title= query=, OwnerMeasure: id title definition query unit= window= chart=, OwnerComputed: id title definition
    value of= unit=, OwnerObjective: id title= query= down=, OwnerPower: query price=, MeasuresFile: measures= computed= availability=
    power= queries=}
measures.power: {DAYS: null, build_measures: promql price currency}
measures.promql: {HOUR_S: null, WEEK_S: null, NODE_NAME: null, IDLE: null, AVAILABLE: null, MEMORY: null, LOCAL: null, FREE: null,
  SIZE: null, NODE: null, MUTUAL_TLS: null, FIRING: null, CLAIM: null, INSTANT: null, RANGE: null, STEP_OF_USE_S: null, WORKLOAD: null,
  OF_WORKLOAD: null, BY_WORKLOAD: null, USE: null, NO_SERIES: null, SEVERAL_SERIES: null, INCOMPLETE: null, QUERIES: null,
  BY_ID: null, MEASURES: null, answer: facts query, known_answer: facts query, latest: facts query, measure_query: name title
    definition query unit * window=}
measures.protection: {Direction: null, Mesh: null, Labels: null, CILIUM_NAMESPACE: null, CILIUM_NAMESPACE_NAME: null, CILIUM_ACCOUNT: null,
  CILIUM_OWN: null, ISTIOD: null, ZTUNNEL: null, MESHES: null, ROOT_NAMESPACE: null, UNDECIDED: null, NO_OPERATOR: null, T: null,
  runs: workload repository, labels_of: workload, list_policies: facts, Policy: namespace name selector closes opens opens_cluster,
  Policy.selects: self labels, Policy.allows: self direction, Isolation: closed_by= opened_by= beyond= enforced=, Isolation.is_closed: null,
  Encryption: mesh mode= pods= meshed=, Encryption.is_required: null, Protection: facts, Protection.isolation: self workload
    direction, Protection.encryption: self workload, Protection.namespaces: null, Protection.mounts_token: self workload,
  Protection.budgets: self workload, Protection.defaults: self namespace kind, Protection.has_quota: self namespace, Protection.is_scraped: self
    workload}
measures.standard: {}
measures.standard.rules: {Outcome: null, LONG_RUNNING: null, SYSTEM: null, ENTRANCES: null, ENCRYPTED: null, UNENFORCED: null,
  NO_WORKLOAD: null, NO_SERVICE: null, PASS: null, RULES: null, KNOWN: null, judge: failing looked_at nothing, check_own_namespace: subject,
  check_service_account: subject, check_network_policy: subject, check_disruption_budget: subject, check_quota: subject, check_probes: subject,
  check_route: subject, check_metrics: subject, check_host: subject, Finding: outcome detail= cause=, Context: facts protection
    tenants, Context.listeners: null, Subject: application context thresholds, Subject.workloads: null, Subject.long_running: null,
  Rule: id title why checked fix check thresholds=}
measures.standard.score: {COUNTED: null, WHAT_COUNTS: null, SCORER: facts, MEASURES: null, list_rules: standard, score_all: facts
    standard, build_measures: scorer, Score: application findings, Score.count: self args..., Score.counted: null, Scorecard: rules
    scores standard, Scorecard.by_application: null, Scorecard.outcomes: self rule, Scorer: standard, Scorer.measures: null}
measures.standard.settings: {Amount: null, load_standard: path known, Thresholds: resources= min_replicas= directions= probes=
    tls=, Exemption: applications rules reason, Exemption.covers: self application rule, StandardFile: rules= exemptions=,
  Standard: off= thresholds= exemptions=, Standard.of: self rule, Standard.exemption: self application rule}
measures.upgrades: {WHAT: null, HIT: null, MEASURES: null, list_upgrades: past, build_measures: past}
mkdocs_plugins: {}
mkdocs_plugins.assistants: {add_markdown: files config, to_markdown: content}
mkdocs_plugins.gate: {log: null, GateConfig: args... * keywords..., GatePlugin: '', GatePlugin.on_startup: self * command
    dirty, GatePlugin.on_config: self config, GatePlugin.on_files: self files * config, GatePlugin.on_env: self env * config
    files, GatePlugin.on_post_build: self * config, GatePlugin.on_build_error: self * error}
mkdocs_plugins.generated: {log: null, take_notes: files pages refer folder=, render_note: file config files, GeneratedPage: title
    file config made note, GeneratedPage.read_source: self config, GeneratedPage.render: self config files, GeneratedPage.search_entries: self,
  KeptPages: '', KeptPages.reuse: self env config nav files, KeptPages.keep: self page output}
mkdocs_plugins.languages: {log: null, find_configuration: code config, load_sibling: code config, LanguagesConfig: args...
    * keywords..., LanguagesPlugin: '', LanguagesPlugin.codes: null, LanguagesPlugin.others: null, LanguagesPlugin.on_config: self
    config, LanguagesPlugin.on_files: self files * config, LanguagesPlugin.on_page_context: self context * page config nav,
  LanguagesPlugin.on_env: self env * config files, LanguagesPlugin.on_post_build: self * config, LanguagesPlugin.on_serve: self
    server * config builder}
mkdocs_plugins.log: {open_log: name, Log: prefix logger, Log.log: self level msg args... * keywords...}
mkdocs_plugins.plugin: {log: null, warn_and_go_on: text, RawConfig: args... * keywords..., RawConfig.validate: self, KubefolioPlugin: '',
  KubefolioPlugin.on_startup: self * command dirty, KubefolioPlugin.on_config: self config, KubefolioPlugin.read: self, KubefolioPlugin.on_files: self
    files * config, KubefolioPlugin.on_nav: self nav * config files, KubefolioPlugin.on_page_markdown: self markdown * page
    config files, KubefolioPlugin.on_page_content: self html * page config files, KubefolioPlugin.on_page_context: self context
    * page config nav, KubefolioPlugin.on_post_page: self output * page config, KubefolioPlugin.on_post_template: self output
    * template_name config, KubefolioPlugin.on_env: self env * config files, KubefolioPlugin.on_post_build: self * config,
  KubefolioPlugin.on_serve: self server * config builder, KubefolioPlugin.begin: self file options language exceptions args...
    * site_url= look=, KubefolioPlugin.refer: self name, KubefolioPlugin.finish: self written find_file name address, KubefolioPlugin.list_data: self,
  KubefolioPlugin.mark: self output, KubefolioPlugin.build_summaries: self nav find_file description, KubefolioPlugin.scan: self
    site expected, KubefolioPlugin.variables: null, KubefolioPlugin.list_macros: self page, EnterKey: '', EnterKey.format_cache_notice: self
    read_at until, EnterKey.was_pressed: self, EnterKey.read: self server}
mkdocs_plugins.run: {OnLog: null, MKDOCS: null, build_site: config_file site, list_mistakes: config_file, serve_site: config_file
    address on_log}
mkdocs_plugins.theme: {FOLDER: null, FAVICON: null, WORKER: null, SEARCH: null, SPLITTERS: null, add_templates: config, language_of: config,
  drop_unused: files config * own_page, translate_templates: env config, find_worker: files config}
model: {}
model.applications: {CHART: null, COMMIT: null, MOVING: null, STARTING: null, TIME_TO_START: null, SHARED_BY: null, applications: facts,
  Application: name namespace deployed_by gitops declared workloads pods services routes claims health images charts version
    software zone team, Application.key: null, Application.sync: null, Application.product: null, Application.is_local: null,
  Application.exposed: null}
model.declared: {list_declared: facts, index_declared: facts, Declared: application history, Declared.place: null}
model.gathering: {Deployer: null, ENGINES: null, PLATFORM: null, ADDONS: null, VERSION: null, SHARED: null, PARTS: null, ALIASED: null,
  gather: facts declared, selects: service workload, index_pods: facts, Draft: name namespace deployed_by= gitops= declared=
    workloads= pods= services= routes= claims=, Draft.is_step: null, Draft.is_leftover: null}
model.ownership: {Key: null, OBJECTS: null, find_managed_workloads: facts, list_orphans: facts, stateful_sets_of: claim known,
  key_of: workload, identify: application, Ownership: owned unmanaged, Orphan: kind namespace name, Register: delivered, Register.owner_of: self
    kind item}
model.platform: {SYSTEMS: null, RUNTIMES: null, MANAGED: null, DISTRIBUTIONS: null, PROVIDERS: null, NETWORKS: null, OWN_NETWORKS: null,
  FLANNEL: null, ENFORCERS: null, IGNORANT: null, platform: facts, Reported: name version, Platform: distribution provider
    is_managed network enforces_policies runtimes systems}
model.software: {TABLE: null, GENERAL: null, MIRRORED: null, MIN_LETTERS: null, plain: name, describe: software, read_rows: '',
  our_software: '', software_catalogue: facts, SoftwareCatalogue: rows, SoftwareCatalogue.of_image: self image, SoftwareCatalogue.find: self
    name charts images prefix=}
model.zones: {PRIVATE_RANGES: null, PRIVATE: null, HOSTS: null, TUNNEL: null, ROUTERS: null, most_open: zones, zone_of: address
    scheme=, locate: facts, find_tunnels: facts, locate_declared: route targets}
owner_file: {T: null, UNITS: null, read_duration: text, suggest: kind name known, read_owner_file: path kind, compose: path,
  refuse_repeated: path root, invalid_option: path root message kind, child: node name index=, error_at: path node what, OwnerFile: path
    content root, OwnerFile.error: self where what}
pages: {PAGES: null, FILES: null}
pages.application: {}
pages.application.slice: {MAX_FLOORS: null, MAX_PARTS: null, MAX_HOSTS: null, MAX_NAME: null, draw_slice: world one, last_failure: world
    one, Volume: size written empty is_here, Part: name note state= is_open= volumes=, Floor: name parts, Floor.width: null,
  Backup: last note=}
pages.application.view: {MAX_CHANGES: null, MAX_NOTES: null, MAX_CLUES: null, NEARLY_FULL: null, NEEDS: null, build_pages: world,
  describe_source: source, short_revision: revision, Clue: label text is_command=}
pages.applications: {}
pages.applications.view: {MAX_DRAWN: null, GIT: null, STATES: null, NEEDS: null, build_pages: world, Row: name product link
    what is_reason state version git chart zone namespace team team_link cpu line keys}
pages.architecture: {}
pages.architecture.view: {MAX_ROWS: null, MAX_LISTED: null, NO_TYPES: null, NEEDS: null, build_pages: world}
pages.badges: {}
pages.badges.files: {LABELS: null, COLOURS: null, STYLES: null, build_files: world, choose_badges: site measured, list_for_readme: world}
pages.base: {NOT_SCORED: null, BuildPages: null, Section: null, BuildFiles: null, SCHEMA: null, world_of: cluster site claims
    measured, list_as_json: world name rows, World: facts site= ledger= taken= root=, World.measured: null, World.observed_at: null,
  World.trends: null, World.verdicts: null, World.stack: null, World.applications: null, World.all_applications: null, World.hidden: null,
  World.has_cluster: null, World.conditions: null, World.by_name: null, World.pods: null, World.outages_of: self objective,
  World.days_of: self objective, World.usage: null, World.protection: null, World.scorecard: null, World.render_frame_of: self
    page, World.score: self application, World.storage: null, World.application_pages: null, Page: address template title
    description view needs hide= prose=, File: path content, Document: path content meta sections}
pages.checks: {}
pages.checks.statements: {Found: null, EVIDENCE: null, FIRST_STEPS: null, STATEMENTS: null, find_certificates: world, find_sealed_secrets: world,
  find_external_secrets: world, find_ways_in: world, find_blocked_attackers: world, find_isolation: world, find_encryption: world,
  find_replicas: world, find_backups: world, find_restores: world, find_quorum: world, try_statements: world, Proof: state
    how by= step=, Statement: id topic title evidence otherwise find}
pages.checks.view: {NEEDS: null, MAX_STEPS: null, MAX_NAMES: null, WORDS: null, POD_SECURITY: null, build_pages: world, describe_isolation: found
    direction, describe_encryption: found, describe_pod_security: world name, Check: rule passed counted trend=, Check.percent: null,
  Verdict: text tone= reason=, Verdict.words: null}
pages.clusters: {}
pages.clusters.view: {SHOWN: null, COLUMNS: null, MAX_LISTED: null, NEVER: null, build_overview: fleet worlds measured, build_first_page: cluster
    world pages, list_tiles: measured, Row: name state reason as_of attention= numbers=}
pages.data: {}
pages.data.view: {MAX_PROBLEMS: null, SOURCES: null, CAUSES: null, build_pages: world, build_files: world, build_status: site
    clusters}
pages.delivery: {}
pages.delivery.view: {MAX_DIFFERENCES: null, MAX_LAST: null, MAX_NAMES: null, MAX_ON_FLOOR: null, MAX_CHIPS: null, MAX_ON_LOW_FLOOR: null,
  BY_HAND: null, NEEDS: null, Line: null, Chip: null, build_pages: world, shorten: revision}
pages.environments: {}
pages.environments.view: {MAX_COLUMNS: null, MAX_ROWS: null, MAX_OPEN: null, build_pages: world}
pages.evidence: {}
pages.evidence.view: {build_pages: world overview=, build_files: world, Proof: id title value state target how source}
pages.layout: {OUR_MARK: null, Menu: null, MENU: null, build_world: cluster site ledger taken, render_cluster: cluster world,
  render_overview: fleet worlds site ledger measured, render_shared: site, render_page: page world menu=, lay_out: page world
    notices as_of menu=, write_tree: files folder}
pages.map: {NAMES: null, MAX_CARDS: null, MAX_LINES: null, MAX_DOORS: null, MAX_NODES: null, MAX_NAMED_NODES: null, MAX_BLOCKS: null,
  COLUMNS: null, MIN_COLUMNS: null, DATA_WIDTH: null, BLOCK_WIDTH: null, SQUARES: null, Step: null, name_zone: site zone,
  draw_map: world page, locate_gateways: facts, list_access: application gateways, list_guards: world application, format_size: size,
  Entry: id name zone group members link icon note door nodes links path states, Entry.state: null, Entry.unhealthy: null,
  Entry.squares: self start stop, Block: entry name size share=, Block.text: null}
pages.measures: {}
pages.measures.view: {build_pages: world, read_promql: world query}
pages.reliability: {}
pages.reliability.findings: {MOST: null, NEARLY_ALL: null, FEW: null, Finding: null, list_findings: world}
pages.reliability.view: {NEEDS: null, WINDOW: null, MAX_INCIDENTS: null, MAX_NODES: null, FULLEST: null, ROOM: null, USES: null,
  build_pages: world, describe_day: day}
pipeline: {Progress: null, Warn: null, NO_SNAPSHOT: null, MAX_TEXT: null, GITOPS_FIELDS: null, ignore: _text, read_site: settings
    now progress= * catalogue= warn= records=, refuse_tracked: path, collect: settings now progress= * catalogue= warn=, read_example: '',
  fall_back: live snapshot warn, make_public: settings facts warn, make_redactor: settings shown warn, list_published: shown,
  measure_each: clusters catalogue=, list_site_problems: edition, choose_cluster: clusters name, render: clusters site ledger=
    taken=, Edition: clusters known_values= names= recall=, Edition.decisions: null, Edition.facts: null, Edition.sign: self
    cluster content, Edition.adapt: self catalogue}
portfolio: {}
portfolio.blocks: {MAX_NOTES: null, MAX_NODES: null, shorten: address, Portfolio: world profile projects site_name find_page=
    incidents= list_notes= site_url=, Portfolio.find_page: _path, Portfolio.name: null, Portfolio.today: null, Portfolio.link: self
    path page, Portfolio.hero: self page, Portfolio.targets: self page, Portfolio.cards: self page, Portfolio.runs: self page,
  Portfolio.incident: self page, Portfolio.all_incidents: self page, Portfolio.notes: self page, Portfolio.block: self name
    page, Portfolio.is_laid_out: self file, Portfolio.join: self file markdown, Portfolio.lay_out: self file html page warn,
  Portfolio.problems: self}
portfolio.cv: {PAGE_MM: null, WIDE_MM: null, COLUMN_MM: null, PT_MM: null, build_sheet: world name html, draw_code: address,
  Sheet: text notes initial has_words overflow}
portfolio.home: {MAX_TARGETS: null, NUMBERS: null, PLATFORM: null, spell: number, capitalise: text, list_goals: world profile
    page find, count_goals: goals, build_card: world project page, list_apps: world profile, list_platform: world, Goal: title
    taken whole state target evidence trend why link, Running: words name state= version=, Note: title text address day}
portfolio.incidents: {AROUND: null, NEAR: null, BEFORE: null, MOST_VERSIONS: null, MOST_DELIVERIES: null, MINUTE: null, LEAST: null,
  Outages: null, parse_incident: file address front, find_outages: world day, list_down: world day, build_view: world incident
    front, say_day: day * weekday=, join_names: names, format_minutes: minutes, list_all: world written page, draw_bars: world,
  Entry: said at= when=, Entry.moment: null, Promise: what measure= target=, Front: title= summary= timeline= promises=, Incident: file
    address day front, Event: at text source}
portfolio.picture: {WIDTH: null, HEIGHT: null, MARGIN: null, PAPER: null, INK: null, QUIET: null, COLOURS: null, MAX_LINES: null,
  LEADING: null, GAP: null, Zones: null, draw_card: label title text foot zones=, find_font: name size weight, wrap: text
    font width}
portfolio.profile: {PLUGIN: null, SCHEMES: null, ALL: null, LONGEST: null, parse_profile: options, read_objectives: profile,
  claim_targets: profile measured catalogue, Link: name url, Photo: file alt, Available: text details= until=, Target: measure
    target= title= page=, Target.names: null, Target.expect: null, Profile: name= role= says= lead= photo= location= available=
    email= links= cv= targets= everyday= stale_after= projects= incidents= cluster=, Profile.problems: self today, Profile.availability: self
    today}
portfolio.projects: {T: null, FindPage: null, parse_project: file address front, parse_front: file front kind, read_status: world
    project page, list_unknown: world project, Decision: title chose over= why= cost=, Lesson: title date= page= happened=
    changed=, Front: title= kind= summary= description= technologies= applications= nodes= decisions= lessons= source= order=,
  Project: file address front, Project.summary: null, PageLink: title link, Part: name link health version, Status: parts,
  Status.state: null, Status.trouble: null}
portfolio.seo: {FEED: null, CARDS: null, MAX_DESCRIPTION: null, MAX_ENTRIES: null, LLMS: null, draw_cards: portfolio, build_head: portfolio
    address title description, entries_of_changes: past url, build_feed: portfolio, render_feed: title author root entries,
  build_llms: portfolio description entries, render_llms: name summary entries, FeedEntry: id title text url at, Entry: section
    title description url}
portfolio.states: {GAP_MIN: null, take_state: facts catalogue=}
portfolio.written: {T: null, TEXTS: null, from_page: html, join_texts: front body, split_texts: front html, read_text: html,
  Section: heading body, Text: intro sections}
privacy: {}
privacy.aliases: {Kind: null, HOSTS: null, ALPHABET: null, LENGTH: null, ALIAS: null, EXAMPLE_KEY: null, KEY: null, KEY_FILE: null,
  MIN_KEY_CHARACTERS: null, MODE: null, is_hidden: args..., data_folder: '', read_key: settings warn, key_path: settings,
  table_path: settings, write_table: table path, refuse_published: settings folders, Aliases: key kinds, Aliases.alias: self
    value kind, Aliases.code: self value length= kind=, Aliases.table: self, AliasSettings: key_file= table=}
privacy.decisions: {FILE: null, Answer: null, EVERYTHING: null, COMMENTS: null, read_decisions: folder, write_decisions: decisions
    folder, Choice: publish= alias= hide= others=, Decisions: software= domains= names= nodes= objects= commits= gaps= key=}
privacy.decoding: {BLOCK: null, OVERLAP: null, MAX_UNPACKED: null, GZIP: null, ZIP: null, PNG: null, ROUNDS: null, BETWEEN: null,
  Piece: null, MIN_RUN: null, WRAPPED: null, list_files: site, read_blocks: path, read_layers: block * whole=, unescape: text,
  decode_base64: text, Unreadable: null, Block: data line inside=, Layer: form data block= places=, Layer.line: self offset}
privacy.gate: {KINDS: null, OWN: null, SIGNATURE: null, THEME_ASSETS: null, MAX_IN_FILE: null, MAX_FINDINGS: null, WORTH_A_PROCESS: null,
  Given: null, SHOWN: null, parse_exempt: given where, scan_site: site known= exempt= expected= decisions= processes=, summarise: report,
  Finding: file line kind what form= lines=, Exempt: file kind value reason, Exempt.covers: self file kind value, Report: files
    known_values findings total exempted=, Report.unused: null, Private: kind what value line form, Search: known publisher,
  Search.find_known: self lower form=, Search.find: self text, Scanner: site known exempt decisions, Scanner.scan_file: self
    file}
privacy.hosts: {ASSETS: null, LISTS: null, WELL_KNOWN: null, SHARED_SUFFIX: null, IMAGE: null, URL: null, plain: host, image_host: image,
  url_host: url, is_address_of_host: match, Publisher: decisions=, Publisher.shows: self text, Publisher.is_public: self host}
privacy.known: {ORDER: null, MIN_LENGTH: null, FREE_LENGTH: null, MIN_DASHED: null, MIN_BASE64: null, NODE_LABELS: null, PLAIN_LABELS: null,
  Finder: null, Found: null, Span: null, find_known: found decisions listed=, is_distinctive: value, collect: shown group,
  name_nodes: node name=, spellings: known, base64_forms: value, KnownValue: kind value origin, Known: values nodes, KnownIndex: known,
  KnownIndex.find: self lower, KnownIndex.find_base64: self data}
privacy.names: {PLACES: null, WORKLOADS: null, GROUPS: null, LONGEST: null, ordinary: '', publishers: '', group_of: mark place,
  in_repository: shown, name_image: image, name_repository: url, key_of: name, Names: decisions aliases found approved=, Names.list_undecided: self,
  Names.refer: self name, Names.show_patterns: self patterns, Names.has_unknown_part: self name, Names.is_kept_private: self
    name, Names.alias_of: self name, Names.is_approved: self name, Names.own_parts: self image, Names.show_image: self path,
  Names.list_private: self * everything=}
privacy.patterns: {Match: null, Accept: null, STANDARD: null, STANDARD_ADDRESSES: null, OPEN_NETWORKS: null, IPV4: null, IPV6: null,
  DASHED: null, MAC: null, MAIL: null, OPEN_MAIL: null, EXTENSIONS: null, FILES: null, HOST: null, OPEN_HOST: null, IN_CODE: null,
  IMPORTED: null, EDGE: null, TOKENS: null, AROUND: null, NAMES: null, WORDS: null, PASS: null, ASSIGNED: null, CURL: null,
  JWT: null, IN_URL: null, KEY: null, DATA_AND_KIND: null, KIND_AND_DATA: null, HEXADECIMAL: null, NAMES_NO_SECRET: null,
  PLACEHOLDER: null, SLUG: null, ENTROPY: null, PATTERNS: null, IN_FACTS: null, SUSPECT: null, text_of: match, is_private_address: text,
  Pattern: kind what alias triggers form accept= in_prose= before= after=, Patterns: publisher * facts=, Patterns.find: self
    data lower}
privacy.photos: {PHOTOS: null, GPS: null, SIZES: null, PNG: null, strip_positions: site, strip_position: photo}
privacy.redact: {URL_IN_TEXT: null, TAGGED: null, WRAPPED: null, ON_PAGE: null, ROUNDS: null, Span: null, Find: null, Redactor: decisions
    key shown listed= approved=, Redactor.redact: self facts, Redactor.recall: self name, Texts: decisions aliases known names,
  Texts.text: self text, Texts.name: self text, Texts.host: self text, Texts.node: self text, Texts.label: self text, Texts.image: self
    text, Texts.url: self text}
privacy.review: {INSTEAD: null, list_groups: names shown= published=, make_decisions: groups names, Group: kind title answers
    new, Group.decide: self answer names}
privacy.scripts: {DOCUMENTS: null, THEME: null, REDIRECT: null, DIRECTIVES: null, known_scripts: site, check_scripts: document
    known, policy: document=, add_policies: site}
privacy.transform: {M: null, Step: null, WITHHELD: null, HIDDEN: null, fields_of_type: kind, unwrap: hint mark, empty_value: hint
    place, Transform: change hides first=, Transform.compile: self hint place= mark=}
problems: {DEPLOYED: null, NAMES: null, failed_sources: facts, refuse_unread: facts then told= sources=, is_failure: value,
  list_problems: facts}
publish: {}
publish.files: {HASHED: null, COMPRESSED: null, MIN_BYTES: null, finish_site: site, content_time: content}
publish.folders: {LONGEST_BUILD_S: null, replace_site: site args..., add_generation: into}
publish.loop: {build_again: command folder into every_s port, Status: oldest= max_age_s=, Metrics: '', Metrics.record: self
    site duration_s * good}
settings: {PLUGIN: null, GATE_PLUGIN: null, LANGUAGES_PLUGIN: null, FROM: null, PROMETHEUS: null, EDITION: null, ENGINE: null,
  OVERRIDES: null, SHORT_FORM: null, FILES: null, ONE_URL_ONLY: null, choose_texts: options language, load_settings: file
    options= site_url=, parse_settings: options base file=, apply_environment: options environment, find_source: text options,
  list_contexts: '', read_options: config plugin=, list_plugins: config, read_config: config, SourcesSettings: kubernetes=
    gitops= prometheus=, SourcesSettings.is_live: null, ClusterSettings: sources= snapshot= max_age= id=, Settings: sources=
    clusters= snapshot= history= claims= measures= badges= standard= max_age= old_facts= refresh= edition= public= address=
    private_values= aliases= portfolio= software= waves= network= engine= look= prefix= only=, Settings.is_example: null,
  Settings.publishes_gaps: null, Settings.of_cluster: self name}
site_files: {LEDGER: null, MAX_BYTES: null, MAX_HISTORY_BYTES: null, Show: null, list_pages: config, read_pages: config, split_front: text,
  read_claims: config ledger, read_ledger: base ledger pages, read_history: path show=, write_history: path facts catalogue=
    show=, read_example_history: ''}
sources: {}
sources.http: {CHUNK_BYTES: null, CONNECT_S: null, ATTEMPTS: null, RETRIED: null, UNREADABLE: null, Limits: read_s= total_s=
    max_bytes=, FetchError: reason status= * is_transient= after_s=, Connection: base pool headers limits, Connection.get: self
    path deadline=, Bounded: '', Bounded.connect: self, Bounded.getresponse: self}
sources.kubernetes: {FIELDS: null, Progress: null, read: settings now progress warn=, VersionWire: git_version}
sources.kubernetes.client: {TOKEN_FILE: null, UNUSABLE: null, MALFORMED: null, connect: settings, list_contexts: settings,
  parse_quantity: text, KubernetesSettings: '* timeout_s= max_parallel= max_bytes= context= kubeconfig= team= signed_by= read_timeout_s=
    page_size= max_objects= exec_timeout_s=', KubernetesSettings.limits: self read_s}
sources.kubernetes.exec_plugin: {FAILED: null, TOO_LATE: null, main: seconds mode command}
sources.kubernetes.kinds: {KINDS: null, Kind: null}
sources.kubernetes.kinds.cluster: {ROLE_PREFIX: null, LABEL_MARKS: null, POOLS: null, KUBEADM_MARK: null, FLANNEL_MARK: null,
  K3S_ARGS: null, K3S_POLICIES: null, K3S_NO_POLICIES: null, KINDS: null, roles: labels, pool: labels, conditions: found,
  provider: provider_id, marks: labels kubeadm_socket flannel k3s, devices: capacity, addresses: found, identity: name uid,
  AddressWire: type= address=}
sources.kubernetes.kinds.common: {LABELS: null, SCRAPE: null, HELM: null, COMMON: null, Amounts: null, controller: owners,
  maker: owners, tracking: labels argocd_id release release_namespace, team_by: key=, selector: found, plural: kind, label: key,
  default: path otherwise kind=, opposite: path, is_true: path, quantity: path kind, selector_part: path part, moment: path,
  condition: kind unknown=, parse_amount: amounts key, parse_bytes: amounts key=, parse_resources: amounts, OwnerReference: kind=
    name= controller=, RequirementWire: key= operator= values=, SelectorWire: match_labels= match_expressions=, Kind: field
    names * keywords..., Kind.shape: null, Kind.naming_teams: self key, Kind.groups: null, Kind.label: null, Kind.path: self
    version, ConditionWire: type= status=}
sources.kubernetes.kinds.decode: {Text: null, EACH: null, READERS: null, convert: make args... * types=, constant: value,
  pairs: labels, reader: path kind, Wire: '', Conversion: make paths types=, Shape: fact sources, Shape.parse: self wire}
sources.kubernetes.kinds.gitops: {ARGO: null, OWN_SERVER: null, INVENTORY_SEPARATORS: null, AUTOMATED: null, RECONCILED: null,
  Conditions: null, Releases: null, FLUX: null, KINDS: null, cluster: name server, sources: several one, revision: one several,
  generator: owners, history: found, made: found, is_rolling: strategy steps, folder: source path attempted, release: chart
    version source reference, synced: conditions applied= attempted=, health: conditions suspended, namespace: asked own,
  releases: found, reconciled: times, latest_release: field, inventory: ids, SourceWire: repo_url= path= chart= target_revision=,
  AutomatedWire: self_heal= enabled=, DeployedWire: revision= revisions= deployed_at=, ObjectWire: kind= name=, ReleaseWire: chart_version=
    app_version= last_deployed=}
sources.kubernetes.kinds.network: {GATEWAY: null, TRAEFIK: null, TRAEFIK_HOST: null, TRAEFIK_NAME: null, NAMESPACE: null,
  BALANCER: null, AWS: null, GATEWAY_ROUTE: null, TRAEFIK_ROUTE: null, MONITOR: null, KINDS: null, inside: several one, outside: addresses
    names several= name= asked=, scheme: asked internal azure google nlb, backends: namespace found, services: namespace names
    other, either: first second=, is_there: found, gateways: namespace parents, traefik_hosts: rules, NamedWire: name= namespace=}
sources.kubernetes.kinds.security: {Raw: null, CILIUM: null, ISTIO: null, KINDS: null, allows_all: rules, allows_cluster: rules,
  cilium_rules: one more, PeerWire: namespace_selector= pod_selector=, IngressWire: peers= ports=, EgressWire: peers= ports=,
  CiliumRuleWire: to_ports= icmps=, CiliumIngressWire: to_ports= icmps= entities=, CiliumEgressWire: to_ports= icmps= entities=,
  DenyWire: ingress= egress=, CiliumSpecWire: endpoint_selector= ingress= egress= ingress_deny= egress_deny= enable_default_deny=}
sources.kubernetes.kinds.storage: {LONGHORN: null, VELERO: null, CNPG: null, Disks: null, Ways: null, KINDS: null, stored_bytes: path,
  enabled: prefix, total: field, archives: barman snapshots plugins, DiskWire: storage_maximum= storage_available= storage_scheduled=,
  PluginWire: enabled= is_wal_archiver=}
sources.kubernetes.kinds.workloads: {Amount: null, Proxy: null, OWNER: null, PROXIES: null, REDIRECTION: null, ENFORCES: null,
  CONTROLLERS: null, Statuses: null, REPLICAS: null, KINDS: null, reason: statuses own, last_stop: statuses, images: names
    images statuses, proxy: containers first redirection, containers: found pod, enforces_policies: found, last_change: managers,
  default_limits: limits, default_requests: limits, InitContainerWire: name= restart_policy=, WaitingWire: reason=, TerminatedWire: reason=
    exit_code= finished_at=, StateWire: waiting= terminated=, ContainerStatusWire: name= image_id= restart_count= state= last_state=,
  UserWire: run_as_non_root= run_as_user=, SecurityWire: run_as_non_root= run_as_user= read_only_root_filesystem= privileged=,
  ResourcesWire: requests= limits=, ContainerWire: name= image= args= resources= liveness_probe= readiness_probe= security_context=,
  ManagerWire: manager= subresource= time=, LimitWire: type= default= default_request=}
sources.kubernetes.lists: {REJECTED: null, list_api_versions: connection, list_kind: connection kind served settings, describe: error
    kind, ListMetaWire: continue_=}
sources.kubernetes.rbac: {NAME: null, HEADER: null, build_rules: '', render_rbac: namespace}
sources.kubernetes.signing: {EVERYWHERE: null, sign: settings content publisher}
sources.options: {Seconds: null, Count: null, Text: null, HeaderText: null, read_secret: option file variable, RequestSettings: '*
    timeout_s= max_parallel= max_bytes=', RequestSettings.limits: self read_s}
sources.prometheus: {FIELDS: null, Sample: null, connect: settings, parse_answer: body query, read: settings queries now progress,
  PrometheusSettings: '* timeout_s= max_parallel= max_bytes= url token_file= token_env= username= password_file= password_env=
    tenant= ca_file=', PrometheusSettings.limits: self read_s, SeriesWire: metric= value= values=, DataWire: result, AnswerWire: status
    data warnings=}
sources.urls: {USERINFO: null, IN_TEXT: null, strip_credentials: url, strip_credentials_in: text}
starter: {POST: null, build_starter: answers, is_fork: folder, write_starter: files folder, Answers: name site_url= context=
    gitops= prometheus= snapshot= engine=}
templates: {environment: folder, CompiledTemplates: '', CompiledTemplates.load_bytecode: self bucket, CompiledTemplates.dump_bytecode: self
    bucket, Sandbox: '* keywords...', Sandbox.is_safe_attribute: self obj attr value, Sandbox.getattr: self obj attribute}
terminal: {plain: text, plain_lines: text}
views: {}
views.condition: {PULLING: null, STARTING: null, REASONS: null, HEALTH: null, describe_condition: one now * has_git, list_lacking: one,
  Condition: word says tone why pod git wanted, Condition.state: null, Condition.needs_attention: null}
views.drift: {list_differences: application, Difference: what declared observed}
views.encode: {MAX_CHARACTERS: null, encode: text, fill: template args... * keywords..., printable: value, finalize: value,
  sentence: message * keywords..., counted: one many count * keywords..., format_time: time, format_day: time now * clock=,
  format_span: span, format_aged: time, page_meta: title description * hide=, front_matter: meta}
views.icons: {FOLDER: null, OTHERS: null, SLUGS: null, icon_for: name, find_slug: name, icon_rules: ''}
views.links: {ARCHITECTURE: null, APPLICATIONS: null, TEAMS: null, ENVIRONMENTS: null, DELIVERY: null, RELIABILITY: null,
  EVIDENCE: null, CHECKS: null, MEASURES: null, DATA: null, NOTES: null, CLUSTERS: null, PageName: null, is_listed_elsewhere: path
    prefix=, relative: source target, application_pages: applications, team_page: team, Places: folder= only= index= above=,
  Places.has: self address, Places.find: self address, Places.adapt: self html page root=}
views.notice: {DOWN: null, STANDS_IN: null, PARTLY: null, SNAPSHOT: null, CHECKED: null, build_notices: facts site needs=,
  render_notices: sentences about, render_frame: facts site link needs=, render_times: times link, site_of: cluster site,
  state_of: cluster, frame_page: clusters site page, describe_old_facts: clusters site, Site: edition= now= max_age= catalogue=
    badges= address= language= cluster= exceptions= shown= past= incidents= subject= look= waves= network= places= publishes_gaps=,
  Site.shows_gaps: null, Site.gaps_label: null, Site.is_private: null}
views.prose: {Printed: value, MeasureInProse: taken html}
views.sparkline: {HEIGHT: null, EDGE: null, RESTLESS: null, draw_sparkline: title points unit step_s ground=, join_runs: path,
  Trends: past, Trends.find: self taken}
views.stack: {GROUPS: null, KUBERNETES: null, SYSTEM: null, LAYERS: null, INPUTS: null, recognise_stack: facts, list_unread: facts,
  Recognised: name layer version software=}
views.storage: {DEFAULT_GROUP: null, COPIES: null, list_complete: facts, includes: backup namespace, BackupCopy: by last,
  Stored: claim longhorn backups used, Stored.last_backup: null, Stored.written: null, Stored.fullness: null, Storage: facts,
  Storage.of: self claim}
views.tone: {Tone: null, node_state: node, State: text tone=, State.words: null}
views.usage: {USES: null, KINDS: null, index_usage: facts catalogue applications, Use: title unit step_s points, Use.last: null,
  Use.drawing: null}
views.verdict: {WORDS: null, SOURCES: null, MY_WORD: null, state_of_verdict: outcome, is_unavailable: value, anchor: id_,
  evidence_of: id_ page, format_target: verdict, list_sources: taken, render_claim: verdict words page, render_measure: taken
    page}
zensical: {OnLog: null, BLOG: null, THEME: null, WARNING: null, COLOUR: null, MACRO: null, WORDS: null, HEAD: null, define_env: env,
  makeExtension: '', build_site: file site, serve_site: file address on_log, Source: src_uri url content_string= abs_src_path=,
  Language: file main= given=, Language.write: self folder * is_new=, Language.begin: self file options language exceptions
    args... * site_url= look=, Language.read: self, Language.refer: self name, Language.finish: self written find_file name
    address, Language.list_data: self, Language.mark: self output, Language.build_summaries: self nav find_file description,
  Language.scan: self site expected, Language.variables: null, Language.list_macros: self page}
