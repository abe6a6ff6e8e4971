# Functions, classes and methods, with parameters. Never remove an entry.
claims: {}
claims.check: {Verdict: claim outcome reason= taken=, Verdict.stops: null, Verdict.origins: null, check_claims: ledger measured,
  find_measure: claim measured, find_other_numbers: words claim, describe: verdict}
claims.context: {Sentence: before phrase after, Sentence.around: match, Sentence.says: self words, Sentence.goes_on: self
    words, Sentence.is_about_each: null, narrow_count: measure adjectives sentence, choose_share: sentence, narrow_share: measure
    sentence, choose_resilience: sentence * is_one_node}
claims.expectation: {Term: operator operands, spell_expectation: text, parse_terms: text, build_test: terms unit tolerance=,
  parse_amount: text unit}
claims.find: {Found: place column text measure expect claim=, find_numbers: text file ledger, mask: text}
claims.ledger: {Place: file line, Claim: id says place measure= expect= window= tolerance= owner= severity= stated= is_target=
    translations=, Claim.sentence: null, Claim.excuse: null, Ledger: claims=, Ledger.about: self cluster, refuse: problems,
  parse_ledger: text file, parse_page: text file}
claims.vocabulary: {pattern_of: rows, measure_of: rows text}
cli: {Group: name= commands= invoke_without_command= no_args_is_help= subcommand_metavar= chain= result_callback=, Group.list_commands: self
    ctx, Group.get_command: self ctx cmd_name, Group.resolve_command: self ctx args, Group.parse_args: self ctx args, Group.invoke: self
    ctx, Group.format_help: self ctx formatter, load_command: name, main: ''}
cli.backups: {examine_backups: facts stated area}
cli.build: {}
cli.check: {check_own_claims: site, find_private_names: known, check_names: names * strict=}
cli.completion: {}
cli.deploy: {check_deploy: ''}
cli.deploy.add: {TargetCluster: facts= connection=, read_target_cluster: '', add_deploy: way address cluster * asks}
cli.deploy.argocd: {SiteApplication: name argocd_namespace namespace repository, read_application: '', check_application: site
    facts kubectl}
cli.deploy.files: {check_files: settings, check_history: settings, check_pushed: remote wanted}
cli.deploy.online: {find_pages_url: remote, check_online: url remote facts}
cli.deploy.rights: {check_rights: kubectl namespace name facts}
cli.deploy.values: {check_values: site facts sources cluster}
cli.diff: {Row: area name before= after= users=, Side: state applications dependencies=, format_markdown: rows}
cli.doctor: {}
cli.dump: {examine_dump: facts path details area=}
cli.engine: {load_engine: name, examine_engine: name}
cli.exposure: {examine_exposure: facts area, ask_exposure: facts ask}
cli.finding: {Finding: level text area= file= line= next=}
cli.formats: {format_json: findings code, format_junit: findings _code, format_sarif: findings _code}
cli.init: {}
cli.join: {can_join: folder, join_site: folder about enter}
cli.metrics: {Discovery: url= findings=, discover: services kubernetes, advise_connecting: facts area, examine_prometheus: facts
    area}
cli.options: {need_site: '', site_options: '', common_options: command, private_option: command, engine_option: command, put: name,
  environment: name value, note: name, complete_source: _ctx _param begun}
cli.output: {exit_code: findings, show: findings * code= err=, show_error: error, show_next: steps * err=, count: number thing,
  shorten: names most, add_uvx: text, is_uvx: '', mark_commands: text, choose: question rows, working: what}
cli.port: {hold_port: port}
cli.readme: {}
cli.review: {Row: group title names, Row.answer: null, refuse_other_key: names, reading_keys: ''}
cli.review_text: {Manner: asks accepts_in_bulk repeats, review_text: known manner}
cli.serve: {show_address: url, serve: when_built= listener=}
cli.site: {explain_unread: cluster missing details, OwnSite: '', OwnSite.read: self, OwnSite.render: self, OwnSite.list_paths: self
    built, OwnSite.begin: self file options language exceptions * site_url= look=, OwnSite.is_guest: null, OwnSite.config_file: null,
  OwnSite.expire: self, OwnSite.refer: self name, OwnSite.finish: self written find_file name address, OwnSite.listen: self
    on_problem, OwnSite.report: self problems, OwnSite.list_warnings: self, OwnSite.check_data: self, OwnSite.check_pages: self,
  OwnSite.check_site: self site expected, OwnSite.scan: self site expected, OwnSite.find_leaks: self site expected, OwnSite.list_data: self,
  OwnSite.mark: self output, OwnSite.build_summaries: self nav find_file description, OwnSite.variables: null, OwnSite.list_macros: self
    page path=}
cli.snapshot: {save_snapshot: settings file * accept_loss= allow_missing= records=, is_safe_from_git: file}
cli.try_: {show_exposure: known * is_partial=}
compat: {}
compat.addresses: {upgrade_nav: nav docs, upgrade_links: markdown page docs, build_redirects: clusters paths prefix=}
compat.blocks: {Row: heading value link=, render_block: portfolio name page config}
compat.cli: {}
compat.cli.arguments: {upgrade_arguments: ctx name arguments, find_old_command: name arguments}
compat.cli.baseline: {Failure: id expected, Baseline: schema= failing=, Baseline.knows: self verdict, Baseline.list_fixed: self
    verdicts, read_baseline: file, write_baseline: file verdicts}
compat.cli.commands: {}
compat.cli.forward: {forward: name}
compat.cli.reports: {}
compat.imports: {OldPathFinder: '', OldPathFinder.install: '', OldPathFinder.find_spec: self name path _target=}
compat.moves: {}
compat.notice: {notify: text, notify_renamed: old new, notify_ignored: old}
compat.options: {merge_plugins: plugins, upgrade_options: options, read_publish: options * is_reviewed, upgrade_environment: environment
    options, find_old_public_file: options, notify_objectives: measures}
compat.policy: {format_policy: site, write_policy: site file}
config: {}
config.environment: {expand: name value, apply_environment: options environment, find_source: text options, list_contexts: ''}
config.load: {load_settings: file options= site_url=, parse_settings: options base file=}
config.mistakes: {refuse_misplaced: file}
config.mkdocs_yml: {read_options: config plugin=, list_plugins: config, list_config_files: folder, locate_config: config,
  read_config: config, read_config_file: config, find_options: config}
config.python_tags: {PythonName: null, PythonCall: node, TagDumper: stream default_style= default_flow_style= canonical= indent=
    width= allow_unicode= line_break= encoding= explicit_start= explicit_end= version= tags= sort_keys=}
config.settings: {SourcesSettings: kubernetes= gitops= prometheus=, SourcesSettings.is_live: null, ClusterSettings: sources=
    snapshot= max_age= id= exposure= backups= hardware= dependencies=, Settings: sources= clusters= snapshot= history= claims=
    measures= badges= standard= max_age= old_facts= refresh= edition= public= address= private_values= aliases= portfolio=
    software= waves= network= engine= look= prefix= only= redirects= presumed= exposure= backups= hardware= dependencies=,
  Settings.hardware_by_cluster: null, Settings.is_example: null, Settings.publishes_gaps: null, Settings.of_cluster: self
    name, choose_texts: options language}
config.zensical_toml: {read_project: file, compose_options: file plugin options}
core: {}
core.bounded_yaml: {YamlLimitError: context= context_mark= problem= problem_mark= note=, Size: values= characters= depth=,
  Size.add_item: self item, Size.describe_excess: self, compose: text, construct: root loader=, load: text loader=, check_limits: text}
core.conversion: {checked_by: check, convert: value kind node= name=}
core.errors: {KubefolioError: null, SettingsError: null, SourceError: detail reason, SnapshotError: null, LedgerError: null,
  PageError: null, PublishError: null}
core.files: {write_whole: path data * mode=, create_whole: path data * mode=, package_path: relative=, find_asset: installed
    checked_out, cache_folder: '', tried_file: ''}
core.front_matter: {parse_front_matter: page, find_front_mistakes: page, find_misspelt: root known, find_title: body path}
core.garbage: {making_lasting_objects: ''}
core.language: {Language: code catalogue, Language.locale: null, Language.signs: null, Message: form, find_language: code,
  read_catalogue: path, name_of: code, use_language: code, current_language: '', tr: message, trn: one many count, tr_state: word,
  mark: message, tr_known: text, localise: number, format_number: value digits=, format_percent: value digits=, month: moment
    * short=, day_and_month: moment}
core.mermaid: {has_diagram: html, may_have_diagram: markdown, read_mermaid: '', is_our_copy: file}
core.owner_file: {OwnerFile: path content root, OwnerFile.error: self where what, read_owner_file: path kind, compose: path,
  refuse_repeated: path root, invalid_option: path root message kind, error_at: path node what}
core.processes: {kill_tree: process}
core.progress: {listen: listener, report_progress: step, track: step items}
core.spelling: {tidy: text, suggest: kind name known, read_number: text decimal_marks=, spell_price: text, spell_duration: text,
  read_duration: text, read_date: text, read_time: text day}
core.terminal: {plain: text, plain_lines: text, format_command: template}
core.text: {Mistake: line text, TextError: '', naming: file error_type=, shorten_path: path, read_text: path, decode: data,
  decode_as: data encoding, decode_page: data, refuse_conflict: text, blank_code_blocks: markdown, line_at: text position}
core.yaml_nodes: {parse_yaml: text, construct: node loader=, line_of: node, list_pairs: node, find_key: node name, child: node
    name index=, find_repeated: node, explain_comma: node name}
engines: {}
engines.mkdocs: {}
engines.mkdocs.assistants: {add_markdown: files config, to_markdown: content}
engines.mkdocs.enter_key: {EnterKey: '', EnterKey.format_cache_notice: self read_at until, EnterKey.was_pressed: self, EnterKey.read: self
    server}
engines.mkdocs.gate: {GateConfig: '', GatePlugin: '', GatePlugin.on_startup: self * command dirty, GatePlugin.on_config: self
    config, GatePlugin.on_files: self files * config, GatePlugin.on_env: self env * config files, GatePlugin.on_post_build: self
    * config, GatePlugin.on_build_error: self * error}
engines.mkdocs.generated: {GeneratedPage: title file config made note, GeneratedPage.read_source: self config, GeneratedPage.render: self
    config files, GeneratedPage.search_entries: self, ListedPage: title file config made note, ListedPage.read_source: self
    config, ListedPage.render: self config files, ListedPage.search_entries: self, KeptPages: '', KeptPages.reuse: self env
    config nav files, KeptPages.keep: self page output, take_notes: files pages refer folder=, render_note: file config files}
engines.mkdocs.internals: {use_plugin_cache: cache, run_last: config event plugins, replace_builder: server builder, use_listener: listener,
  skip_listing_icons: config, add_search_entries: config entries, place_below: page parent, find_cause: abort, hide_pages: config
    plugins kind}
engines.mkdocs.languages: {LanguagesConfig: '', LanguagesPlugin: '', LanguagesPlugin.codes: null, LanguagesPlugin.others: null,
  LanguagesPlugin.on_config: self config, LanguagesPlugin.on_files: self files * config, LanguagesPlugin.on_page_context: self
    context * page config nav, LanguagesPlugin.on_env: self env * config files, LanguagesPlugin.on_post_build: self * config,
  LanguagesPlugin.on_serve: self server * config builder, find_configuration: code config, load_sibling: code config}
engines.mkdocs.log: {Log: prefix logger, Log.log: self level msg, open_log: name}
engines.mkdocs.navigation: {find_listing: file content, arrange: nav files content}
engines.mkdocs.old_plugins: {OldPlugin: '', OldPlugin.on_startup: self * command dirty, OldPlugin.on_config: self config,
  replace_old_plugins: config}
engines.mkdocs.plugin: {RawConfig: '', RawConfig.validate: self, KubefolioPlugin: '', KubefolioPlugin.on_startup: self * command
    dirty, KubefolioPlugin.on_config: self config, KubefolioPlugin.on_files: self files * config, KubefolioPlugin.on_nav: self
    nav * config files, KubefolioPlugin.on_page_markdown: self markdown * page config files, KubefolioPlugin.on_page_content: self
    html * page config files, KubefolioPlugin.on_page_context: self context * page config nav, KubefolioPlugin.on_post_page: self
    output * page config, KubefolioPlugin.on_post_template: self output * template_name config, KubefolioPlugin.on_env: self
    env * config files, KubefolioPlugin.on_serve: self server * config builder}
engines.mkdocs.problems: {warn_and_go_on: text, log_problem: problem * stops, stop_on_error: plugin=}
engines.mkdocs.run: {build_site: config_file site content=, list_mistakes: config_file, serve_site: config_file address on_log
    listener=}
engines.mkdocs.shared_blocks: {share_blocks: env config nav files}
engines.mkdocs.theme: {add_templates: config, language_of: config, drop_unused: files config * own_page, keep_compiled: env,
  add_mermaid: files config, translate_templates: env config, find_worker: files config}
engines.zensical: {}
engines.zensical.callbacks: {answer_from: content, define_env: env, makeExtension: ''}
engines.zensical.command: {run: content project, build: content project, silence: ''}
engines.zensical.configuration: {write_configuration: project folder main_url}
engines.zensical.extensions: {prepare_plugins: project folder, prepare_extensions: project folder}
engines.zensical.language: {Language: file main= given= content=, Language.find_file: self path, Language.write: self folder
    * is_new=}
engines.zensical.pages: {Page: file meta markdown, Page.url: null, Page.title: null, write_docs: project docs}
engines.zensical.project: {Project: '', Project.find_file: self path, dump_yaml: data * flow=, write_if_changed: file content}
engines.zensical.site: {build_site: file site content=, serve_site: file address on_log listener=}
engines.zensical.source: {Source: src_uri url content_string= abs_src_path= is_translated=, read_pages: docs language languages,
  find_address: path text=}
engines.zensical.workspace: {new_project: config_file, name_docs: config, link_other_files: own project}
facts: {}
facts.backups: {SnapshotPolicy: namespace name claims has_selector repositories completed_at, BackupRepository: namespace
    name destination, ResticSnapshot: namespace name claims completed_at destination, DatabaseBackupRun: namespace name database
    method phase created_at completed_at, RecoveryWindow: server completed_at failed_at, ObjectStore: namespace name destination
    windows, DeclaredBackup: tool kind name included= excluded= storage=, StatedBackups: backed_up= off_cluster=}
facts.base: {Untrusted: null, Namespaced: namespace name, Missing: code cause= parts=, Missing.missing: null, SkippedObject: namespace
    name path=, Partial: reason namespaces= skipped=, Partial.covers: self namespace, Origin: source locator observed_at=
    from_snapshot= failure= partial=, NotReadError: missing origin=, need: value, attempt: compute, collect_origins: '', note_origins: '',
  Reading: value origin, Reading.known: null, Reading.gap: self namespace=, Reading.is_forbidden: null, Reading.is_left_out: null,
  Reading.was_asked: null, Reading.if_installed: null, Reading.if_recorded: null}
facts.cluster: {ServerVersion: git_version platform=, ClusterVersion: name version, Resources: cpu_cores= memory_bytes= ephemeral_storage_bytes=
    pods=, Taint: key effect, Condition: type status reason= since=, Node: name roles ready schedulable taints conditions
    capacity allocatable os_image kernel_version kubelet_version container_runtime architecture zone instance_type provider=
    marks= devices= pool= addresses= created_at= region= way= rules=, Node.is_control_plane: null, Namespace: name phase pod_security
    istio_dataplane istio_injection istio_revision= linkerd_injection= cluster= created_at= team= waypoint=, CustomResourceDefinition: name
    group= kind= versions=, NodeUsage: name cpu_cores memory_bytes, PodUsage: namespace name cpu_cores memory_bytes}
facts.delivery: {parse_wave: text, ApplicationSource: repository path chart revision, ManagedObject: group kind namespace
    name, Deployed: revision at, GitopsApplication: engine kind namespace name project destination_namespace destination_cluster
    sources sync health revision sync_wave automated self_heal images owner objects history deployed_at app_version= team=
    created_at= suspended= last_sync= source_object= decrypts= depends_on=, GitopsApplication.is_local: null, GitopsApplication.is_parent: null,
  FluxSource: namespace name kind url, ApplicationSet: namespace name applications rolling_sync applications_count= generators=,
  Project: namespace name any_destination= source_repositories=}
facts.dependencies: {Connection: namespace name rule store=, Mention: rule namespace name middleware=, Offer: namespace service
    store= store_name=, Edge: user used is_removed, StatedDependencies: add= remove=}
facts.editions: {Mark: value names= * module= qualname= type= start= boundary=, Public: '', Name: '', Message: '', ReadmeText: '',
  Counted: '', Reason: '', MetricLabels: '', Private: '', PrivateAddress: '', AliasedHost: '', AliasedNode: '', AliasedImage: '',
  AliasedUrl: ''}
facts.exposure: {Backend: namespace service, Hop: namespace name kind, Way: zone through= entrance= hosts= backends= hops=
    reason= is_stated= tls= sign_in=, StatedExposure: internet= network=}
facts.factset: {FactSet: '* schema= edition= example= software= withheld= exposure= stated_edges= version= cluster_versions=
    nodes= namespaces= custom_resource_definitions= node_usage= pod_usage= pods= deployments= stateful_sets= daemon_sets=
    jobs= cron_jobs= rollouts= autoscalers= disruption_budgets= quotas= limit_ranges= service_accounts= service_monitors=
    pod_monitors= services= ingresses= http_routes= grpc_routes= tls_routes= ingress_routes= ingress_routes_tcp= openshift_routes=
    tcp_routes= udp_routes= ingress_routes_udp= virtual_services= istio_gateways= listener_sets= experimental_listener_sets=
    traefik_services= middlewares= security_policies= dns_endpoints= target_group_bindings= eks_target_group_bindings= gateway_classes=
    gateways= network_policies= cilium_policies= cilium_clusterwide_policies= peer_authentications= certificates= sealed_secrets=
    external_secrets= storage_classes= volume_claims= volumes= longhorn_volumes= longhorn_replicas= longhorn_nodes= longhorn_jobs=
    longhorn_backup_targets= backup_schedules= backup_locations= backups= volume_backups= restores= database_backups= databases=
    replication_sources= data_uploads= database_backup_runs= object_stores= kopiur_policies= kopiur_repositories= kopiur_cluster_repositories=
    k8up_snapshots= ceph_clusters= ceph_block_pools= ceph_filesystems= argocd_applications= application_sets= projects= flux_git_repositories=
    flux_helm_repositories= flux_oci_repositories= flux_kustomizations= flux_helm_releases= repository= declared_applications=
    declared_application_sets= retired_applications= application_versions= delivery_steps= history= documents= document_problems=
    queries=', FactSet.observed_at: null, once: compute, forget_results: facts, cluster_of: facts, readings: facts, fields_of: '',
  observation_times: facts fields=}
facts.fleet: {Cluster: name facts max_age= is_live= past=, unread: reason, find_twins: fleet}
facts.gaps: {find_gap: '* namespace=', check_complete: '* namespace=', permitted: '', list_permitted_namespaces: facts, list_skipped: facts}
facts.history: {State: at cluster= applications= versions= measures= checks= down= revisions= uptime= unknown=, rename: line
    show, unfold: lines, skip_misdated: states, add_state: lines last state, decode_lines: data name, encode_lines: lines,
  Change: at kind name before= after= is_hit=, Change.is_upgrade: null, describe: change, History: iterable=, History.changes: null,
  History.upgrades: null}
facts.image: {Image: registry repository tag digest, Image.name: null, Image.short: null, parse_image: text, repository_path: url}
facts.kinship: {is_same_name: first second, is_similar_name: first second, is_companion: name}
facts.merge: {known: '* none=', seen: '', check_read: '', find_missing: '', known_workloads: facts, known_gitops_applications: facts,
  known_routes: facts, workloads: facts, gitops_applications: facts, missing_workloads: facts, missing_routes: facts}
facts.metrics: {Query: id promql labels= window_s= step_s= aligned= days= watches= replaces=, Query.answered: self series
    warnings=, Query.digest: null, digest_of: promql, Point: at value, Series: labels points, QueryResult: id promql series
    step_s window_s warnings digest= from_snapshot= uptime= detail=, QueryResult.known: null}
facts.migrations: {}
facts.migrations.histories: {is_whole_state: line, migrate_whole_state: line}
facts.migrations.kinds: {fill_unrecorded_kinds: facts recorded}
facts.migrations.queries: {}
facts.migrations.snapshots: {migrate_snapshot: document}
facts.network: {ServicePort: name port protocol, Service: namespace name type selector ports labels= scraped= cluster_addresses=
    external_addresses= scheme= zone= headless= requested_addresses= clients= on_tailnet= ways= * owner= tracking=, GatewayClass: name
    controller, GatewayListener: name protocol port hostname allowed_namespaces= allowed_kinds=, Gateway: namespace name listeners
    addresses= zone= class_name= requested_addresses= dns_targets= labels= * owner= tracking=, Gateway.is_waypoint: null,
  ListenerSet: namespace name gateway listeners accepted, IstioGateway: namespace name selector listeners dns_targets, Route: namespace
    name kind hosts parents backends tls addresses= scheme= zone= ways= parent_refs= rules= labels= dns_targets= delegates=
    class_name= entry_points= sign_in= clients= funnel= * owner= tracking=, DeclaredNetwork: services= gateways= listener_sets=
    experimental_listener_sets= istio_gateways= dns_endpoints= middlewares= traefik_services= security_policies= tunnels=
    target_group_bindings= eks_target_group_bindings=, NetworkPolicy: namespace name pod_selector types allows_all_ingress
    allows_all_egress expressions= allows_cluster_ingress= selects_all= ingress_rules= egress_rules= * owner= tracking=, NetworkPolicy.selector: null,
  Monitor: kind namespace name selector any_namespace namespaces}
facts.problems: {failed_sources: facts, refuse_unread: facts then told= sources=, is_failure: value, list_problems: facts,
  list_failed_queries: facts}
facts.promql_text: {strip_comments: promql, close_comment: promql, list_selectors: promql, has_matcher: promql label, add_matcher: promql
    label value}
facts.quantity: {parse_quantity: text}
facts.repository: {Unread: kind places tool=, Readme: file text is_cut=, Repository: url ref commit committed_at files documents
    environments= environment= remote= unread=, Chart: name version repository, DeclaredSource: repository path chart revision
    ref, DeclaredApplication: '* name namespace runs_in= engine kind role= own_namespace= sources= charts= images= routes=
    claims= tunnel= sync_wave= hook= depends_on= parent= team= unknown= paths= file= line= automated= suspended= project=
    destination= network= ways= listed= folder= readme= backups= nfs_mounts= local_charts= main_images= main_tag= object_names=
    connections= mentions= offers=', EnvironmentVersion: environment version superseded_at= is_of_chart=, ApplicationVersions: name
    namespace versions, DeclaredApplicationSet: '* name namespace children parent= file= line= generators= sync_wave= deployed=',
  DeclaredDocument: file line kind namespace name api_version=, DocumentProblem: file line kind_of_problem message, WaveStep: parent
    position label applications, Commit: id committed_at subject, MonthlyChanges: month commits, ApplicationHistory: name
    namespace kind last_changed_at last commits= first_changed_at= months=, History: applications commits= complete= first_commit_at=
    last_commit_at= months=}
facts.routing: {ParentRef: namespace name kind section= port= accepted=, RouteRule: hosts= backends= middlewares= has_host_pattern=
    clients=, TunnelRule: host= service= address= port= has_path= host_header=, TunnelConfiguration: namespace name rules,
  DnsEndpoint: namespace name records, TraefikService: namespace name backends, Middleware: namespace name sign_in clients
    chain, TargetSelector: kind selector, SecurityPolicy: namespace name targets selectors sign_in clients is_refused is_merged
    has_authorization=, TargetGroupBinding: namespace name service is_generated}
facts.scheduling: {recorded: value, NodeTaint: key value effect, Toleration: key value effect, Toleration.tolerates: self
    taint, PodTerm: selector topology_key namespaces is_exact=, PodRules: labels= node_selector= node_terms= tolerations=
    affinity= anti_affinity= other_requests= priority= preempts= is_evicted= has_host_data= has_other_rules=, NodeRules: labels=
    taints= allocatable=, VolumeRules: node_terms= is_nfs=, Shortage: resource needed free, Fate: reason shortage=, Fates: node
    zone=}
facts.security: {ServiceAccount: namespace name automount, PeerAuthentication: namespace name mode selector port_exceptions
    created_at= plain_ports=, Certificate: namespace name ready not_after renewal_at issuer= dns_names=, SecretSource: kind
    namespace name synced store=, CiliumRule: selector types allows_all_ingress allows_all_egress allows_cluster_ingress ingress_rules=
    egress_rules= allows_world_ingress= blocks=, CiliumPolicy: namespace name rules valid=}
facts.selector: {Requirement: key operator values, Requirement.holds: self labels, Selector: match_labels= expressions=, Selector.selects_all: null,
  Selector.selects: self labels}
facts.series: {by_node: promql, of_nodes: promql}
facts.snapshot: {Outline: '* schema= edition= example= software= withheld= exposure= stated_edges= version= cluster_versions=
    nodes= namespaces= custom_resource_definitions= node_usage= pod_usage= pods= deployments= stateful_sets= daemon_sets=
    jobs= cron_jobs= rollouts= autoscalers= disruption_budgets= quotas= limit_ranges= service_accounts= service_monitors=
    pod_monitors= services= ingresses= http_routes= grpc_routes= tls_routes= ingress_routes= ingress_routes_tcp= openshift_routes=
    tcp_routes= udp_routes= ingress_routes_udp= virtual_services= istio_gateways= listener_sets= experimental_listener_sets=
    traefik_services= middlewares= security_policies= dns_endpoints= target_group_bindings= eks_target_group_bindings= gateway_classes=
    gateways= network_policies= cilium_policies= cilium_clusterwide_policies= peer_authentications= certificates= sealed_secrets=
    external_secrets= storage_classes= volume_claims= volumes= longhorn_volumes= longhorn_replicas= longhorn_nodes= longhorn_jobs=
    longhorn_backup_targets= backup_schedules= backup_locations= backups= volume_backups= restores= database_backups= databases=
    replication_sources= data_uploads= database_backup_runs= object_stores= kopiur_policies= kopiur_repositories= kopiur_cluster_repositories=
    k8up_snapshots= ceph_clusters= ceph_block_pools= ceph_filesystems= argocd_applications= application_sets= projects= flux_git_repositories=
    flux_helm_repositories= flux_oci_repositories= flux_kustomizations= flux_helm_releases= repository= declared_applications=
    declared_application_sets= retired_applications= application_versions= delivery_steps= history= documents= document_problems=
    queries=', Outline.observed_at: null, encode_snapshot: facts, decode_snapshot: data name= form=, read_snapshot: path,
  check_replaceable: path edition, write_snapshot: facts path}
facts.software: {Software: id name= aliases= images= group= what= que= icon=, plain: name, read_rows: '', list_known_names: ''}
facts.stages: {stage: name, promotion: name, production: names}
facts.storage: {StorageClass: name provisioner default reclaim_policy expandable, VolumeClaim: namespace name phase storage_class
    volume requested_bytes capacity_bytes access_modes= stated_backup= stated_off_cluster= * owner= tracking=, VolumeClaim.has_volume: null,
  VolumeClaim.holds_own_data: null, Volume: name capacity_bytes driver phase= reclaim_policy= storage_class= is_node_bound=
    pool= rules=, LonghornVolume: namespace name claim_namespace claim written_bytes replicas jobs groups last_backup_at state=
    robustness= size_bytes=, LonghornReplica: namespace name volume node healthy state=, LonghornNode: namespace name ready
    schedulable capacity_bytes available_bytes scheduled_bytes disks=, LonghornJob: namespace name task groups cron= retain=,
  LonghornBackupTarget: namespace name available destination=, BackupSchedule: namespace name phase included excluded last_backup_at
    cron= paused= volumes=, Backup: namespace name schedule phase included excluded errors completed_at expires_at snapshots=
    location= moves_data=, VolumeBackup: namespace name backup claim_namespace claim phase completed_at, Restore: namespace
    name backup phase completed_at included= excluded= is_filtered=, Database: namespace name ready phase archives last_backup_at
    instances= recoverable_since= hibernated= suspended= tracking= destination= object_store= server= last_archive_at= last_snapshot_at=,
  ReplicationSource: namespace name claim completed_at failed_at=, DatabaseBackup: namespace name database cron suspended
    last_at, BackupLocation: namespace name provider default phase destination=, CephCluster: namespace name health is_degraded
    capacity_bytes used_bytes, CephPool: namespace name pool spares}
facts.teams: {find_team: labels annotations own=}
facts.uptime: {Span: start end share is_off=, Span.minutes: null, Span.down_min: null, HostUptime: host fingerprint spans,
  Uptime: until spans method= hosts= ignored=, minute_of: moment, time_of: minute, count_observed: spans, average: spans,
  join: spans, clip: timeline start end, list_gaps: timeline start end, overlay: older newer, erase: timeline minutes, combine: timelines
    choose, split: timeline length}
facts.uptime_history: {Memory: values= fingerprint=, Memory.fingerprint: _, Memory.method_of: self objective, Memory.recall: self
    objective, Memory.recall_hosts: self objective since, record_all_uptime: queries last, record_uptime: objective uptime
    recorded}
facts.urls: {strip_credentials: url, strip_credentials_in: text}
facts.workloads: {Owner: kind name, Tracking: argocd_id= instance= name= part_of= managed_by= chart= flux_kustomization= flux_helm_release=
    helm_release= version=, Tracked: namespace name * owner= tracking=, Container: name image requests limits liveness_probe
    readiness_probe run_as_non_root read_only_root privileged run_as_user= host_ports= is_sidecar=, Change: manager at, Workload: namespace
    name kind desired ready containers service_account labels host_network schedule created_at automount_token= host_pid=
    scraped= last_change= enforces_policies= team= suspended= host_access= root_access= nfs_mounts= progress= template_from=
    init_containers= pod_requests= pod_limits= backup_tool= connections= mentions= has_node_name= * owner= tracking=, Workload.all_containers: null,
  Stop: container reason exit_code at, Pod: namespace name node phase ready restarts reason owner component images cpu_request_cores
    memory_request_bytes started_at claims= last_stop= proxy= created_at= is_terminating= failing_container= tracking= labels=
    rules= fates=, Pod.is_finished: null, Autoscaler: namespace name target_kind= target_name= min_replicas= max_replicas=
    * owner= tracking=, DisruptionBudget: namespace name match_labels expressions= has_selector= min_available= max_unavailable=
    disruptions_allowed= * owner= tracking=, DisruptionBudget.selector: null, Quota: namespace name hard * owner= tracking=,
  LimitRange: namespace name default_requests default_limits}
integrations: {}
integrations.addresses: {zone_of: address scheme=, split_list: '', classify_clients: ranges, find_service: host namespace,
  covers: pattern host, overlap: first second, is_placeholder: text}
integrations.argo_rollouts: {}
integrations.argocd: {SourceWire: repo_url= path= chart= target_revision=, AutomatedWire: self_heal= enabled=, DeployedWire: revision=
    revisions= deployed_at=, ObjectWire: kind= name=, cluster: name server, sources: several one, revision: one several, generator: owners,
  history: found, made: found, is_rolling: strategy steps, name_generators: generators, list_deliveries: facts}
integrations.aws_load_balancer: {is_own_class: class_name, read_clients: ranges security_groups prefix_lists, list_guards: facts
    attachment, list_namespaces_with_actions: facts, is_running: facts, list_bound_services: facts}
integrations.base: {Integration: '* name understood kinds= added_pod_labels= pod_owner_fields= list_pod_owners= list_deliveries=
    backup_fields= destination_fields= list_backups= list_backup_runs= list_backup_schedules= list_restores= declare_backups=
    list_redundancy= list_storage_systems= exposure_fields= forwarders= list_entrances= list_attachments= list_relays= list_guards=',
  Integration.list_pod_owners: '', Integration.list_deliveries: '', Integration.list_backups: '', Integration.list_backup_runs: '',
  Integration.list_backup_schedules: '', Integration.list_restores: '', Integration.declare_backups: '', Integration.list_redundancy: '',
  Integration.list_storage_systems: '', Integration.list_entrances: '', Integration.list_attachments: '', Integration.list_relays: '',
  Integration.list_guards: ''}
integrations.cert_manager: {}
integrations.cilium: {CiliumPortWire: port= end_port= protocol=, CiliumPortWire.is_any: null, CiliumPortsWire: ports=, CiliumRuleWire: to_ports=
    icmps=, CiliumIngressWire: to_ports= icmps= entities= endpoints=, CiliumEgressWire: to_ports= icmps= entities= endpoints=,
  DenyWire: ingress= egress=, CiliumSpecWire: endpoint_selector= ingress= egress= ingress_deny= egress_deny= enable_default_deny=,
  cilium_rules: one more namespace=}
integrations.cloudflare_tunnel: {find_targets: configuration, parse_rules: configuration namespace}
integrations.cloudnative_pg: {list_pod_owners: facts}
integrations.cloudnative_pg_backups: {ParametersWire: barman_object_name= server_name=, PluginWire: enabled= is_wal_archiver=
    parameters=, BarmanWire: destination_path= endpoint_url=, WindowWire: last_successful_backup_time= last_failed_backup_time=
    misspelt_success=, archives: barman snapshots plugins, record_owners: facts, list_backups: facts, list_backup_runs: facts,
  declare_backups: manifest}
integrations.common: {OwnerReference: kind= name= controller=, controller: owners, maker: owners, tracking: labels argocd_id
    release release_namespace, team_by: key=, RequirementWire: key= operator= values=, SelectorWire: match_labels= match_expressions=,
  selector: found, plural: kind, Kind: field names, Kind.fact: null, Kind.shape: null, Kind.naming_teams: self key, Kind.groups: null,
  Kind.label: null, Kind.path: self version, label: key, default: path otherwise kind=, length: path kind, as_text: path,
  reference: path default_kind, opposite: path, is_true: path, quantity: path kind, selector_part: path part, parse_moment: text,
  moment: path, ConditionWire: type= status= reason= last_transition_time=, find_condition: conditions name, condition: kind
    unknown=, parse_amount: amounts key, parse_bytes: amounts key=, parse_resources: amounts}
integrations.decode: {Wire: '', Conversion: make paths types=, convert: make * types=, constant: value, pairs: labels, Shape: fact
    sources, Shape.parse: self wire, Shape.parse_all: self wires, reader: path kind}
integrations.destinations: {locate_address: address, locate_snapshot: driver, agree_on: candidates}
integrations.entrances: {Entrance: kind name hops= addresses= services= could_have= class_name= scheme= dns_targets= zone=,
  Entrance.could_have: _service, Attachment: route rule entrance tls listeners= other_ports=, Detachment: route reason, Guard: sign_in=
    clients= unread=, Forwarder: name image charts= has_rules_in_git=, hop: kind fact, list_rules: route, find_other_ports: ports
    own, find_listening: facts addresses ports=, is_controller_of: class_name service_name, find_controllers: facts class_name}
integrations.envoy_gateway: {list_guards: facts attachment}
integrations.evidence: {Reference: kind namespace name, Reference.to: kind fact, BackupCopy: by last tool= claim= evidence=
    destination=, BackupRun: tool ended_at is_complete is_partial errors covers claim=, BackupRun.failed: tool time claim,
  Restores: tool has_backups last missing by_namespace=, BackupDoubt: reason namespace= claim=, is_included: namespace included
    excluded, Redundancy: tool volume is_replicated is_whole, StorageSystem: name health capacity_bytes used_bytes, Manifest: group
    kind namespace name spec, Manifest.is_a: self group kind, Manifest.get: self path, Manifest.texts: self path}
integrations.external_dns: {resolve: facts names}
integrations.external_secrets: {}
integrations.flux: {ReleaseWire: chart_version= app_version= last_deployed= chart_name= status=, folder: source path attempted,
  release: chart version source reference, synced: conditions applied= attempted=, health: conditions suspended, namespace: asked
    own, releases: found, reconciled: times, latest_release: field, inventory: ids, list_deliveries: facts}
integrations.gateway_api: {gateways: namespace parents}
integrations.ingress_nginx: {read_clients: ranges older_name satisfy url auth_type, list_guards: _facts attachment}
integrations.istio: {PortModeWire: mode=}
integrations.istio_routing: {list_entrances: facts, list_attachments: facts}
integrations.k8up: {list_backups: facts, declare_backups: manifest}
integrations.kopiur: {ReferenceWire: kind= namespace= name=, SourceWire: pvc= pvc_selector=, S3Wire: endpoint=, list_backups: facts,
  list_backup_schedules: facts, declare_backups: manifest}
integrations.kubernetes: {}
integrations.kubernetes.cluster: {AddressWire: type= address=, roles: labels, pool: labels, conditions: found, provider: provider_id,
  marks: labels kubeadm_socket flannel k3s, devices: capacity, addresses: found, identity: name uid}
integrations.kubernetes.ingress: {list_entrances: facts, list_attachments: facts, list_relays: facts}
integrations.kubernetes.network: {inside: several one, outside: addresses names several= name= asked=, scheme: asked internal
    azure google nlb}
integrations.kubernetes.pod_security: {ProfileWire: type=, SeLinuxWire: type= user= role=, WindowsWire: host_process=, CapabilitiesWire: add=,
  SysctlWire: name=, ContextWire: run_as_non_root= run_as_user= app_armor_profile= seccomp_profile= se_linux_options= windows_options=,
  UserWire: run_as_non_root= run_as_user= app_armor_profile= seccomp_profile= se_linux_options= windows_options= sysctls=,
  SecurityWire: run_as_non_root= run_as_user= app_armor_profile= seccomp_profile= se_linux_options= windows_options= read_only_root_filesystem=
    privileged= capabilities= proc_mount=, HostWire: host=, HandlerWire: http_get= tcp_socket=, LifecycleWire: post_start=
    pre_stop=, HostPortWire: host_port=, ConfinementWire: security_context= ports= liveness_probe= readiness_probe= startup_probe=
    lifecycle=, ConfinementWire.host_ports: null, find_host_access: containers init_containers pod, find_root_access: containers
    init_containers pod, read_pod_security: spec container}
integrations.kubernetes.progress: {ReplicaStatusWire: replicas= updated_replicas= ready_replicas= available_replicas= conditions=,
  ReplicaStatusWire.is_warming_up: null}
integrations.kubernetes.requests: {HostPortWire: host_port= protocol= host_ip=, InitContainerWire: name= restart_policy= resources=
    ports=, pod_request: resource number, list_other_requests: containers init_containers}
integrations.kubernetes.scheduling: {TermWire: match_expressions= match_fields=, TaintWire: key= value= effect=}
integrations.kubernetes.security: {PeerWire: namespace_selector= pod_selector=, IngressWire: peers= ports=, EgressWire: peers=
    ports=, allows_all: rules, allows_cluster: rules}
integrations.kubernetes.storage: {stored_bytes: path}
integrations.kubernetes.workloads: {WaitingWire: reason=, TerminatedWire: reason= exit_code= finished_at=, StateWire: waiting=
    terminated=, ContainerStatusWire: name= image_id= restart_count= state= last_state=, reason: statuses own init_statuses=
    conditions=, last_stop: statuses init_statuses=, images: names images statuses, proxy: containers first redirection, ResourcesWire: requests=
    limits=, ContainerWire: security_context= ports= liveness_probe= readiness_probe= startup_probe= lifecycle= name= image=
    args= command= env= env_from= resources= restart_policy=, ContainerWire.host_ports: null, containers: found pod, enforces_policies: found,
  ManagerWire: manager= subresource= time=, last_change: managers, workload_kind: field names * template=, LimitWire: type=
    default= default_request=, default_limits: limits, default_requests: limits}
integrations.listeners: {index_gateways: facts, list_entrances: facts, list_attachments: facts, attach_to_listeners: route
    hosts entrance allowing offered}
integrations.longhorn: {enabled: prefix, DiskWire: storage_maximum= storage_available= storage_scheduled=, total: field, list_backups: facts,
  declare_backups: manifest, list_redundancy: facts}
integrations.manifest: {parse_manifest: kind manifest fill=}
integrations.mentions: {find_mentions: settings namespace key=, list_url_hosts: text, list_services_meant: mention}
integrations.metrics_server: {}
integrations.openshift: {list_entrances: facts, list_attachments: facts}
integrations.other_backups: {recognise: name images * is_scheduled, list_backups: facts}
integrations.other_forwarders: {}
integrations.prometheus_operator: {}
integrations.rook_ceph: {ReplicatedWire: size=, ErasureCodedWire: coding_chunks=, PoolWire: replicated= erasure_coded=, list_redundancy: facts,
  list_storage_systems: facts}
integrations.routes: {NamedWire: name= namespace=, backends: namespace found, services: namespace names other, either: first
    second=, is_there: found, read_status: conditions condition_type, name_external_auth: service}
integrations.running: {PodOwner: namespace name kind desired ready progress is_failing= * owner= tracking=, Delivery: application
    state watches_health not_compared}
integrations.sealed_secrets: {}
integrations.tailscale: {find_zone: ingress, is_sidecar_of: workload}
integrations.traefik: {traefik_hosts: rules, split_middlewares: annotation, list_attachments: facts, attach_ingress: facts
    ingress controller, may_add_tls: controller, list_guards: facts attachment, list_relays: facts}
integrations.velero: {includes: backup namespace, list_complete: facts, list_backups: facts, list_backup_runs: facts, list_backup_schedules: facts,
  list_restores: facts, declare_backups: manifest}
integrations.volsync: {list_backups: facts, list_backup_runs: facts, list_backup_schedules: facts, declare_backups: manifest}
measures: {title_of: group, load_catalogue: path standard=, measure_all: facts catalogue= past=, measure_on_demand: facts
    catalogue past}
measures.availability: {}
measures.availability.objective: {Objective: id title promql down target= places=, Objective.uptime: null, Objective.summarised: null,
  Objective.queries: null, Objective.measures: null, Objective.is_met: self availability, Objective.share: self days, Objective.minutes: self
    days, Objective.since: null, Objective.each_day: null, Objective.each_day_minutes: null, Objective.by_minute: null, Objective.failed: null,
  measure_hosts: facts objective hosts days}
measures.availability.periods: {Window: objective days end share measured_min first, Window.unobserved_min: null, Window.bounds: null,
  Window.held_min: null, Window.is_short: null, Window.gap_min: null, Window.down_min: null, Window.budget_min: null, Window.left_min: null,
  Day: date minutes measured_min share, Day.down_min: null, Day.gap_min: null, Day.is_gappy: null, Outage: start end down_min
    places= is_off=, Outage.is_measured: null, merge_outages: outages}
measures.availability.summaries: {SummaryQueries: '', SummaryQueries.summarised: null, SummaryQueries.share: self days, SummaryQueries.minutes: self
    days, SummaryQueries.since: null, SummaryQueries.each_day: null, SummaryQueries.each_day_minutes: null, SummaryQueries.by_minute: null,
  SummaryQueries.failed: null, read_window: facts objective days, list_days: facts objective, Run: start end share, list_outages: facts
    objective}
measures.availability.timeline: {read_window: facts objective days, read_host_window: facts objective hosts days, list_days: facts
    objective, list_outages: facts objective}
measures.availability.wording: {describe_observed: window, qualify: window, describe_coverage: window}
measures.backups: {}
measures.base: {Currency: null, Bounds: low high, Windowed: value covered note bounds= qualifier=, Measure: id title definition
    compute unit= adds_up= query= window=, Measurement: measure value origins note= covered= doubt= bounds= qualifier= is_incomplete=,
  Measurement.decide: self test thresholds=, Measurement.observed_at: null, Measurement.gap: null, Measurement.text: null,
  take: measure facts, total: values, share: part whole, format_value: value unit, format_bounds: bounds unit, describe_minutes: minutes}
measures.catalogue: {PlannedChart: query title unit definition=, Catalogue: scorer= objectives= own_measures= own_queries=
    charts=, Catalogue.by_id: null, Catalogue.queries: null, Catalogue.measures: null, Catalogue.check_badges: self names,
  Catalogue.with_targets: self targets}
measures.cluster: {distinct: values, etcd_pods: facts}
measures.delivery: {build_measures: objectives}
measures.dependencies: {}
measures.expression: {parse_expression: text, build_compute: value whole unit}
measures.failure: {}
measures.fleet: {measure_fleet: clusters}
measures.gitops: {}
measures.on_demand: {OnDemand: measures facts}
measures.owner: {OwnerChart: over= step= by= title= query=, OwnerMeasure: id title definition query unit= window= chart=,
  OwnerComputed: id title definition value of= unit=, OwnerObjective: id title= query= down= objective=, OwnerPower: query
    price=, MeasuresFile: measures= computed= availability= power= queries=, add_owner_measures: base path, find_promql_error: promql}
measures.power: {build_measures: promql price currency}
measures.promql: {answer: facts query, known_answer: facts query, find_result: facts query, latest: facts query, measure_query: name
    title definition query unit * window=, read_volume_usage: facts}
measures.queries: {}
measures.standard: {}
measures.standard.rules: {Finding: outcome detail= cause=, Context: facts protection tenants, Context.listeners: null, Subject: application
    context thresholds, Subject.workloads: null, Subject.long_running: null, Rule: id title why checked fix check thresholds=,
  judge: failing looked_at nothing, check_own_namespace: subject, check_service_account: subject, check_network_policy: subject,
  check_disruption_budget: subject, check_quota: subject, check_probes: subject, check_route: subject, check_metrics: subject,
  check_host: subject, check_non_root: subject}
measures.standard.score: {Score: application findings, Score.count: self, Score.counted: null, Scorecard: rules scores standard,
  Scorecard.by_application: null, Scorecard.outcomes: self rule, list_rules: standard, score_all: facts standard, Scorer: standard,
  Scorer.measures: null, build_measures: scorer, SCORER: facts}
measures.standard.settings: {Thresholds: resources= min_replicas= directions= probes= tls=, Exemption: applications rules
    reason, Exemption.covers: self application rule, StandardFile: rules= exemptions=, Standard: off= thresholds= exemptions=,
  Standard.of: self rule, Standard.exemption: self application rule, load_standard: path known}
measures.upgrades: {list_upgrades: past, build_measures: past}
model: {}
model.applications: {Application: name namespace deployed_by gitops declared workloads pods services routes claims health
    images charts version software zone team ways= exposure= finished_pods= health_verdict= version_verdict= git_verdict=,
  Application.key: null, Application.sync: null, Application.product: null, Application.is_local: null, Application.has_address: null,
  Application.exposed: null, applications: facts}
model.backups: {Backups: facts, Backups.copies_of: self claim, Backups.judge: self claim, Backups.judge_off_cluster: self
    claim, Backups.failure_of: self claim, Backups.last_failure: self namespace=, find_backups: facts}
model.cni: {NetworkPlugin: facts, NetworkPlugin.name: null, NetworkPlugin.enforces_policies: null}
model.declared: {Declared: application history, Declared.is_part: null, Declared.place: null, list_declared: facts, index_declared: facts,
  list_declared_applications: facts, list_unread: facts, check_unread: facts count}
model.declared_backups: {list_declared_backups: facts application}
model.dependencies: {Dependencies: edges=, Dependencies.targets: null, Dependencies.uses: self application, Dependencies.used_by: self
    target, find_dependencies: facts}
model.dependencies.edges: {Resource: namespace name, Dependency: user used kind reason sources, software_id: target}
model.dependencies.evidence: {Evidence: facts applications, Evidence.list_uses: self user}
model.dependencies.graph: {list_components: needs}
model.dependencies.rebuild: {Stage: applications is_foundation=, list_stages: facts, list_circles: facts}
model.dependencies.roles: {}
model.dependencies.start: {find_wave: application, index_awaited: facts}
model.draft: {RunningImage: image asked subject is_pending=, Draft: name namespace deployed_by= gitops= declared= workloads=
    pods= services= routes= claims= ways= scheduled_jobs= pod_owners= loose_pods= images=, Draft.is_step: null, Draft.is_leftover: null}
model.drift: {Mismatch: kind name declared observed, Comparison: is_same by_controller mismatches= unread=, compare_with_git: draft
    facts main_image}
model.exposure: {list_ways: draft facts, judge_ways: ways draft facts}
model.failure: {}
model.failure.affinity: {Party: term domains lowest_priority, Ties: belongs= avoids= joins=, Ties.is_exact: null, Affinities: nodes
    pods, Affinities.of: self pod}
model.failure.ceph: {Ceph: facts, Ceph.list_pods: self, Ceph.list_needed: self nodes, Ceph.may_stop: self nodes fates}
model.failure.contest: {Replacement: pod alike demand ties suitable permitted candidates, Contest: nodes room replacements
    pending, Contest.is_sure: self replacement candidates, Contest.keeping_room: self replacement candidates}
model.failure.control_plane: {ControlPlane: facts, ControlPlane.find_obstacle: self lost}
model.failure.fates: {rank: fate, is_of_operator: pod, is_of_database: facts pod, group_zones: nodes, find_fates: facts, record_fates: facts}
model.failure.losses: {judge_fate: fate, Loss: name nodes stops_control_plane doubt= fates= storage_users=, Loss.judge: self
    application, Loss.count_outcomes: self running, Loss.trace_affected: self users, Forecast: running nodes zones, forecast_failures: facts}
model.failure.nodes: {unite: sets, list_positions: nodes, count_demand: pod, NodeIndex: nodes, NodeIndex.named: self names,
  NodeIndex.suiting: self rules, NodeIndex.matching: self terms, NodeIndex.beside: self node topology_key, Supply: free, Supply.at_least: self
    amount, Supply.most: self nodes, Room: nodes pods, Room.fitting: self demand among}
model.failure.volumes: {Mount: node_terms obstacle, index_mounts: facts, find_claims: facts, locate_share_managers: facts,
  locate_replicas: facts}
model.gathering: {gather: facts declared}
model.health: {Health: parts unread=, Health.state: null, Health.status: null, name_status: verdict, judge_health: draft facts}
model.images: {list_running_images: draft facts, list_side_images: draft}
model.mesh: {Encryption: mesh mode= pods= meshed=, Encryption.is_required: null, runs: workload repository, Meshes: facts,
  Meshes.encryption: self workload, Meshes.namespaces: null}
model.namespaces: {name_of: workload, is_shared: facts namespace workloads served}
model.ownership: {Ownership: owned unmanaged, Orphan: kind namespace name, Register: delivered, Register.owner_of: self kind
    item, index_deliveries: facts, resolve: facts delivered, find_managed_workloads: facts, list_orphans: facts, stateful_sets_of: claim
    known, key_of: workload, identify: application}
model.partial_look: {qualify: verdict draft facts, qualify_version: verdict draft facts}
model.platform: {Reported: name version, Platform: distribution provider is_managed network enforces_policies runtimes systems,
  platform: facts}
model.policies: {Policy: namespace name selector closes opens opens_cluster blocks=, Policy.selects: self labels, Policy.allows: self
    direction, Isolation: closed_by= opened_by= beyond= enforced=, Isolation.is_closed: null, labels_of: workload, list_policies: facts,
  judge_isolation: facts policies workload direction}
model.protection: {Protection: facts, Protection.isolation: self workload direction, Protection.encryption: self workload,
  Protection.namespaces: null, Protection.mounts_token: self workload, Protection.budgets: self workload, Protection.defaults: self
    namespace kind, Protection.has_quota: self namespace, Protection.is_scraped: self workload}
model.reach: {}
model.reach.declared: {as_cluster: facts, locate_applications: facts survey}
model.reach.ports: {widest: ways, doubt: way reason, restrict: way clients, judge_addresses: addresses scheme=, listens_on_nodes: workload,
  Ports: facts, Ports.hides_clients: self entrance, Ports.of_service: self service, Ports.of_entrance: self entrance dns_targets=}
model.reach.statements: {Statements: stated, Statements.unmatched: null, Statements.settles_tunnels: null, Statements.apply: self
    way names host=, list_names: kind name, name_entry: way, format_option: internet= network=}
model.reach.survey: {place_of: service, Survey: facts, Survey.locate_route: self route, Survey.locate_service: self service,
  Survey.locate_gateway: self gateway, Survey.locate_node: self node}
model.reach.tunnels: {Tunnel: hop rules, Tunnel.forward: self host, Tunnels: readable hidden, list_tunnels: facts, has_forwarder: workload}
model.selection: {selects: service workload, index_selected: services workloads, index_pods: facts, index_selected_owners: facts}
model.software: {describe: software, SoftwareCatalogue: rows, SoftwareCatalogue.of_image: self image, SoftwareCatalogue.find: self
    name charts images prefix=, our_software: '', software_catalogue: facts}
model.stack: {Recognised: name layer version software=, recognise_stack: facts, list_unread: facts}
model.stated_backups: {state_backups: facts stated, list_unmatched: facts stated}
model.storage: {Stored: claim longhorn backups used backed_up= off_cluster= is_node_bound=, Stored.lacks_backup: null, Stored.last_backup: null,
  Stored.stays_in_cluster: null, Stored.last_off_cluster_backup: null, Stored.written: null, Stored.fullness: null, Storage: facts
    used_bytes=, Storage.of: self claim}
model.verdict: {Shown: value evidence, Stated: value setting, NotKnown: reason setting=, find_unread: facts fields}
model.version: {Version: number image= coming= is_pending= unread=, list_images: draft, list_telling_images: draft, list_charts: draft,
  judge_version: draft software catalogue, find_version: draft software catalogue}
model.workload_health: {PartHealth: state subject pod= ready= desired=, PartHealth.rank: null, judge_replicas: owner facts,
  judge_job: job facts, judge_cron_job: cron_job jobs loose_pods facts, judge_pod: pod facts, list_nodes_down: facts, find_latest: pods,
  sort_latest_first: jobs}
model.zones: {most_open: zones, has_only_git: facts, state_exposure: facts stated, survey_of: facts, locate: facts, find_tunnels: facts,
  locate_declared: route targets}
pipeline: {}
pipeline.callbacks: {ignore: _text}
pipeline.content: {Content: policy=, Content.begin: self file options language exceptions * site_url= look=, Content.is_guest: null,
  Content.config_file: null, Content.read: self, Content.expire: self, Content.refer: self name, Content.finish: self written
    find_file name address, Content.listen: self on_problem, Content.report: self problems, Content.list_warnings: self, Content.check_data: self,
  Content.check_pages: self, Content.check_site: self site expected, Content.scan: self site expected, Content.find_leaks: self
    site expected, Content.list_data: self, Content.mark: self output, Content.build_summaries: self nav find_file description,
  Content.variables: null, Content.list_macros: self page path=, walk_nav: nav section=, translate_titles: nav titles}
pipeline.edition: {Edition: clusters known_values= names= recall=, Edition.decisions: null, Edition.facts: null, Edition.list_searched: self
    written prose=, Edition.sign: self cluster content, Edition.adapt: self catalogue, make_public: settings facts warn, refuse_unapproved: public
    names, make_redactor: settings shown warn, find_lasting_key: settings warn, list_published: shown, write_aliases: settings
    redactor warn, list_site_problems: edition, choose_cluster: clusters name}
pipeline.fallback: {read_untracked: path, refuse_tracked: path, read_fallback: path live, fall_back: live snapshot warn, stand_in: recorded
    missing}
pipeline.generate: {measure_each: clusters catalogue=, render: clusters site ledger= taken=, list_paths: clusters site ledger
    taken}
pipeline.history: {read_history: path show=, is_other_history: past facts, write_history: path facts catalogue= show=, write_uptime: path
    facts, read_example_history: ''}
pipeline.last_data: {find_last_data: target, complete_from_last_data: live file warn * accepts_loss}
pipeline.live: {read_sources: sources catalogue now progress warn * recall=}
pipeline.losses: {is_unreadable: value, find_restriction: reading, list_readable_kinds: facts, list_readable: facts, list_losses: readable_before
    facts, lists_nothing: facts, is_locked_out: facts, refuse_worse_site: clusters policy, read_replaced: file, refuse_worse_snapshot: file
    replaced facts, is_other_cluster: recorded live}
pipeline.macro_mistakes: {describe_macro_mistake: config_file page problem}
pipeline.memory: {recall_uptime: settings warn cluster}
pipeline.options: {PrivacyOptions: '', PrivacyOptions.edition: null, PrivacyOptions.public: null, PrivacyOptions.presumed: null,
  PrivacyOptions.address: null, PrivacyOptions.private_values: null, PrivacyOptions.aliases: null, Statements: '', Statements.exposure: null,
  Statements.backups: null, Statements.dependencies: null, PublishingOptions: '', PublishingOptions.edition: null, PublishingOptions.public: null,
  PublishingOptions.presumed: null, PublishingOptions.address: null, PublishingOptions.private_values: null, PublishingOptions.aliases: null,
  PublishingOptions.exposure: null, PublishingOptions.backups: null, PublishingOptions.dependencies: null, CollectingOptions: '',
  CollectingOptions.sources: null, CollectingOptions.history: null, CollectingOptions.edition: null, CollectingOptions.public: null,
  CollectingOptions.presumed: null, CollectingOptions.address: null, CollectingOptions.private_values: null, CollectingOptions.aliases: null}
pipeline.outcome: {sum_up: content}
pipeline.own_texts: {find_published_folders: config_file, read_own_texts: config_file settings site, read_prose: config_file,
  open_own_files: config_file known decisions}
pipeline.policy: {Policy: is_strict= stays_online= is_serving= accepts_loss= readable_before= last_data= is_trial=, Policy.leaves_traces: null}
pipeline.publish: {}
pipeline.publish.committed_history: {copy_committed_history: settings config}
pipeline.publish.files: {finish_site: site, content_time: content}
pipeline.publish.folders: {replace_site: site, add_generation: into}
pipeline.publish.loop: {Status: oldest= max_age_s=, Metrics: '', Metrics.record: self site duration_s * good, build_again: command
    folder into every_s port * address=}
pipeline.publish.record: {BuildRecord: readable= claims_failed= sources_failed= problems=, read_record: folder, write_record: record
    folder}
pipeline.publish.styles: {allow_styles: site * everywhere}
pipeline.read: {read_site: settings now progress= * catalogue= warn= records= policy=, is_worth_recording: facts, collect: settings
    now progress= * catalogue= warn=, read_example: ''}
pipeline.readme: {Readme: path text regions, Readme.write: self tables, read_readme: path, find_stale: readme content}
pipeline.rules: {Severity: value names= * module= qualname= type= start= boundary=, Problem: severity text summary=, Problem.stops: self
    policy, list_blockers: problems policy, enforce: problems policy, judge_sources: edition, judge_names: edition, judge_age: clusters
    site old_facts, judge_claims: verdicts, judge_pages: mistakes, judge_scan: report}
pipeline.signing: {announce_signature: site, sign_facts: files folder edition signer}
pipeline.stated_dependencies: {state_dependencies: facts stated * may_be_old=}
pipeline.statements: {add_statements: facts stated * may_be_old=}
pipeline.states: {take_state: facts catalogue= last=}
pipeline.stories: {SiteFile: '', SiteFile.src_uri: null, SiteFile.url: null, SiteFile.content_string: null, SiteFile.abs_src_path: null,
  find_post_day: front, OwnPages: pages find_file refer, OwnPages.list_paths: self, OwnPages.list_measures: self, OwnPages.find_link: self
    path, OwnPages.find_front: self path, OwnPages.list_posts: self, OwnPages.list_projects: self folder, OwnPages.list_incidents: self
    folder, OwnPages.list_broken: self}
pipeline.trial: {Trial: '', Trial.report: self problems, Trial.check_site: self site expected, Trial.begin: self file options
    language exceptions * site_url= look=, Trial.is_guest: null, Trial.config_file: null, Trial.read: self, Trial.expire: self,
  Trial.refer: self name, Trial.finish: self written find_file name address, Trial.listen: self on_problem, Trial.list_warnings: self,
  Trial.check_data: self, Trial.check_pages: self, Trial.scan: self site expected, Trial.find_leaks: self site expected, Trial.list_data: self,
  Trial.mark: self output, Trial.build_summaries: self nav find_file description, Trial.variables: null, Trial.list_macros: self
    page path=}
pipeline.written: {list_pages: config, read_pages: config, split_front: text, read_title: text path, read_claims: config ledger,
  read_ledger: base ledger pages, read_written: path}
privacy: {}
privacy.aliases: {is_hidden: '', Aliases: key kinds, Aliases.alias: self value kind, Aliases.code: self value length= kind=,
  Aliases.table: self, AliasSettings: key_file= table=, data_folder: '', has_key: settings, read_key: settings warn, key_path: settings,
  table_path: settings, write_table: table path, refuse_published: settings folders, read_table: settings}
privacy.columns: {Column: mark place texts, list_columns: facts first=}
privacy.connections: {withhold_connections: public * shows_gaps}
privacy.decisions: {Choice: publish= alias= hide= others=, Decisions: software= domains= names= nodes= objects= commits= gaps=
    key= text= readmes=, read_decisions: folder, write_decisions: decisions folder}
privacy.decoding: {Unreadable: null, Block: data line inside=, list_files: site, list_pages: site, read_blocks: path, Layer: form
    data block= places=, Layer.line: self offset, read_layers: block * whole=, is_unencoded: text, unescape: text, decode_base64: text}
privacy.findings: {Place: file line, Finding: file line kind what form= lines= sources= files= can_be_accepted=, Finding.place: null,
  Finding.elsewhere: null, Hit: finding value, Leak: finding value kinds, Leak.is_credential: null, Leak.entry: null, is_acceptable: kind,
  write_entry: kind value}
privacy.gate: {Exempt: file kind value reason, Exempt.covers: self file kind value, parse_exempt: given where, Report: files
    known_values findings total exempted=, Report.unused: null, Private: kind what value line form secret=, Private.identity: null,
  Search: known publisher, Search.find_known: self lower form=, Search.find: self text, Scanner: site known exempt decisions
    generated=, Scanner.scan_file: self file, Scanner.search_file: self file, scan_site: site known= exempt= expected= decisions=
    processes=, search_site: site known exempt expected decisions processes=, summarise: report}
privacy.hosts: {Publisher: decisions=, Publisher.shows: self text, Publisher.is_public: self host, plain: host, image_host: image,
  url_host: url, is_address_of_host: match}
privacy.key_check: {check_key: names shown table warn, describe_other_key: names}
privacy.known: {KnownValue: kind value origin, Known: values nodes, find_known: found decisions listed=, is_distinctive: value,
  collect: shown group, name_nodes: node name=, KnownIndex: known, KnownIndex.find: self lower, KnownIndex.could_match: self
    data lower, KnownIndex.find_base64: self data, spellings: known, base64_forms: value}
privacy.links: {refuse_links_out: docs site_folder}
privacy.matcher: {build_matcher: needles * are_few=, PrefixMatcher: needles}
privacy.names: {ordinary: '', publishers: '', group_of: mark place, in_repository: shown, name_image: image, name_repository: url,
  as_listed: alias, is_well_known: host, key_of: name, is_api_group: name, Names: decisions aliases found approved=, Names.list_withheld: self,
  Names.list_undecided: self, Names.refer: self name, Names.show_patterns: self patterns, Names.has_unknown_part: self name,
  Names.is_kept_private: self name, Names.is_hidden: self name, Names.alias_of: self name, Names.is_approved: self name, Names.is_public: self
    name, Names.conceal: self name, Names.own_parts: self image, Names.show_image: self path host=, Names.mask: self text,
  Names.list_private: self * everything=}
privacy.patterns: {text_of: match, is_private_address: text, Pattern: kind what alias triggers form accept= in_prose= before=
    after=, Patterns: publisher * facts=, Patterns.could_match: self data lower, Patterns.find: self data lower}
privacy.photos: {strip_positions: site, strip_position: photo}
privacy.redact: {Redactor: decisions key shown listed= approved=, Redactor.redact: self facts, Redactor.recall: self name,
  Texts: decisions aliases known names, Texts.text: self text, Texts.prose: self text, Texts.name: self text, Texts.host: self
    text, Texts.node: self text, Texts.label: self text, Texts.image: self text, Texts.url: self text}
privacy.review: {Group: kind title answers new, Group.decide: self answer names, list_groups: names shown= published=, make_decisions: groups
    names}
privacy.scripts: {Script: line reason name code, known_scripts: site, check_scripts: document known, find_scripts: document
    known=, policy: document=, add_policies: site}
privacy.tracing: {OwnFiles: texts search docs=, OwnFiles.hits: null, OwnFiles.locate: self value, OwnFiles.find_markdown: self
    page, trace: hits own generated, report_leaks: report leaks accepted, is_accepted: leak accepted}
privacy.transform: {Transform: change hides first= shared=, Transform.compile: self hint place= mark=, fields_of_type: kind,
  unwrap: hint mark, empty_value: hint place, class_of: hint}
privacy.unapproved: {list_unapproved: names written=, drop_our_words: known prose=}
rendering: {}
rendering.components: {}
rendering.components.condition: {Condition: word says tone why pod git wanted, Condition.state: null, Condition.needs_attention: null,
  describe_condition: one now * has_git, list_lacking: one}
rendering.components.drift: {Difference: what declared observed, list_differences: application}
rendering.components.encode: {encode: text, fill: template, printable: value, finalize: value, sentence: message, counted: one
    many count, format_time: time, format_day: time now * clock=, format_span: span, format_aged: time, page_meta: title description
    * hide=, front_matter: meta}
rendering.components.hardware: {Device: name model= quantity= purpose=, DeviceRow: name model quantity purpose, list_devices: hardware
    cluster}
rendering.components.icons: {icon_for: name, find_slug: name, icon_rules: ''}
rendering.components.links: {Places: folder= only= index= above=, Places.has: self address, Places.find: self address, Places.adapt: self
    html page root=, is_listed_elsewhere: path prefix=, relative: source target, application_pages: applications, team_page: team}
rendering.components.notice: {Site: edition= now= max_age= catalogue= badges= address= language= cluster= exceptions= shown=
    past= incidents= subject= look= waves= network= places= publishes_gaps= hardware=, Site.shows_gaps: null, Site.gaps_label: null,
  Site.is_private: null, build_notices: facts site needs=, render_notices: sentences about, render_frame: facts site link
    needs=, render_times: times link, site_of: cluster site, state_of: cluster, frame_page: clusters site page, describe_old_facts: clusters
    site}
rendering.components.prose: {Printed: value, MeasureInProse: taken html}
rendering.components.sparkline: {draw_sparkline: title points unit step_s ground=, join_runs: path, Trends: past, Trends.find: self
    taken}
rendering.components.tone: {State: text tone=, State.words: null, node_state: node}
rendering.components.unread: {describe_unread: facts, render_unread: facts}
rendering.components.usage: {Use: title unit step_s points, Use.last: null, Use.drawing: null, index_usage: facts catalogue
    applications}
rendering.components.verdict: {state_of_verdict: outcome, is_unavailable: value, anchor: id_, evidence_of: id_ page, format_target: verdict,
  list_sources: taken, render_claim: verdict words page, render_measure: taken page}
rendering.components.version: {label_version: application}
rendering.look: {read_assets: '* look', has_our_look: site}
rendering.markdown_extension: {Prose: verdicts measured language frame lay_out adapt frames_all original= translated= errors=
    warnings= keeps_tables=, Prose.replace_links: self html page, Prose.render: self html page path * in_parts, find: known
    name kind hint, find_page: md, folder_of: path, KubefolioExtension: prose=, KubefolioExtension.extendMarkdown: self md,
  makeExtension: prose=}
rendering.pages: {list_stylesheets: ''}
rendering.pages.application: {}
rendering.pages.application.delivery: {RecentChange: at day what revision, list_release_facts: world application, list_declared_facts: world
    application, warn_of_sync: application, warn_of_drift: world application, list_commits: application, list_changes: world
    application, list_details: application, describe_source: source, short_revision: revision}
rendering.pages.application.floors: {Part: name note state= is_open= volumes=, Floor: name parts, Floor.width: null, Floor.is_open: null,
  list_floors: world application}
rendering.pages.application.grounds: {Grounds: topic answer note= objects= setting=, explain: topic verdict word note=}
rendering.pages.application.health: {Clue: label text is_command=, RestartChart: restarts every bars, chart_restarts: world
    application, list_clues: world application, list_running_facts: world application, warn_of_failed_jobs: application, warn_of_memory: world
    application, warn_of_single_node: world application}
rendering.pages.application.reach: {explain_exposure: world application}
rendering.pages.application.readme: {ReadmeView: file html is_cut, render_readme: facts application}
rendering.pages.application.slice: {Slice: zone door ways wall floors copy, Slice.is_narrow: null, draw_slice: world one}
rendering.pages.application.source: {Forge: address, Forge.link: self path, find_forge: facts, list_source_facts: facts application}
rendering.pages.application.storage: {Volume: size written empty is_here, Backup: last note= is_off_cluster=, BackupFailure: at
    errors, describe_volume: world claim, describe_last_backup: world application, describe_backup: world application, explain_backups: world
    application, count_nfs_mounts: application, describe_nfs_mounts: count, describe_node_loss: world application node, last_failure: world
    one, warn_of_full_volume: world application, warn_of_backups: world application, warn_of_databases: world application}
rendering.pages.application.uptime: {describe_uptime: world application}
rendering.pages.application.uses: {Neighbours: cards others, Uses: used_by uses starts_after sources link, describe_uses: world
    application page}
rendering.pages.application.verdicts: {explain_running: world application}
rendering.pages.application.view: {CheckResults: passed counted link next_steps kept, ApplicationView: name product what team
    condition as_of is_declared elsewhere crash clues slice gaps_label short notes changes checks objects parts grounds= uptime=
    readme= uses=, build_pages: world}
rendering.pages.applications: {}
rendering.pages.applications.rows: {Row: name product link what is_reason state version git chart zone namespace team team_link
    cpu line keys, Filter: key title options, build_row: world application page * draws, list_filters: site rows}
rendering.pages.applications.view: {Group: title rows, Team: name link applications, ListView: title back as_of total healthy
    attention hidden has_cluster columns has_week groups filters teams unknown= unread_notice=, list_addresses: world, build_pages: world}
rendering.pages.architecture: {}
rendering.pages.architecture.nodes: {NodeRow: name state machine remark cpu= memory= pods=, Pool: title summary nodes rest,
  describe_control_plane: world, list_pools: world}
rendering.pages.architecture.storage: {ClassRow: name provisioner volumes requested policies, Disk: node size used promised,
  BackupRow: by what last, UnprotectedVolume: name size owner, StorageSection: summary classes disks backups unread_backups
    unprotected more_unprotected gaps_label systems=, build_storage_section: world}
rendering.pages.architecture.view: {Layer: name software, ArchitectureView: map layers unread control_plane nodes pools storage
    hardware=, build_pages: world}
rendering.pages.badges: {}
rendering.pages.badges.files: {Badge: label value observed_at colour style icon, Badge.is_large: null, Badge.spell: self text,
  Badge.measure: self text, build_files: world, list_files: world, choose_badges: site measured, list_for_readme: world}
rendering.pages.base: {World: facts site= ledger= taken= root=, World.measured: null, World.observed_at: null, World.trends: null,
  World.verdicts: null, World.stack: null, World.applications: null, World.all_applications: null, World.hidden: null, World.has_cluster: null,
  World.unread_notice: null, World.conditions: null, World.by_name: null, World.by_wave: null, World.wave_sentences: null,
  World.dependencies: null, World.pods: null, World.outages_of: self objective, World.days_of: self objective, World.usage: null,
  World.protection: null, World.scorecard: null, World.render_frame_of: self page, World.score: self application, World.storage: null,
  World.application_pages: null, world_of: cluster site claims measured, Page: address template title description view needs
    hide= prose=, File: path content, Document: path content meta sections, PageSpec: address build_pages= build_files= stylesheets=
    menu_position= list_addresses= list_files=, PageSpec.find_addresses: self world, PageSpec.find_files: self world, list_as_json: world
    name rows}
rendering.pages.checks: {}
rendering.pages.checks.backups: {find_backups: world, find_restores: world}
rendering.pages.checks.credentials: {find_certificates: world, find_encrypted_secrets: world, find_sealed_secrets: world,
  find_external_secrets: world}
rendering.pages.checks.gaps: {NamedApplication: name link exemption, CheckGap: title applications more, Gaps: label failing
    exempt unused_exemptions open_policies namespaces more_namespaces, describe_gaps: world}
rendering.pages.checks.namespaces: {Verdict: text tone= reason=, Verdict.words: null, NamespaceRow: name ingress egress encryption
    pod_security, describe_namespace: world name workloads, describe_isolation: found direction, describe_encryption: found,
  describe_pod_security: world name}
rendering.pages.checks.network: {find_ways_in: world, find_blocked_attackers: world, find_isolation: world, find_encryption: world}
rendering.pages.checks.proof: {Proof: state how by= step=, Statement: id topic title evidence otherwise find, judge_share: part
    whole how by= step=, link_share: part whole, link_fact: text}
rendering.pages.checks.redundancy: {find_replicas: world, find_quorum: world}
rendering.pages.checks.statements: {try_statements: world}
rendering.pages.checks.view: {Check: rule passed counted trend=, Check.percent: null, ProtectionRow: statement by state how
    since, ChecksView: heading has_cluster as_of rows steps checks trend missing off gaps, build_pages: world}
rendering.pages.clusters: {}
rendering.pages.clusters.view: {Row: name state reason as_of attention= numbers=, AttentionRow: name link product condition
    cluster team team_link, OverviewView: titles rows attention more has_teams sums, Tile: taken whole, FirstPageView: row
    tiles pages, build_overview: fleet worlds measured, build_first_page: cluster world pages, list_tiles: measured}
rendering.pages.data: {}
rendering.pages.data.view: {ReadingRow: name result detail locator at, Source: title rows not_installed, FileRow: place kind
    text, DataView: sources unanswered problems more_problems exceptions, build_pages: world, build_files: world, build_status: site
    clusters}
rendering.pages.delivery: {}
rendering.pages.delivery.changes: {Line: when name note, Latest: title lines, UpgradeMarks: is_hit path, Upgrades: heading
    with_outage days recorded_path marks first_day last_day lines, describe_latest: world, shorten: revision, draw_upgrades: world}
rendering.pages.delivery.differences: {Drifted: name link by version cause, Drift: in_version otherwise more, Unmanaged: lines
    managed_share, NameList: title names more, describe_drift: world, describe_unmanaged: facts, list_other_differences: facts
    * has_git}
rendering.pages.delivery.view: {DeliveryView: summary as_of applications drift latest unmanaged upgrades metrics order others
    recovery, build_pages: world}
rendering.pages.delivery.waves: {Chip: name product link state, Wave: number title chips more, StartOrder: waves ground enforcement,
  describe_start_order: world}
rendering.pages.dependencies: {}
rendering.pages.dependencies.data: {DataRow: name backup restore loss is_lost=, list_data: world applications, list_unowned_data: world,
  list_volumes: world applications, describe_lost: volumes}
rendering.pages.dependencies.failure: {Mention: name link detail, Cause: title explanation mentions more, LossRow: name role
    cells down rest warning causes, LossList: detailed counted more unlisted, Failures: lead headline= nodes= zones=, Failures.legend: null,
  describe_failures: world}
rendering.pages.dependencies.rebuild: {RebuildStep: title applications data lost, Rebuild: belongings not_in_git steps more_steps
    circles more_circles data more_data, plan_rebuild: world}
rendering.pages.dependencies.shared: {SharedRow: name role users count cells, list_shared: world}
rendering.pages.dependencies.view: {DependenciesView: as_of is_declared unread gaps_label failures shared rebuild, build_pages: world}
rendering.pages.environments: {}
rendering.pages.environments.comparison: {Columns: environments titles production, Cell: span text tone, arrange_columns: names,
  Comparison: application columns, Comparison.progress: null, Comparison.list_cells: self, Comparison.explain: self now}
rendering.pages.environments.view: {Row: name link cells why, Group: title note rows more, Uniform: name link version, EnvironmentsView: heading
    committed_at as_of total columns groups same unnamed, list_addresses: world, build_pages: world}
rendering.pages.evidence: {}
rendering.pages.evidence.view: {Proof: id title value state target how source trend=, EvidenceView: proofs read_at further
    signed, build_pages: world overview=, build_files: world}
rendering.pages.exposure: {Access: zone door hosts, name_zone: site zone, locate_gateways: facts, list_access: application
    gateways=, list_hosts: ways, name_doors: ways, list_guards: world application}
rendering.pages.failure_words: {}
rendering.pages.layout: {build_world: cluster site ledger taken, render_cluster: cluster world, list_cluster_paths: cluster
    world, render_overview: fleet worlds site ledger measured, render_shared: site, render_page: page world menu=, lay_out: page
    world notices as_of menu=, write_tree: files folder}
rendering.pages.map: {}
rendering.pages.map.areas: {Group: name entries has_cards, Group.height: null, Area: zone name count doors groups first_column
    columns, list_areas: world entries doors * has_cards}
rendering.pages.map.doors: {Door: name hosts, find_doors: applications, label_doors: hosts_by_door}
rendering.pages.map.drawing: {MapView: count healthy on_internet of_unknown_zone as_of has_cards by_namespace is_declared
    version areas storage machines nodes_unread list_link unread_notice= with_address=, draw_map: world page}
rendering.pages.map.entries: {Entry: id name zone group members link icon note door nodes links path states rest= uses=, Entry.square_count: null,
  Entry.state: null, Entry.unhealthy: null, Entry.squares: self start stop, EntryBuilder: world page doors, EntryBuilder.build: self
    * by_namespace}
rendering.pages.map.machines: {Machine: name details applications, number_machines: nodes, find_machines: application machine_of,
  list_machines: world applications}
rendering.pages.map.steps: {Step: label value note=, list_steps: world members ways hosts}
rendering.pages.map.storage: {Block: entry name size share=, Block.text: null, Strip: percent blocks, TreeMap: coverage percent
    size last_backup strips, MapStorage: tree_maps partly_failed is_unread, describe_storage: world entries}
rendering.pages.measures: {}
rendering.pages.measures.view: {MeasureRow: taken promql, MeasureGroup: title rows, MeasuresView: groups more badges root_url,
  build_pages: world, read_promql: world query}
rendering.pages.parts: {Note: title text, Detail: label value, Link: title address, format_size: size, format_more: count,
  format_chart: chart, join_known: '', describe_capacity: nodes format_memory, name_namespace: application}
rendering.pages.reliability: {}
rendering.pages.reliability.budgets: {Budget: title bar share= target= verdict= left= note=, summarise_budgets: windows availabilities,
  list_budgets: windows outages availabilities}
rendering.pages.reliability.charts: {ChartLine: name drawing last, OwnChart: title definition lines, list_charts: world}
rendering.pages.reliability.days: {Months: title drawings, summarise_days: days, draw_months: objective days outages, describe_day: day}
rendering.pages.reliability.findings: {list_findings: world}
rendering.pages.reliability.incidents: {IncidentRow: day date title link what, list_incident_rows: world outages}
rendering.pages.reliability.machines: {Resource: query capacity_field title title_with_size, UsageCell: drawing peak, MachineTable: titles
    rows note, build_machine_table: world, read_node_usage: world query}
rendering.pages.reliability.view: {Method: title down promql, ReliabilityView: title observed_at unread budgets days_title
    months incidents more findings machines charts methods measures, build_pages: world}
rendering.pages.templating: {JoinedLines: environment, JoinedLines.filter_stream: self stream, page_environment: folder=,
  render_template: name view, remove_blank_lines: html}
rendering.pages.uses: {name_role: edge, link_target: world target page, link_some: world targets page limit}
rendering.portfolio: {}
rendering.portfolio.blocks: {shorten: address, Portfolio: world profile projects site_name find_page= incidents= list_notes=
    site_url= find_front= current_file=, Portfolio.find_page: _path, Portfolio.find_front: _path, Portfolio.name: null, Portfolio.today: null,
  Portfolio.link: self path page, Portfolio.hero: self page, Portfolio.targets: self page, Portfolio.cards: self page, Portfolio.runs: self
    page, Portfolio.incident: self page, Portfolio.all_incidents: self page, Portfolio.notes: self page, Portfolio.skills: self
    page, Portfolio.outcomes: self page, Portfolio.block: self name page, Portfolio.is_laid_out: self file, Portfolio.join: self
    file markdown, Portfolio.lay_out: self file html page warn, Portfolio.problems: self}
rendering.portfolio.cv: {Sheet: text notes initial has_words overflow, build_sheet: world name html, draw_code: address}
rendering.portfolio.home: {spell: number, capitalise: text, Goal: title taken whole state target evidence trend why link,
  Goal.number: null, list_goals: world profile page find, count_goals: goals, Card: project link live choices, build_card: world
    project page, Running: words name state= version=, list_apps: world profile, list_platform: world, Note: title text address
    day}
rendering.portfolio.incident_charts: {Span: start_percent width_percent, OutageChart: bars first last words, chart_outages: outages,
  draw_bars: world}
rendering.portfolio.incident_events: {Event: at text source, find_outages: world day, list_down: world day, join_names: names,
  format_minutes: minutes, list_events: world outages day}
rendering.portfolio.incidents: {Entry: said at= when=, Entry.moment: null, Promise: what measure= target=, Front: title= summary=
    timeline= promises=, Incident: file address day front, parse_incident: file address front node=, TimelineRow: label seen
    said is_down, FollowUp: state proof what, IncidentLink: day title link minutes, IncidentView: when down budget picture
    rows done, build_view: world incident front, say_day: day * weekday=, list_all: world written page}
rendering.portfolio.picture: {draw_card: label title text foot zones=, find_font: name size weight, wrap: text font width}
rendering.portfolio.profile: {Link: name url, Photo: file alt, Available: text details= until=, Target: measure target= title=
    page=, Target.names: null, Target.expect: null, Profile: name= role= says= lead= photo= location= available= email= links=
    cv= targets= everyday= stale_after= projects= incidents= cluster=, Profile.problems: self today, Profile.availability: self
    today, parse_profile: options, read_objectives: profile, claim_targets: profile measured catalogue}
rendering.portfolio.projects: {Decision: title chose over= why= cost=, Lesson: title date= page= happened= changed=, Front: title=
    kind= summary= description= technologies= applications= nodes= decisions= lessons= source= order=, Project: file address
    front, Project.summary: null, parse_project: file address front node=, parse_front: file front kind node=, PageLink: title
    link, Part: name link health version, Status: parts, Status.state: null, Status.trouble: null, read_status: world project
    page, list_unknown: world project}
rendering.portfolio.seo: {draw_cards: portfolio, build_head: portfolio address title description, FeedEntry: id title text
    url at, entries_of_changes: past url, build_feed: portfolio, render_feed: title author root entries, Entry: section title
    description url, build_llms: portfolio description entries, render_llms: name summary entries}
rendering.portfolio.skills: {Skill: domain technologies level= text= pages=, Outcome: title text= measures= pages=, Evidence: name
    value= link=, Entry: title text evidence pages level=, list_skills: world written page find_page, list_outcomes: world
    written page find_page}
rendering.portfolio.written: {Section: heading body, Text: intro sections, from_page: html, join_texts: front body, split_texts: front
    html, read_heading: html, read_text: html}
rendering.readme: {}
rendering.readme.regions: {Request: table columns exclude= cluster=, Request.excludes: self, Region: request line start end
    indent newline, Region.format: self table, Region.has: self table markdown, find_regions: markdown, fill_regions: markdown
    tables}
rendering.readme.tables: {render_table: world request}
rendering.templates: {CompiledTemplates: '', CompiledTemplates.load_bytecode: self bucket, CompiledTemplates.dump_bytecode: self
    bucket, Sandbox: '', Sandbox.make_globals: self d, Sandbox.is_safe_attribute: self obj attr value, Sandbox.getattr: self
    obj attribute, environment: folder}
scaffold: {}
scaffold.cluster: {find_prometheus: facts, find_prometheus_url: facts, find_monitoring_release: facts, find_argocd_namespace: facts,
  is_ambient: facts namespace, speaks_mtls: facts namespace, requires_mtls: facts, find_storage_class: facts}
scaffold.deploy: {Changes: added= refreshed= edited= unrelated=, name_release: '', build_deploy: way address facts, build_files: way
    target, read_own_requirements: '', write_deploy: files, update_site: files}
scaffold.entrances: {Entrance: kind name routes= is_public=, Entrance.label: null, Entrance.list_neighbours: self address,
  list_entrances: facts address, is_ambiguous: entrances, find_open_routes: facts, suggest_address: facts}
scaffold.join: {Edit: file before after, Edit.list_changed_lines: self, Edit.save: self, choose_prefix: folder config, plan_edits: folder
    options}
scaffold.join.toml_file: {add_kubefolio: text options section}
scaffold.join.yaml_file: {find_holder: file key, append: text key entries file}
scaffold.record: {Record: digests requirements, digest_of: content, read_record: '', write_record: record}
scaffold.repository: {name_image: repository, find_remote: folder, to_https: remote, run: ''}
scaffold.requirements: {Line: text, Line.requirement: null, Line.package: null, Line.lacks_hash: null, split_lines: text,
  find_own_lines: text ours, merge_requirements: locked own}
scaffold.routing: {Routing: values= namespace_labels= warning=, plan_routing: entrance address namespace cluster}
scaffold.starter: {Answers: name site_url= context= gitops= prometheus= snapshot= engine= exposure= dump=, read_support_files: '',
  build_starter: answers, is_fork: folder, write_starter: files folder}
scaffold.team: {without_person: starter left_out=}
scaffold.values: {Target: address facts routing= sources=, render_settings: target name repository, is_loopback: url, choose_prometheus: sources
    facts, can_pod_read: gitops, choose_gitops: sources, namespace_of: url, read_section: values key}
scaffold.vendor: {pack_wheel: '', has_installed_code: wheel, copy_chart: installed, list_wheels: '', remove_stale: files}
sources: {}
sources.gitops: {}
sources.gitops.applicationset: {UndecidableError: null, Params: values file=, flatten: value prefix= out=, selected: selector
    params, kind_of: generator, choose: paths rules pattern, Generator: obj repo own, Generator.applications: self, Generator.application: self
    template params, Generator.text: self template params, Generator.deep: self value params, Generator.params: self generator
    depth=, Generator.list_params: self generator _, Generator.git_params: self generator _, Generator.path_params: self path
    prefix filename=, Generator.file_params: self path prefix, Generator.matrix_params: self generator depth, Generator.merge_params: self
    generator depth, same: first second keys, without_empty: value}
sources.gitops.argocd: {sources_of: obj, chart_name: source own, ArgoCD: repo own kustomize helm, ArgoCD.build: self obj,
  ArgoCD.source: self obj source sources, ArgoCD.folder: self obj source sources, ArgoCD.overridden: self obj folder source,
  ArgoCD.kind_of: self folder source, ArgoCD.directory: self folder options * recurse, ArgoCD.values: self source sources
    folder build, ArgoCD.value_file: self name folder sources, parse_values: inline, set_values: parameters, image_rules: images}
sources.gitops.budget: {LimitError: null, Budget: limit spent= matching_s=, current_budget: '', limited_to: limit, spend: units,
  spend_characters: count, spend_on_text: text, spend_on_top_level: value, spend_on_values: ''}
sources.gitops.checkout: {Tree: files links read, Tree.file: self folder path, Tree.folder: self folder path, Tree.read: self
    path, Tree.blob_id: self path, Tree.under: self folder, Tree.refuse: self path message kind=, join: folder path, commit_tree: repository
    commit blobs, folder_tree: root names, walk: root, Checkout: tree repository store own_urls, opened: settings cache_dir,
  open_local: settings folder stack, resolve: folder ref, open_files: settings folder own, open_commit: settings store commit
    own stack, described: settings commit store, origin: folder, normal: url, repository_name: normalised, OwnRepository: tree
    urls named, OwnRepository.learn: self named, OwnRepository.url: null, OwnRepository.exists: self path, OwnRepository.is_own: self
    url path=}
sources.gitops.connections: {connect_applications: applications, forget_mentions: application}
sources.gitops.delivery: {Node: obj build children missing= parent=, Delivery: repo own, Delivery.learn: self objects, Delivery.find: self
    ref namespace, Delivery.start_from: self roots, Delivery.key_of: self obj, Delivery.forget: self, Delivery.node: self
    obj, Delivery.expand: self obj, Delivery.walk: self roots, without_archives: objects entry_point, deliveries: objects,
  find_home: build destination, declared: node delivery, argocd_fields: node delivery, flux_fields: obj delivery, application_set: node
    * deployed=, steps: applications rolling, rolling_sync: applications spec, depth: name known depths above}
sources.gitops.documents: {DocumentText: text line start, decode: data, split: text, YamlError: message line= kind=, parse: text,
  Builder: parser, Builder.build: self event depth=, resolve: text, mapping: items, is_encrypted: body, cut: body, mask: value
    seen, Document: line body, Flaw: line kind message, ParsedFile: documents flaws hidden= commented_out= growth=, parse_file: data,
  refuse_file: limit, add: parsed line body, is_list: body, is_object: body}
sources.gitops.entrances: {read_network: objects values place}
sources.gitops.environments: {Start: obj place environment=, labelled: starts, label_places: places homes=, segments: path,
  of_chart: repo folder render, list_values_files: repo folder known=, parameters: repo folder render, files_of: source, common: found,
  merge: several, versions: found name_of, choose: found names, group_by_stage: applications, stage_word: name, without_stage: name,
  version: one, dated: versions repo store commit, find_lines: repo wanted, source_line: name one lines, alike: name word,
  read_log: store commit files, changes: line version logs, with_dates: one histories}
sources.gitops.flux: {substituted: obj variables * complete, fill: text variables * complete, ChartSource: chart folder= known=
    file= archive= revision= values_files=, Flux: repo own kustomize helm find, Flux.build: self obj, Flux.build_folder: self
    obj, Flux.folder: self obj, Flux.artifact_root: self name url, Flux.generated: self folder, Flux.overridden: self obj
    folder build, Flux.substituted: self obj build, Flux.release: self obj, Flux.install: self obj source, Flux.chart_source: self
    obj, release_name: obj, destination: obj, artifact_folder: artifact path tree, instance_as_kustomization: obj, expanded: objects
    written repo, resources: obj providers repo, chosen: obj providers, instantiated: value inputs, filled: template inputs}
sources.gitops.flux_instances: {list_synced: repo}
sources.gitops.folders: {is_retired_path: path, is_within: path folder, list_parents: path, name_folder: folder, is_collection: name,
  is_store: name, is_component: name, find_own_folder: folder}
sources.gitops.git: {find_error_line: stderr authorization=, explain_fetch: stderr, Remote: url authorization, parse_remote: url
    token=, environment: remote=, credential_settings: '', program: '', run: repository arguments * timeout_s= remote=, is_public: url,
  fetch: remote ref folder * timeout_s max_bytes, run_limited: arguments folder remote timeout_s max_bytes, watch: process
    folder timeout_s max_bytes, Blobs: repository, Blobs.read: self blob_id, Blobs.close: self, cache_name: url, strip_url: url}
sources.gitops.globs: {translate: pattern * star double one braces, character_class: word one, file_pattern: pattern, ignored: path
    rules, ignore_pattern: rule, ignore_rules: content}
sources.gitops.gotemplate: {TemplateLimitError: null, Token: kind text spaced, parts: template, tokens: code, unquote: text,
  Pipe: value names declares, Pipe.assign: self run dot scope, Jump: null, Library: parsed=, Library.parse: self template,
  render: template data * library= missing_is_error=, Run: library * missing_is_error, Run.include: self name data=, Run.tpl: self
    template data, Run.text: self body data, Run.walk: self body dot scope, Run.step: self count=, Run.put: self text, Run.fields: self
    value names, Reader: template, Reader.nodes: self, Reader.block: self, Reader.action: self tokens, Reader.branch: self
    word tokens, printed: value, leave: word, parse_pipe: tokens, commands: tokens position, operand: token, command: words,
  number: text}
sources.gitops.grouping: {Group: name namespace folder objects= release=, Group.is_store: null, is_workload: obj, divide: objects
    name=, is_product: name parts}
sources.gitops.helm: {embedded_objects: chart values file line, whole: value, named: value kind, Release: name namespace kube_version=
    api_versions=, Release.configured: options name namespace, Chart: folder path values parts, Helm: repo, Helm.render: self
    folder values release, Helm.install: self folder values release, Helm.install_remote: self archive values release place,
  Helm.metadata: self folder, Helm.load: self folder path given build, Helm.dependencies: self folder, Helm.local_chart: self
    folder item, Helm.templates: self chart, Helm.learn: self chart library build, Helm.print_chart: self chart library release
    build, Helm.template: self path context library build, Helm.unreadable: self path error build, Helm.context: self chart
    release, Files: repo folder names=, Files.get: self key default=, Files.methods: self, Files.as_data: self encode, Files.read: self
    name, Files.glob: self pattern, under: own values, without_nulls: result value, is_disabled: item values}
sources.gitops.helm_program: {HelmError: null, run_helm: arguments folder timeout_s}
sources.gitops.history: {Change: commit paths, read_history: store commit applications, read_log: store commit, owners_of: path
    owners known}
sources.gitops.images: {split_image: image, join_image: name tag digest, is_reference: value, read_image: value, pod_specs: obj,
  of_objects: objects, of_values: values, of_build: build, find_in_values: values path=, compose: values, change_images: build
    change_image, apply_rules: build rules fields, replaced: objects rules, change: value rules, with_image: container rules}
sources.gitops.inventory: {list_applications: nodes delivery, declare_group: group delivery, declare_manifests: head build
    delivery * listed=}
sources.gitops.kustomize: {Kustomize: repo helm, Kustomize.at: self revision, Kustomize.build_edited: self folder file edits,
  Kustomize.build: self folder, Kustomize.overlay: self folder base stack edits=, Kustomize.add_components: self folder file
    spec build stack, Kustomize.apply_overrides: self folder file spec build, Kustomize.resource: self folder file entry stack,
  Kustomize.elsewhere: self file entry build, Kustomize.generate: self folder file spec build, Kustomize.config_map: self
    folder item build, Kustomize.inflate: self folder home item build file, Kustomize.helm_values: self folder item build,
  Kustomize.transform: self folder file spec build, Kustomize.replacements: self folder spec build, Kustomize.patches: self
    folder spec build, Kustomize.patch_documents: self folder item build, Kustomize.patched: self objects patch target origin,
  apply: obj patch, renamed: obj spec}
sources.gitops.main_images: {MainImages: images= tag=, find_main_images: name build}
sources.gitops.mentions: {list_mentions: build routes place, list_offers: build place}
sources.gitops.network: {Place: name namespace, Place.fill: self template, Place.of: self obj, parse_declared: kind metadata
    spec place, parse_object: kind obj place, routes: objects values place, claims: objects values place, tunnel: images objects
    values place}
sources.gitops.patches: {PatchError: null, merge: target patch * by_key=, merge_list: target patch key, apply_merge: obj patch,
  apply_json: body operations, pointer: path, change: value keys operation new, is_target: obj target, matches: pattern value,
  selected: selector labels, holds: term labels, replace: objects item, split_by: value options, literal: selector, field_path: path,
  is_item: item at key, look_up: value keys, put: value keys new options}
sources.gitops.patterns: {Pattern: pattern, Pattern.match: self text, Pattern.fullmatch: self text, Pattern.search: self text,
  Pattern.finditer: self text, Pattern.sub: self replace text}
sources.gitops.reader: {GitopsFacts: '* repository declared sets retired= documents= problems= versions= order= history=',
  read: settings cache_dir warn=, Walk: nodes applications sets, deployed: repo own written repository, follow_environments: delivery
    starts, follow: delivery starts, ordered: applications, sets: nodes * deployed=}
sources.gitops.readmes: {add_readmes: applications tree}
sources.gitops.remote_charts: {Archive: chart url= digest= is_insecure= is_packaged=, Archive.repository: null, Archive.explain_refusal: self,
  Request: '* name namespace values kube_version api_versions archives files=', Manifest: template body, RemoteCharts: folder
    timeout_s warn, RemoteCharts.find: self request, RemoteCharts.render_missing: self deployed}
sources.gitops.repository: {Obj: body file line, Obj.with_body: self body, Obj.with_metadata: self, mapping: value, sequence: value,
  mappings: value, dotted: value key, nested: value, string: value, strings: value, text: value, ValueImage: path name tag=
    digest=, ValueImage.reference: null, UnrenderedChart: name images=, Build: objects= charts= values= places= paths= unknown=
    local_charts= unrendered= image_fields=, Build.add: self other, chart: name version repository, BlobCache: cache_dir repository,
  BlobCache.get: self blob_id, BlobCache.put: self blob_id parsed, BlobCache.save: self, Repo: tree cache settings revisions=
    remote_charts=, Repo.at: self revision, Repo.build_within_budget: self file line render, Repo.problem: self file line
    kind message, Repo.file: self path, Repo.load: self path, Repo.documents: self path, Repo.objects: self path, Repo.value: self
    path, Repo.text: self path, Repo.kustomization: self folder, Repo.is_chart_template: self path, Repo.list_paths: self,
  Repo.contains_object: self path}
sources.gitops.revisions: {Revisions: opened settings, Revisions.find_tree: self revision}
sources.gitops.roots: {named_paths: written, addresses: value url, Reach: places paths, is_complete: obj, neighbours: obj,
  Roots: repo delivery written, Roots.fragments: self, Roots.entry: self path, Roots.installed: self folder, Roots.rendered: self
    folder values, Roots.find: self, Roots.reach: self objects, Roots.topmost: self starts, Roots.readers: self tops, Roots.is_left_out: self
    obj readers, Roots.is_unlisted: self obj folder, Roots.is_passed_over: self obj, Roots.as_applied: self place written,
  Roots.holders: self, Roots.chart_roots: self, find_retired: written nodes}
sources.gitops.settings: {GitopsSettings: '* url ref= token_file= token_env= path= environment= environments= team= timeout_s=
    max_bytes= max_files= pull_charts= chart_timeout_s=', is_scp_like: url}
sources.gitops.standalone: {read_standalone: delivery written top}
sources.gitops.storage: {find_backups: objects values charts place, count_nfs_mounts: objects values}
sources.gitops.template_functions: {GoTemplateError: null, NoValue: '', plain: value, go_value: value, quoted: value, printf: template,
  verb_text: verb value precision, go_print: '', refuse: reason, required: _ value, same: a b, compare: a b, to_int: value,
  multiply: '', to_float: value, kind_of: value, parse_version: text, semver: text, semver_compare: constraint version, satisfies: version
    sign bound, to_yaml: value, yaml_lines: value, from_yaml: text, from_yaml_map: text, pattern: text, replace: old new value,
  join: separator value, trim_all: characters text, unique: value, without: value, chunk: size value, replace_all: regex text
    replacement, find_all: regex text count, regex_split: regex text count, indent: count text, repeat: count text, words: text,
  numbered: parts, sanitize: text, slugify: '', index: value, dictionary: '', merged: under over, merge_into: target * overwrites,
  dig: '', set_key: target key value, unset_key: target key, until_step: start stop step, sequence: '', items: value, as_list: value,
  map_strings: value change}
sources.gitops.transformers: {as_kustomization: transformer, edit_kustomization: spec edits}
sources.gitops.uncertain: {forget_tags: build certain=, forget_versions: build revision, forget_unrendered_images: build}
sources.gitops.unread: {is_remote: application, find_other_tools: repo written known, find_dead_ends: repo applications sets,
  find_unreached: repo written nodes}
sources.gitops.values: {Values: known= certain=, Values.of: layers, Values.add: self layer, Values.add_unread: self, Values.set: self
    path value, as_nulls: defaults, parse_parameter: text * is_text=}
sources.http: {Limits: read_s= total_s= max_bytes=, FetchError: reason status= * is_transient= after_s= body=, Connection: base
    pool headers limits, Connection.get: self path deadline=, Bounded: '', Bounded.connect: self, Bounded.getresponse: self}
sources.kubernetes: {VersionWire: git_version platform=, read: settings now progress warn=, list_services: settings}
sources.kubernetes.client: {KubernetesSettings: '* timeout_s= max_parallel= max_bytes= context= kubeconfig= dump= fallback_namespaces=
    team= signed_by= read_timeout_s= page_size= max_objects= exec_timeout_s=', KubernetesSettings.limits: self read_s, connect: settings,
  list_contexts: settings, is_in_cluster: settings}
sources.kubernetes.connections: {connect_workloads: readings}
sources.kubernetes.dump: {read_dump: path kinds now}
sources.kubernetes.dump_files: {is_dump: path, list_files: path, read_objects: file}
sources.kubernetes.exec_plugin: {main: seconds mode command}
sources.kubernetes.kubeconfig: {KubeconfigError: null, Context: cluster user, Kubeconfig: current_context= contexts= clusters=
    users=, Kubeconfig.add_file: self path, Kubeconfig.select: self name, Kubeconfig.list_namespaces: self name, read_kubeconfig: file=,
  list_context_names: file=}
sources.kubernetes.lists: {list_api_versions: connection, list_kind: connection kind served settings, Lister: connection served
    settings now=, Lister.read: self kind namespaces=, describe_partial: listing namespaces, describe: error kind}
sources.kubernetes.namespaces: {find_namespaces: connection settings readings pool}
sources.kubernetes.objects: {ListMetaWire: continue_=, Listing: kind facts= skipped=, Listing.count: null, Listing.add_page: self
    body}
sources.kubernetes.proxy: {set_proxy: configuration proxy_url}
sources.kubernetes.rbac: {build_rules: '', render_rbac: namespace}
sources.kubernetes.signing: {sign: settings content publisher}
sources.options: {RequestSettings: '* timeout_s= max_parallel= max_bytes=', RequestSettings.limits: self read_s, read_secret: option
    file variable}
sources.prometheus: {read: settings queries now progress * kubernetes= cluster= memory=}
sources.prometheus.client: {PrometheusSettings: '* timeout_s= max_parallel= max_bytes= url token_file= token_env= username=
    password_file= password_env= tenant= ca_file= cluster= probes=', PrometheusSettings.limits: self read_s, connect: settings}
sources.prometheus.clusters: {select_cluster: store choice}
sources.prometheus.discovery: {Candidate: product service port prefix, Candidate.url: null, list_candidates: services, choose_candidate: candidates
    kubernetes now}
sources.prometheus.gaps: {Correction: repeated off, Correction.apply: self timeline, examine_gaps: store query timeline asked}
sources.prometheus.minutes: {Collected: series= warnings= error=, list_wanted: known period, collect_minutes: store query
    wanted}
sources.prometheus.probes: {Probe: host name group is_http, Probe.title: null, Probe.looks_public: null, parse_probe: pairs,
  PublicServices: cluster patterns=, PublicServices.hosts: null, PublicServices.is_unknown: null, PublicServices.rule: null,
  PublicServices.includes: self probe, PublicServices.find_host: self probe}
sources.prometheus.proxy: {reach: settings kubernetes, ProxyError: reason status= * is_transient= after_s= body=, reach_through_proxy: settings
    kubernetes}
sources.prometheus.store: {QueryError: missing detail=, QueryError.as_result: self query, Ambiguity: label advice, Minutes: series
    warnings, Store: connection now cluster= ambiguity=, Store.ask: self query at=, Store.ask_minutes: self query minutes}
sources.prometheus.uptime: {read_uptime: store query services memory, read_runs: store query}
sources.prometheus.wire: {SeriesWire: metric= value= values=, SeriesWire.samples: null, SeriesWire.keep_labels: self names,
  DataWire: result, AnswerWire: status data warnings= is_partial=, AnswerWire.list_doubts: self, parse_answer: body query,
  parse_timeline: samples minutes, parse_reason: body}
