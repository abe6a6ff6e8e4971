# Constants, and functions, classes and methods with their parameters. Never remove an entry.
api: {Application: null, Backups: null, Catalogue: null, Comparison: null, Coverage: null, FactSet: null, Finding: null, Health: null,
  Measurement: null, Missing: null, NotKnown: null, NotReadError: null, Reference: null, Shown: null, SnapshotError: null,
  Stated: null, Verdict: null, Version: null, applications: null, check_applications: facts catalogue=, find_backups: null,
  judge_protections: facts catalogue=, load_catalogue: null, measure_all: null, read_history: null, read_snapshot: path}
claims: {NO_CLAIMS: null, Claim: null, Ledger: null, Outcome: null, Place: null, Verdict: null, check_claims: null, parse_ledger: null,
  parse_page: null}
claims.check: {Outcome: null, OUTCOMES: null, check_claims: ledger measured, find_measure: claim measured, list_targets: claim
    unit, decide: claim taken, find_other_numbers: words claim, describe: verdict, Verdict: claim outcome reason= taken=,
  Verdict.stops: null, Verdict.is_so_far: null, Verdict.origins: null}
claims.context: {NO_MEASURE: null, narrow_count: measure adjectives sentence, choose_share: sentence, narrow_share: measure
    sentence, choose_resilience: sentence * is_one_node, find_titles: before, has_words: words text, Sentence: before phrase
    after, Sentence.around: match, Sentence.says: self words, Sentence.goes_on: self words, Sentence.is_about_each: null,
  Surroundings: sentence titles introduction, Surroundings.around: match page, Surroundings.states_a_fact: null, Surroundings.is_about_other_system: null}
claims.expectation: {FORMS: null, Answer: null, MAX_CHARACTERS: null, spell_expectation: text, parse_terms: text, build_test: terms
    unit tolerance=, parse_amount: text unit, Term: operator operands}
claims.find: {Suggestion: null, find_numbers: text file ledger, mask: text, Found: place column text measure expect claim=
    link=}
claims.find_results: {find_rows: text file, TypedRow: place title value target measure new_target units= subjects=, TypedRow.link: null}
claims.ledger: {Severity: null, KEYS: null, TRANSLATED: null, NO_CLAIMS: null, refuse: problems, parse_ledger: text file,
  parse_page: text file, Place: file line, TypedTarget: text units= language=, Claim: id says place measure= expect= window=
    tolerance= owner= severity= stated= is_target= translations= is_result= typed= remark=, Claim.sentence: null, Claim.excuse: null,
  Ledger: claims=, Ledger.about: self cluster}
claims.results: {MY_WORD: null, find_target_column: headings, find_measure_name: cell, strip_markup: cell, find_units: args...,
  read_target: cell units=, list_tables: text prose, parse_results: text file language=, is_checked_otherwise: value, Cell: text
    start, Cell.span: null, Table: headings rows, Columns: value target notes, Columns.find: headings rows}
claims.targets: {settle_target: claim unit}
claims.vocabulary: {NOUNS: null, AMOUNTS: null, SHARES: null, PRODUCTS: null, NUMBERS: null, AT_LEAST: null, AT_MOST: null,
  EXCLUSIVE: null, ABOUT: null, FILLER: null, NEUTRAL: null, PARTS: null, LINKING: null, NARROWING: null, EACH: null, IN_ALL: null,
  CHANGE: null, LONG_TIME: null, THRESHOLD: null, EXAMPLE: null, REQUIREMENT: null, UNREAL: null, OTHER_SYSTEM: null, CLUSTER: null,
  LATER: null, SHARE_NAME: null, SURVIVES: null, LOSS: null, NEGATION: null, CONTROL_PLANE: null, PART_OF_CLUSTER: null, WORKLOADS: null,
  pattern_of: rows, measure_of: rows text}
cli: {COMMANDS: null, GROUPS: null, TAKE_A_VALUE: null, load_command: name, main: args... * keywords..., Group: name= commands=
    invoke_without_command= no_args_is_help= subcommand_metavar= chain= result_callback= * keywords..., Group.list_commands: self
    ctx, Group.get_command: self ctx cmd_name, Group.resolve_command: self ctx args, Group.parse_args: self ctx args, Group.invoke: self
    ctx, Group.format_help: self ctx formatter}
cli.advice: {}
cli.advice.backups: {MAX_NAMED: null, examine_backups: facts stated area}
cli.advice.causes: {Diagnosis: facts exporter targets kubectl=, Diagnosis.explain: self, Diagnosis.explain_nodes: self names,
  Diagnosis.lacks_cadvisor: self, Diagnosis.explain_down: self args...}
cli.advice.charts: {list_charts: facts, name_values: facts series * is_scraped, MonitoringChart: name image collects keeps
    if_nodes_lack= scrapes=}
cli.advice.disclosure: {ONLY_PRIVATE: null, warn_of_disclosure: settings file=, examine_histories: settings}
cli.advice.dump: {examine_dump: facts path details area=}
cli.advice.exposure: {MAX_NAMED: null, examine_exposure: facts area * can_ask_tunnels=, list_rejections: facts area=, has_question: facts,
  can_ask: facts, ask_exposure: facts ask, remember_answer: sources stated, forget_answer: '', recall_answer: sources}
cli.advice.metrics: {MAX_NAMED: null, discover: services kubernetes, advise_connecting: facts area * is_dump=, examine_prometheus: facts
    area scrapes= kubectl=, Discovery: url= findings=}
cli.advice.obstacles: {Obstacles: site * is_private, Obstacles.explain: self measure}
cli.advice.old_builder: {examine_builders: left_out}
cli.advice.scraping: {advise_scraping: facts results area scrapes= kubectl=, advise_on_value: facts taken kubectl=}
cli.advice.upkeep: {examine_files: settings, list_other_warnings: warnings}
cli.build: {build_command: null}
cli.check: {REFERENCE: null, WORDS: null, check_command: null, check_own_claims: site * is_private=, check_names: names *
    strict= shown=}
cli.completion: {SHELLS: null, completion_command: null}
cli.deploy: {AFTER_CORRECTING: null, check_deploy: ''}
cli.deploy.access: {check_access: facts}
cli.deploy.add: {read_target_cluster: '', add_deploy: way address cluster * asks image= is_private= encrypts=, TargetCluster: facts=
    connection=}
cli.deploy.argocd: {read_application: '', name_kubectl: cluster, has_pod: site cluster, check_application: site facts kubectl,
  SiteApplication: name argocd_namespace namespace repository path= keeps_project= written_url=}
cli.deploy.edition: {read_default_edition: '', find_edition: values, read_effective_values: ''}
cli.deploy.encrypt: {choose_snapshot: way settings * encrypts, save_encrypted: '', remove_plain: ''}
cli.deploy.files: {COMMIT: null, read_mode: '', find_way: '', check_files: settings, check_history: settings, check_pipeline: way,
  check_settings: settings, check_snapshots: settings, check_encryption: way settings, has_plain_snapshot: settings, check_tag: '',
  check_pushed: remote wanted * may_be_public=}
cli.deploy.hook: {offer_hook: '* asks is_wanted'}
cli.deploy.online: {find_pages_url: remote, check_online: url remote facts}
cli.deploy.own_pipeline: {check_own_pipeline: settings, describe_line_changes: settings advice}
cli.deploy.planned: {add_planned: facts site values}
cli.deploy.prepare: {choose_way: way, prepare_deploy: way image * asks, check_private_deploy: '', check_image: image}
cli.deploy.rights: {MAX_NAMED: null, check_rights: kubectl namespace name facts}
cli.deploy.secret: {add_secret_step: pushed settings}
cli.deploy.trial: {check_build: settings values, check_pages_build: settings}
cli.deploy.values: {check_values: site facts sources cluster, has_route: values}
cli.deploy.volume: {check_volume: values site facts cluster}
cli.diff: {HEALTH: null, NOT_KNOWN: null, INTERNET: null, SHARES: null, VERBS: null, AREAS: null, DAY: null, MAX_NAMED: null,
  HARMLESS: null, diff_command: null, format_markdown: rows, Row: area name before= after= users=, Side: state applications
    dependencies= unread=}
cli.doctor: {MAX_NAMED: null, doctor_command: null}
cli.engine: {ENGINES: null, END: null, load_engine: name, examine_engine: name}
cli.init: {ANSWERS: null, WAYS: null, FILES: null, init_command: null}
cli.options: {CONFIG: null, Command: null, Callback: null, need_site: args..., site_options: args..., common_options: command,
  private_option: command, engine_option: command, note: name, complete_source: _ctx _param begun}
cli.own_options: {locate_sources: folder about, list_origins: folder about, to_option: exposure, describe_edit: edit, place_line: line}
cli.readme: {readme_command: null}
cli.rehearsal: {rehearse_build: site}
cli.review: {ANSWERS: null, COLOURS: null, KEYS: null, KEYS_OF_GROUP: null, FEW: null, MANY: null, SHARED_BY: null, review_command: null,
  reading_keys: '', Row: group title names, Row.answer: null}
cli.reviewing: {}
cli.reviewing.alias_labels: {explain_labels: ''}
cli.reviewing.key_change: {change_key: old_file}
cli.reviewing.named_lines: {find_private_names: known names=, find_unapproved_names: edition}
cli.reviewing.review_audit: {offer_private_audit: site, review_audit: site * asks repeats}
cli.reviewing.review_text: {review_text: known manner * has_mentions=, Manner: asks accepts_in_bulk repeats suggests_all=}
cli.reviewing.undone_aliases: {warn_of_undone_aliases: settings names}
cli.serve: {serve_command: null, show_address: url, serve: when_built= listener=}
cli.setup: {}
cli.setup.join: {can_join: folder, join_site: folder about enter * asks= tunnels= exposure=, offer_stack: settings, examine_guard: folder
    engine}
cli.setup.more_sources: {reading_only: words, find_more_sources: facts known * asks}
cli.setup.questions: {ask: question default check=, ask_sources: '', ask_address: suggestion= * is_in_cluster=, check_address: address
    * is_in_cluster}
cli.setup.track_record: {offer_track_record: files url owner * asks}
cli.setup.tunnels: {ask_tunnels: facts kubernetes * for_pod=, AskedTunnels: facts urls= findings=}
cli.setup.unanswered: {complete_site: address * asks, complete_sources: '* asks is_new=', read_own_settings: '', read_facts: '',
  lacks_address: config, save_address: address, warn_of_other_address: address, read_cluster_option: folder, save_kubeconfig: '',
  save_pulling: '', list_unanswered: facts * needs_address, offer_charts: facts settings command, ask_charts: facts}
cli.site: {explain_unread: cluster missing details, OwnSite: '', OwnSite.read: self, OwnSite.list_chart_warnings: self, OwnSite.render: self
    folder=, OwnSite.list_paths: self built, OwnSite.begin: self file options language exceptions args... * site_url= look=,
  OwnSite.check_data: self, OwnSite.finish: self written find_file name address, OwnSite.check_pages: self, OwnSite.check_site: self
    site expected, OwnSite.end: self, OwnSite.measured: null, OwnSite.report: self problems, OwnSite.is_guest: null, OwnSite.moved: null,
  OwnSite.has_metrics: null, OwnSite.refer: self name, OwnSite.leave_out_unpublished: self path markdown, OwnSite.list_macros: self
    page path=, OwnSite.list_variables: self page, OwnSite.list_data: self, OwnSite.build_summaries: self nav find_file description,
  OwnSite.mark: self output, OwnSite.find_leaks: self site expected * only=, OwnSite.scan: self site expected * only=, OwnSite.listen: self
    on_problem, OwnSite.withheld: null, OwnSite.variables: null, OwnSite.list_warnings: self, OwnSite.may_serve: self site
    pages, OwnSite.reported: null, OwnSite.has_recent_facts: null, OwnSite.expire: self, OwnSite.unpublished: null}
cli.snapshot: {snapshot_command: null, save_snapshot: settings file * accept_loss= allow_missing= records=, is_safe_from_git: file}
cli.suggest: {count_proposals: '', list_proposals: '', ask_about_proposals: ''}
cli.suggest_results: {propose_rows: rows, ask_about_rows: rows site, describe_today: verdict, confirm: question}
cli.terminal: {}
cli.terminal.finding: {Level: null, Finding: level text area= file= line= next=}
cli.terminal.formats: {FORMATS: null, format_json: findings code, format_junit: findings _code, format_sarif: findings _code}
cli.terminal.installation: {is_temporary: '', name_program: packages=, name_installer: packages}
cli.terminal.output: {CHOSEN: null, COMMANDS: null, MARKS: null, SPINNER: null, Finding: null, Level: null, add_uvx: text,
  choose: question rows, count: number thing, exit_code: findings, mark_commands: text, parse_error: message step=, read_key: '',
  shorten: names most, show: findings * code= err=, show_error: error * step=, show_next: steps * err=, split_keys: read,
  working: what}
cli.terminal.packages: {find_missing_here: engine, describe_missing: missing command, offer_packages: findings engine enter
    * asks}
cli.terminal.port: {HOST: null, PORT: null, port_option: null, hold_port: port}
cli.terminal.signals: {accept_sigterm: '', stopping_once: ''}
cli.try_: {WIDTH: null, ROWS: null, try_command: null, show_exposure: known * is_partial=}
compat: {}
compat.addresses: {MOVED_PAGES: null, Moved: null, give_way_to_own_metrics: places clusters is_owners, give_way_to_own_lists: places
    clusters is_owners, upgrade_nav: nav docs moved= * has_metrics=, upgrade_links: markdown page docs moved= * has_metrics=,
  build_redirects: clusters paths prefix=, redirect_moved: moved paths}
compat.backends: {drop_wrong_ports: facts attachment}
compat.blocks: {MAX_RECENT: null, DEFAULT_PROOF: null, OLD_BLOCKS: null, render_block: portfolio name page config, Row: heading
    value link=}
compat.ceph: {AT_RISK: null, DRIVER: null, Ceph: null}
compat.cli: {}
compat.cli.arguments: {OLD_COMMANDS: null, RENAMED_FLAGS: null, IGNORED_FLAGS: null, OLD_FLAGS: null, upgrade_arguments: ctx
    name arguments, find_old_command: name arguments}
compat.cli.baseline: {read_baseline: file, write_baseline: file verdicts, Failure: id expected, Baseline: schema= failing=,
  Baseline.knows: self verdict, Baseline.list_fixed: self verdicts}
compat.cli.commands: {collect_command: null, render_command: null, publish_command: null, csp_command: null, rbac_command: null,
  init_command: null}
compat.cli.forward: {PATH: null, forward: name args...}
compat.cli.reports: {LEVELS: null, check_command: null, find_command: null, gate_command: null}
compat.constants: {ARGOCD: null, COLUMNS: null, KINDS: null, NO_OPENSHIFT: null, OPENSHIFT: null, RECONCILED: null, THEMES: null,
  UNLOCATED_DRIVERS: null, MAX_STARS: null, MAX_STEPS: null, NESTED_REPEAT: null, Chip: null, Finding: null, Step: null, AVAILABLE: null,
  FIRING: null, IDLE: null, LOCAL: null, FREE: null, SIZE: null, MEMORY: null, MUTUAL_TLS: null, NODE_NAME: null, OF_WORKLOAD: null,
  BY_WORKLOAD: null, SCP: null}
compat.content: {ContentMethods: '', ContentMethods.begin: self file options language exceptions args... * site_url= look=,
  ContentMethods.build_summaries: self nav find_file description, ContentMethods.finish: self written find_file name address,
  ContentMethods.list_data: self, ContentMethods.list_macros: self page path=, ContentMethods.mark: self output, ContentMethods.read: self,
  ContentMethods.refer: self name, ContentMethods.scan: self site expected * only=, ContentMethods.given: null, ContentMethods.made: null,
  ContentMethods.places: null, ContentMethods.variables: null, PluginMethods: '', PluginMethods.on_post_build: self * config,
  PluginMethods.begin: self file options language exceptions args... * site_url= look=, PluginMethods.build_summaries: self
    nav find_file description, PluginMethods.finish: self written find_file name address, PluginMethods.list_data: self, PluginMethods.list_macros: self
    page path=, PluginMethods.mark: self output, PluginMethods.read: self, PluginMethods.refer: self name, PluginMethods.scan: self
    site expected * only=, PluginMethods.given: null, PluginMethods.made: null, PluginMethods.places: null, PluginMethods.variables: null}
compat.declared: {list_declared_applications: facts}
compat.deploy: {APPLICATION: null, VALUES: null, GITHUB_PAGES: null, PAGES: null, FILES: null, PORT: null, find_prometheus: facts,
  build_deploy: way address facts, write_deploy: files}
compat.diagram: {list_lines: diagram, has_generated_diagram: page}
compat.environment: {apply_environment: options environment, put: name}
compat.forks: {ForkServer: preloaded, ForkServer.start: self command folder env}
compat.gaps: {find_unread: facts fields}
compat.gate: {scan_site: site known= exempt= expected= decisions= processes=, check_scripts: document known, refuse_other_key: names}
compat.git_log: {read_log: store commit, Change: commit paths has_parent=}
compat.imports: {OldPathFinder: '', OldPathFinder.install: '', OldPathFinder.find_spec: self name path _target=}
compat.last_data: {recall_other_data: facts settings config_file policy, complete_from_last_data: live file warn * accepts_loss
    earlier=, refuse_empty_deploy: clusters}
compat.lookups: {refer: edition name, spell_choices: pages, list_unknown_names: world names, list_unknown: world project,
  find_unknown_applications: config_file ledger measured suggest=, Spellings: '', Spellings.add: self application * is_published,
  PortfolioMethods: '', PortfolioMethods.problems: self, NamesMethods: '', NamesMethods.withhold_unpublished: self name, NameFilterMethods: '',
  NameFilterMethods.explain_places: self written matches known, ApplicationNamesMethods: '', ApplicationNamesMethods.suggest: self
    written form=}
compat.moves: {MOVED_MODULES: null, MOVED_NAMES: null, OLD_METHODS: null}
compat.namespaces: {SHARED: null, ALIASED: null, name_of: workload, is_shared: facts namespace workloads served}
compat.notes: {take_notes: files pages refer folder= moved=}
compat.notice: {notify: text, notify_renamed: old new, notify_ignored: old}
compat.options: {OLD_PLUGINS: null, RENAMED: null, IGNORED: null, SOURCE_VARIABLES: null, MAX_LEAD: null, OLD_PUBLIC_FILE: null,
  merge_plugins: plugins, upgrade_options: options, read_publish: options * is_reviewed, upgrade_environment: environment
    options, find_old_public_file: options, notify_objectives: measures}
compat.owner_file: {invalid_option: path root message kind}
compat.patterns: {compile_later: null}
compat.policy: {format_policy: site, write_policy: site file}
compat.private_moves: {MoveFinder: site files memories, MoveFinder.find_moved: self * with_git=, MoveFinder.remember: self}
compat.protections: {MESHES: null, runs: workload repository, judge_share: part whole how by= step=}
compat.results: {}
compat.sources: {FACTORS: null, HOSTS: null, KINDS: null, SIZE: null, TUNNEL: null, VERSION: null, of_values: values, with_image: container
    rules, list_kind: connection kind served settings}
compat.templates: {VERSION: null, CONSTRAINT: null, RANGE: null, PLAIN: null, VARIABLE: null, parse_version: text, satisfies: version
    sign bound, holds: term labels, Sandbox: args... * keywords...}
compat.unused: {read_cpu_clock: '', list_branches: route, find_wave: application, is_uvx: '', needs_history: '* has_gitops_url=',
  DaemonMethods: '', DaemonMethods.list_pods: self, RouteJudgeMethods: '', RouteJudgeMethods.list_restricted_hosts: self,
  SurveyMethods: '', SurveyMethods.list_restricted_hosts: self, LossMethods: '', LossMethods.trace_affected: self users, ScannerMethods: '',
  ScannerMethods.scan_file: self file}
compat.variables: {environment: name value}
compat.week: {trace_week: world points}
compat.world: {WorldMethods: '', WorldMethods.wave_sentences: null}
compat.zones: {find_tunnels: facts, locate_declared: route targets, locate_gateways: facts, most_open: zones}
config: {}
config.demo: {DEMO_NAME: null, list_demo_files: folder, find_needed: folder demo new, locate_demo_text: folder starter, read_demo_config: folder}
config.environment: {SHORT_FORM: null, ONE_URL_ONLY: null, expand: name value, apply_overrides: options overrides, find_source: text
    options, list_contexts: ''}
config.load: {FILES: null, PATH_OPTIONS: null, load_settings: file options= site_url=, parse_settings: options base file=}
config.mistakes: {refuse_misplaced: file}
config.mkdocs_yml: {PLUGIN: null, GATE_PLUGIN: null, LANGUAGES_PLUGIN: null, GUARD: null, read_options: config plugin=, list_plugins: config,
  read_language: config, list_config_files: folder, locate_config: config, read_config: config, read_config_file: config,
  parse_config: text, list_inherited: config, find_options: config}
config.overrides: {FROM: null, PROMETHEUS: null, PULL_CHARTS: null, EDITION: null, ENGINE: null, CONFIG_VARIABLE: null, OVERRIDES: null,
  override: '* keywords...', read_overrides: environment=, export_overrides: '', Overrides: null}
config.python_tags: {NAME_TAG: null, CALL_TAG: null, PythonName: null, PythonCall: node, TagDumper: stream default_style=
    default_flow_style= canonical= indent= width= allow_unicode= line_break= encoding= explicit_start= explicit_end= version=
    tags= sort_keys=}
config.settings: {choose_texts: options language, SourcesSettings: kubernetes= gitops= prometheus=, SourcesSettings.is_live: null,
  TrackRecordSettings: since= timeout_s=, ClusterSettings: sources= snapshot= max_age= id= exposure= backups= hardware= dependencies=
    applications=, Settings: sources= clusters= snapshot= history= claims= measures= badges= standard= max_age= old_facts=
    refresh= edition= public= address= private_values= aliases= portfolio= software= waves= network= engine= look= prefix=
    only= redirects= presumed= exposure= backups= hardware= dependencies= applications= rebuilt_from= content_security_policy=
    track_record= private_docs= default_target= cluster_names=, Settings.hardware_by_cluster: null, Settings.is_example: null,
  Settings.publishes_gaps: null, Settings.decisions: null, Settings.of_cluster: self name}
config.zensical_toml: {ZENSICAL_FILE: null, read_project: file, compose_options: file plugin options}
core: {}
core.arithmetic: {exact_sum: numbers}
core.bounded_yaml: {MAX_DEPTH: null, MAX_VALUES: null, MAX_CHARACTERS: null, compose: text, construct: root loader=, load: text
    loader=, check_limits: text, YamlLimitError: context= context_mark= problem= problem_mark= note=, Size: values= characters=
    depth=, Size.add_item: self item, Size.describe_excess: self}
core.cache: {read_cached: path, write_cached: path data, keep_results: purpose args..., Results: path=, Results.recall: self
    function args..., Results.save: self}
core.conversion: {T: null, Duration: null, checked_by: check, convert: value kind node= name=}
core.errors: {ProblemKind: null, KubefolioError: null, SettingsError: null, SourceError: detail reason kind=, SnapshotError: null,
  LockedSnapshotError: null, LedgerError: null, PageError: null, PublishError: null}
core.files: {write_whole: path data * mode= is_durable=, replace_unchanged: path old new * mode, write_together: files, create_whole: path
    data * mode=, package_path: relative=, list_package_files: '', find_asset: installed checked_out, home_folder: '', cache_folder: '',
  tried_file: '', read_if_there: file}
core.front_matter: {parse_front_matter: page, find_front_mistakes: page, find_misspelt: root known, find_title: body path,
  name_after_file: stem}
core.frozen: {frozen: cls}
core.garbage: {making_lasting_objects: ''}
core.git_ignore: {ignore_folder: folder, exclude_from_git: path, merge_by_union: file, ignore_leftovers: site private_history,
  compile_only_installed_code: site=}
core.go_yaml: {Plain: null, CONTROL: null, ScalarEvent: null, AliasEvent: null, STARTS: null, ENDS: null, INTEGER: null, BOOLEANS: null,
  NULLS: null, TYPES: null, resolve: text, mapping: items, decode: data, YamlError: message line= kind=, Builder: parser,
  Builder.build: self event depth=}
core.language: {ENGLISH: null, DOMAIN: null, LOCALE: null, find_language: code, list_languages: '', read_catalogue: path,
  name_of: code, use_language: code, current_language: '', tr: message * keywords..., trn: one many count * keywords..., tr_state: word,
  mark: message, tr_known: text, localise: number, format_number: value digits=, format_percent: value digits=, month: moment
    * short=, day_and_month: moment, Language: code catalogue, Language.locale: null, Language.signs: null, Message: form
    * keywords...}
core.mermaid: {LIBRARY: null, FOR_THEME: null, has_diagram: html, may_have_diagram: markdown, read_mermaid: '', is_our_copy: file}
core.owner_file: {UNITS: null, OwnerFile: path content root, child: null, compose: path, error_at: path node what, read_duration: null,
  read_owner_file: path kind, refuse_repeated: path root, suggest: null, T: null, find_node: root where, OwnerFile.error: self
    where what}
core.page_text: {FRONT_MATTER: null, CONTAINERS: null, FENCE: null, BEFORE_TARGET: null, blank_code_blocks: markdown, blank_code_spans: markdown,
  blank_code: text * extensions= keeps_comments=, list_code_ends: page, blank_comments: page, list_macros: page, blank_todos: page,
  remove_todos: page, list_todos: markdown}
core.processes: {count_workers: '', kill_tree: process, Process: args... * keywords..., Process.poll: self, Process.wait: self
    timeout=}
core.programs: {run: args...}
core.progress: {T: null, Listener: null, listen: listener, log_waits: write, report_progress: step, track: step items, Wait: null}
core.spelling: {UNITS: null, tidy: text, suggest: kind name known, read_number: text decimal_marks=, spell_price: text, spell_duration: text,
  read_duration: text, read_date: text, read_time: text day}
core.terminal: {is_ci_job: '', is_owners_computer: '', is_owners_terminal: '', plain: text, plain_lines: text, format_command: template
    args...}
core.text: {naming: file error_type=, shorten_path: path, read_text: path, decode: data, find_encoding: data, decode_as: data
    encoding, decode_page: data, refuse_conflict: text, line_at: text position, Mistake: line text, TextError: args...}
core.threads: {end_if_stopped: '', gather: step tasks, wait_for: step task, Pool: workers on_stop=, Pool.submit: self task
    args... * keywords...}
core.version_ranges: {parse_range: text, Comparison: sign bound is_line=, Comparison.allows: self version, VersionRange: alternatives}
core.versions: {Direction: null, parse_semver: text, parse_tag: text, find_direction: before after, shorten_version: args...,
  VersionNumber: numbers prerelease=, VersionNumber.first: self count, Tag: prefix version suffix}
core.workers: {NO_WORKERS: null, map_in_workers: work items count prepare}
core.yaml_comments: {read_comments: text, add_comments: text comments, Comment: text keys is_beside}
core.yaml_nodes: {parse_yaml: text, construct: node loader=, line_of: node, list_pairs: node, find_key: node name, child: node
    name index=, find_repeated: node, explain_comma: node name}
engines: {}
engines.enter_key: {EnterKey: '', EnterKey.format_cache_notice: self read_at until, EnterKey.was_pressed: self, EnterKey.read: self
    server, EnterKey.close: self}
engines.mkdocs: {}
engines.mkdocs.assistants: {log: null, add_summaries: files config content, add_markdown: files config, to_markdown: content}
engines.mkdocs.file_events: {poll_at_file_events: server}
engines.mkdocs.files: {generate_file: config path content}
engines.mkdocs.gate: {log: null, GateConfig: args... * keywords..., GatePlugin: '', GatePlugin.on_startup: self * command
    dirty, GatePlugin.on_pre_build: self * config, GatePlugin.on_config: self config, GatePlugin.on_files: self files * config,
  GatePlugin.on_env: self env * config files, GatePlugin.on_post_build: self * config, GatePlugin.on_build_error: self * error}
engines.mkdocs.generated: {log: null, add_pages: files config content, find_source: page, find_ids: text, render_note: file
    config files, GeneratedPage: title file config made note, GeneratedPage.is_index: null, GeneratedPage.read_source: self
    config, GeneratedPage.render: self config files, GeneratedPage.has_own_words: null, GeneratedPage.search_entries: self,
  ListedPage: title file config made note, ListedPage.is_index: null, ListedPage.read_source: self config, ListedPage.render: self
    config files, ListedPage.has_own_words: null, ListedPage.search_entries: self, KeptPages: '', KeptPages.reuse: self env
    config nav files data=, KeptPages.keep: self page output}
engines.mkdocs.gh_deploy: {compare_with_branch: policy config, leave_record: content site}
engines.mkdocs.hints: {list_hints: content}
engines.mkdocs.home_map: {split_at_map: page, makeExtension: ''}
engines.mkdocs.internals: {use_plugin_cache: cache, run_last: config event plugins, run_first: config event listener, run_after_all: config
    event listener, replace_builder: server builder, run_at_shutdown: server clean_up, rebuild_when: server has_changed, list_watched: server,
  wait_for_change: server timeout_s, let_requests_in: server * reloads, serve_from: server folder, render_page: page built,
  find_current_page: config, list_page_listeners: config, use_listener: listener, skip_listing_icons: config, add_search_entries: config
    entries, place_below: page parent, link_pages: nav, find_cause: abort, find_failed_plugin: error, allow_percent_in_macro_errors: '',
  raise_macro_errors: '* is_wanted', hide_pages: config plugins kind, Built: config files nav env}
engines.mkdocs.languages: {log: null, find_configuration: code config, load_sibling: code config, LanguagesConfig: args...
    * keywords..., LanguagesPlugin: '', LanguagesPlugin.codes: null, LanguagesPlugin.others: null, LanguagesPlugin.on_config: self
    config, LanguagesPlugin.on_files: self files * config, LanguagesPlugin.on_page_context: self context * page config nav,
  LanguagesPlugin.on_env: self env * config files, LanguagesPlugin.on_post_build: self * config, LanguagesPlugin.link_pages: self
    config pages=, LanguagesPlugin.on_serve: self server * config builder}
engines.mkdocs.log: {open_log: name, Log: prefix logger, Log.log: self level msg args... * keywords...}
engines.mkdocs.look: {add_look: config content, apply_look: env config nav files content}
engines.mkdocs.markdown_copy: {convert_prose: html}
engines.mkdocs.mistakes: {log: null, keep_building_after_mistakes: config, find_failure: records, list_messages: records level,
  MistakeBoxes: server, MistakeBoxes.take_build: self records languages, MistakeBoxes.take_saved: self records pages, MistakeBoxes.list_all: self}
engines.mkdocs.navigation: {find_listing: file content, keep_listed_out: written content, leave_out_empty: files config empty,
  arrange: nav files content empty=, add_section: nav files content, tidy_section: nav content}
engines.mkdocs.old_plugins: {replace_old_plugins: config, OldPlugin: '', OldPlugin.on_startup: self * command dirty, OldPlugin.on_config: self
    config}
engines.mkdocs.optional_files: {OptionalFiles: '', OptionalFiles.hold_back: self files * with_languages, OptionalFiles.write_used: self
    config private=}
engines.mkdocs.other_plugins: {arrange_events: config, find_encrypting: config, share_macros: config content, link_languages: files
    config, share_look: env config, prefer_social_cards: html config, embed_icons: stylesheet config}
engines.mkdocs.plugin: {log: null, RawConfig: args... * keywords..., RawConfig.validate: self, KubefolioPlugin: '', KubefolioPlugin.load_config: self
    options config_file_path=, KubefolioPlugin.on_startup: self * command dirty, KubefolioPlugin.on_config: self config, KubefolioPlugin.on_files: self
    files * config, KubefolioPlugin.on_nav: self nav * config files, KubefolioPlugin.on_page_markdown: self markdown * page
    config files, KubefolioPlugin.on_page_content: self html * page config files, KubefolioPlugin.on_page_context: self context
    * page config nav, KubefolioPlugin.on_post_page: self output * page config, KubefolioPlugin.on_post_template: self output
    * template_name config, KubefolioPlugin.on_env: self env * config files, KubefolioPlugin.on_post_build: self * config,
  KubefolioPlugin.on_shutdown: self, KubefolioPlugin.on_build_error: self * error, KubefolioPlugin.on_serve: self server *
    config builder, KubefolioPlugin.read: self, KubefolioPlugin.refer: self name, KubefolioPlugin.variables: null, KubefolioPlugin.places: null,
  KubefolioPlugin.made: null, KubefolioPlugin.finish: self written find_file name address, KubefolioPlugin.given: null, KubefolioPlugin.build_summaries: self
    nav find_file description, KubefolioPlugin.mark: self output, KubefolioPlugin.list_data: self, KubefolioPlugin.scan: self
    site expected * only=, KubefolioPlugin.begin: self file options language exceptions args... * site_url= look=, KubefolioPlugin.list_macros: self
    page path=}
engines.mkdocs.preview: {log: null, PreviewBuilder: server build content list_built preview_log=}
engines.mkdocs.preview_log: {follow_build: config, Logged: text level logger page, PreviewLog: '', PreviewLog.install: self,
  PreviewLog.filter: self record, PreviewLog.list_records: self, PreviewLog.rebuilding: self, PreviewLog.silenced: self}
engines.mkdocs.problems: {log: null, warn_and_go_on: text, log_problem: problem * stops, report_invalid_references: prose
    * is_serving, stop_on_error: plugin=}
engines.mkdocs.run: {OnLog: null, MKDOCS: null, build_site: config_file site content=, list_mistakes: config_file, serve_site: config_file
    address on_log listener=}
engines.mkdocs.saved_pages: {Inputs: null, read_inputs: paths, is_complete: before now, render_saved: before now languages
    finish=, NeedsBuildError: null}
engines.mkdocs.shared_blocks: {TEMPLATE: null, share_blocks: env config nav files}
engines.mkdocs.theme: {FOLDER: null, FAVICON: null, WORKER: null, SEARCH: null, SPLITTERS: null, add_templates: config, language_of: config,
  drop_unused: files config * own_page, keep_compiled: env, add_mermaid: files config * look= folder=, add_versions: config
    versions, translate_templates: env config, find_worker: files config}
engines.mkdocs.unpublished: {exclude_unpublished: config content}
engines.sitemap: {repack_sitemap: sitemap}
engines.translations: {Addresses: null, link_translations: site site_url addresses pages=}
engines.unused_options: {UNUSED: null, name_unused: theme extra custom_dir scripts=, name_unstyled: pages, name_unused_metadata: pages}
engines.zensical: {}
engines.zensical.callbacks: {answer_from: content, define_env: env, makeExtension: ''}
engines.zensical.command: {MACRO: null, COLOUR: null, run: content project args..., build: content project, silence: '', end_threads_at_exit: project
    code}
engines.zensical.configuration: {THEME: null, WORDS: null, HEAD: null, write_configuration: project folder main_url}
engines.zensical.extensions: {Entry: null, prepare_plugins: project folder, prepare_extensions: project folder, watch_macros: project}
engines.zensical.language: {Language: file main= given= content=, Language.find_file: self path, Language.write: self folder
    * is_new=, Language.read: self, Language.refer: self name, Language.variables: null, Language.places: null, Language.made: null,
  Language.finish: self written find_file name address, Language.given: null, Language.build_summaries: self nav find_file
    description, Language.mark: self output, Language.list_data: self, Language.scan: self site expected * only=, Language.begin: self
    file options language exceptions args... * site_url= look=, Language.list_macros: self page path=}
engines.zensical.menu: {add_section: nav content, list_menu_plugins: project, write_menu: project docs}
engines.zensical.notes: {keep_pages_of_notes: content, pack_note: file meta markdown page_list, NotesExtension: prose=, NotesExtension.extendMarkdown: self
    md}
engines.zensical.output: {WARNING: null, OUTPUTS: null, list_broken_links: printed docs, divert_output: file}
engines.zensical.pages: {BLOG: null, Hook: null, write_docs: project docs, Page: file meta markdown, Page.url: null, Page.title: null}
engines.zensical.preview: {log_mistakes: config_file docs on_log, remove_gone: project before now, wait_for_home_page: project,
  catch_up: project before now, describe_configuration: language, MistakeLog: config_file docs printed on_log, MistakeLog.emit: self
    record, MistakeLog.tell: self prose}
engines.zensical.project: {dump_yaml: data * flow=, write_if_changed: file content, Project: args... * keywords..., Project.find_file: self
    path}
engines.zensical.site: {OnLog: null, build_site: file site content=, serve_site: file address on_log listener=}
engines.zensical.source: {read_pages: docs language languages blog= unpublished=, Source: src_uri url content_string= abs_src_path=
    is_translated=}
engines.zensical.workspace: {GIT_PLUGINS: null, INCLUDES: null, new_project: config_file, name_docs: config, link_other_files: own
    project}
facts: {}
facts.backups: {Destination: null, Scope: null, EXPORT_JOB: null, Store: address= endpoint= secret= logins=, Store.secrets: null,
  SnapshotPolicy: namespace name claims has_selector repositories completed_at, BackupRepository: namespace name destination
    store=, ResticSnapshot: namespace name claims completed_at destination store=, ResticRun: namespace name created_at succeeded,
  WalArchiving: works since timeout_s, DatabaseBackupRun: namespace name database method phase created_at completed_at schedule=
    store=, RecoveryWindow: server completed_at failed_at recoverable_since=, ObjectStore: namespace name destination windows
    retention= store=, Trait: kind name=, VolumeTraits: scope namespace= name= traits= labels=, CopyMethod: needs= unless=
    finds_by=, DeclaredBackup: tool kind name included= excluded= storage= claims= database= selectors= methods= namespace=
    is_limited= is_remote=, DeclaredSchedule: tool source cron retention= time_zone= is_paused=, StatedBackups: backed_up=
    off_cluster=}
facts.base: {Untrusted: null, SourceName: null, Cause: null, UNREAD: null, T: null, NOT_RECORDED: null, Origins: null, need: value,
  attempt: compute, collect_origins: '', note_origins: args..., Namespaced: namespace name, Missing: code cause= parts=, Missing.missing: null,
  SkippedObject: namespace name path=, Partial: reason namespaces= skipped=, Partial.covers: self namespace, Origin: source
    locator observed_at= from_snapshot= failure= partial= from_dump= ignored_fields=, NotReadError: missing origin=, Reading: value
    origin, Reading.known: null, Reading.gap: self namespace=, Reading.is_forbidden: null, Reading.is_left_out: null, Reading.was_asked: null,
  Reading.if_installed: null, Reading.if_recorded: null}
facts.cluster: {NOT_STATED: null, ServerVersion: git_version platform=, ClusterVersion: name version, Resources: cpu_cores=
    memory_bytes= ephemeral_storage_bytes= pods= others=, Taint: key effect, Condition: type status reason= since=, Node: name
    roles ready schedulable taints conditions capacity allocatable os_image kernel_version kubelet_version container_runtime
    architecture zone instance_type provider= marks= devices= pool= addresses= created_at= region= way= rules= is_virtual=
    gpus= extensions=, Node.is_down: null, Node.adds_capacity: null, Node.is_control_plane: null, Namespace: name phase pod_security
    istio_dataplane istio_injection istio_revision= linkerd_injection= cluster= created_at= team= waypoint=, CustomResourceDefinition: name
    group= kind= versions=, NodeUsage: name cpu_cores memory_bytes, PodUsage: namespace name cpu_cores memory_bytes}
facts.delivery: {IN_CLUSTER: null, REMOTE: null, SyncResult: null, APPLICATION_KINDS: null, RUNNING_KINDS: null, parse_wave: text,
  ApplicationSource: repository path chart revision, ManagedObject: group kind namespace name status= doubt=, Deployed: revision
    at is_first=, GitopsApplication: engine kind namespace name project destination_namespace destination_cluster sources
    sync health revision sync_wave automated self_heal images owner objects history deployed_at app_version= team= created_at=
    suspended= last_sync= source_object= decrypts= depends_on= compared_at= ignores_fields= ignores_images= links=, GitopsApplication.is_local: null,
  GitopsApplication.has_chart_revisions: null, GitopsApplication.is_parent: null, FluxSource: namespace name kind url, ApplicationSet: namespace
    name applications rolling_sync applications_count= generators= has_error= affixes=, Project: namespace name any_destination=
    source_repositories=}
facts.dependencies: {Rule: null, Store: null, ClassKind: null, STORAGE_DRIVERS: null, SIGN_IN_PROXIES: null, list_nearest: file
    candidates, Connection: namespace name rule store=, Mention: rule namespace name middleware= software= caller= loaded_from=,
  Offer: namespace service store= store_name= is_prefix= is_reflected= kind= is_last_resort=, DeclaredClass: kind name controller,
  Edge: user used is_removed, StatedDependencies: add= remove=}
facts.details: {ConfigKind: null, Purpose: null, Retention: null, ConfigUse: kind name purpose path= namespace= hosts=, Location: kind
    address, Mount: path sub_path= is_read_only=, PodVolume: name source mounts= location=, PodDetails: volumes= uses=, CertificateDetails: secret
    hosts other_names}
facts.editions: {E: null, Public: args... * keywords..., Name: args... * keywords..., Message: args... * keywords..., ReadmeText: args...
    * keywords..., Counted: args... * keywords..., Reason: args... * keywords..., MetricLabels: args... * keywords..., Private: args...
    * keywords..., PrivateAddress: args... * keywords..., AliasedHost: args... * keywords..., AliasedNode: args... * keywords...,
  AliasedImage: args... * keywords..., AliasedUrl: args... * keywords..., Mark.PUBLIC: null, Mark.NAME: null, Mark.MESSAGE: null,
  Mark.README: null, Mark.COUNTED: null, Mark.REASON: null, Mark.LABELS: null, Mark.PRIVATE: null, Mark.PRIVATE_ADDRESS: null,
  Mark.HOST: null, Mark.NODE: null, Mark.IMAGE: null, Mark.URL: null, Mark: value names= * module= qualname= type= start=
    boundary=}
facts.exposure: {Zone: null, ZONES: null, EntranceKind: null, GATEWAY_KINDS: null, Clients: null, is_entry: text, Backend: namespace
    service, Hop: namespace name kind, Way: zone through= entrance= hosts= backends= hops= reason= is_stated= tls= sign_in=
    is_entrance= is_rejected= is_guess= unlinked_hosts= is_dead_end= is_inferred=, StatedExposure: internet= network= unknown=}
facts.factset: {SCHEMA: null, KUBERNETES: null, GITOPS: null, PROMETHEUS: null, T: null, once: compute, forget_results: facts,
  cluster_of: facts, readings: facts, fields_of: args..., observation_times: facts fields=, mark_as_done: step facts, FactSet: '*
    schema= edition= example= software= withheld= exposure= stated_edges= splits= corrections= groups= forecast= roles= identities=
    stems= spellings= reference= version= cluster_versions= nodes= namespaces= custom_resource_definitions= node_usage= pod_usage=
    pods= deployments= stateful_sets= daemon_sets= jobs= cron_jobs= rollouts= autoscalers= disruption_budgets= quotas= limit_ranges=
    service_accounts= service_monitors= pod_monitors= services= ingresses= http_routes= grpc_routes= tls_routes= ingress_routes=
    ingress_routes_tcp= openshift_routes= tcp_routes= udp_routes= ingress_routes_udp= virtual_services= istio_gateways= listener_sets=
    experimental_listener_sets= traefik_services= middlewares= tcp_middlewares= ingress_classes= security_policies= dns_endpoints=
    target_group_bindings= eks_target_group_bindings= gateway_classes= gateways= network_policies= cilium_policies= cilium_clusterwide_policies=
    calico_policies= calico_global_policies= admin_policies= baseline_policies= cluster_policies= peer_authentications= certificates=
    sealed_secrets= external_secrets= storage_classes= volume_claims= volumes= longhorn_volumes= longhorn_replicas= longhorn_nodes=
    longhorn_settings= longhorn_jobs= longhorn_backup_targets= backup_schedules= backup_locations= backups= volume_backups=
    restores= database_backups= databases= replication_sources= data_uploads= database_backup_runs= object_stores= kopiur_policies=
    kopiur_repositories= kopiur_cluster_repositories= k8up_snapshots= k8up_backups= ceph_clusters= ceph_block_pools= ceph_filesystems=
    argocd_applications= application_sets= projects= flux_git_repositories= flux_helm_repositories= flux_oci_repositories=
    flux_kustomizations= flux_helm_releases= repository= declared_applications= declared_application_sets= retired_applications=
    application_versions= delivery_steps= history= documents= document_problems= queries=', FactSet.observed_at: null}
facts.failure: {RemedyKind: null, Toll: down= affected= unknown= moves=, Toll.severity: null, Remedy: kind pods= nodes= memory_bytes=
    cpu_cores=, Step: remedy node before after keeps=, Holdout: namespace name reason, Advice: steps= holdouts= worst= loses_control_plane=
    is_cut=, RecordedToll: toll node= zone=, RecordedForecast: running survivors tolls= advice=}
facts.fleet: {Fleet: null, unread: reason, find_twins: fleet, Cluster: name facts max_age= is_live= past= is_site_starting=
    had_history= last_states= has_real_names= collected_history=}
facts.gaps: {T: null, NEWER_KINDS: null, NOT_IN_DUMP: null, pick: facts fields, find_gap: args... * namespace= tolerate= across_namespaces=,
  check_complete: args... * namespace=, permitted: args..., list_permitted_namespaces: facts, list_skipped: facts}
facts.grouping: {}
facts.grouping.corrections: {list_split_parts: splits namespace name, Split: application parts, StatedApplications: split=
    merge= rename= version=, StatedApplications.splits: null, Correction: application merged= name= image=}
facts.grouping.family: {list_mains: families, unite: families name bond, Family: name members bonds=, Family.head: null, Family.software: null,
  Family.hosts: null, Family.is_store: null, Family.is_auxiliary: null, Family.product: null, Family.as_group: self}
facts.grouping.members: {WORKLOADS: null, RELEASE_KINDS: null, Bond: null, is_telling: name, describe_workload: key pod_labels
    part_of images, MemberKey: kind namespace name, Member: key title instance= part_of= images= is_application= is_store=
    has_service= hosts= uses= folder= file=, Group: name namespace members bonds= joins=, Group.is_unit: null}
facts.grouping.operated: {OPERATED: null, Operated: image version= services= store= replicas=}
facts.grouping.rules: {group_synced: members unit * is_step, group_unmarked: members namespace, split_off: members names}
facts.image: {COMMIT: null, parse_image: text, flatten: repository, list_origins: image, is_image_of: image args..., repository_path: url,
  Image: registry repository tag digest, Image.name: null, Image.short: null}
facts.kinship: {GENERAL_CHARTS: null, STORE_IMAGES: null, COMPANIONS: null, VPN_SIDECARS: null, WEB_SERVERS: null, RUNTIMES: null,
  ALIASED: null, is_same_name: first second, is_similar_name: first second, is_companion: name args..., is_accessory: chart
    args..., name_folder: folder, is_collection: name, is_bundle: chart, is_store: name, is_component: name, is_layout: name,
  is_product: name parts, has_operator_version: software, name_with_maker: maker package, has_hidden_alias: name, list_runs: name,
  list_prefixes: name}
facts.links: {Links: null, LINK_PREFIXES: null, find_links: annotations}
facts.matching: {OF_NODES: null, OF_PODS: null, PARTIAL: null, build_node_finder: facts, match_nodes: facts, add_up_containers: result
    pods, NodeFinder: addresses pods=, NodeFinder.match: self result, NodeFinder.find: self host}
facts.measure_name: {parse_measure_name: name, MeasureName: cluster id application, MeasureName.in_cluster: null}
facts.merge: {T: null, FACT_TYPES: null, WORKLOAD_FIELDS: null, ROUTE_FIELDS: null, APPLICATION_FIELDS: null, NO_CONTROLLER: null,
  known: args... * none=, seen: args..., check_read: args..., find_missing: args..., known_workloads: facts, known_gitops_applications: facts,
  known_routes: facts, workloads: facts, gitops_applications: facts, missing_workloads: facts, missing_routes: facts}
facts.metrics: {NO_SERIES: null, NOT_A_SHARE: null, SEVERAL_SERIES: null, digest_of: promql, ByPod: promql owners aggregate
    peak_step_s=, Query: id promql labels= window_s= step_s= aligned= days= watches= replaces= looks_back_s= observed= present=
    counts_events= peaks_by= parts= by_pod=, Query.answered: self series warnings=, Query.digest: null, Point: at value, Series: labels
    points, QueryResult: id promql series step_s window_s warnings digest= from_snapshot= uptime= detail= covered_s= traffic=,
  QueryResult.query_digest: null, QueryResult.known: null}
facts.migrations: {}
facts.migrations.exposure: {add_ways: list_facts, add_networks: applications}
facts.migrations.histories: {Line: null, is_whole_state: line, migrate_whole_state: line}
facts.migrations.kinds: {fill_unrecorded_kinds: facts recorded}
facts.migrations.queries: {EARLIER_DIGESTS: null, WITHOUT_NODE_TOTALS: null, WITHOUT_SIDECARS: null}
facts.migrations.snapshots: {Document: null, OLDEST_SCHEMA: null, DAY_S: null, migrate_snapshot: document}
facts.network: {ZONES: null, Backend: null, DeclaredForwarder: tool namespace has_replicas, DeclaredNetwork: services= gateways=
    listener_sets= experimental_listener_sets= istio_gateways= dns_endpoints= middlewares= traefik_services= security_policies=
    tunnels= target_group_bindings= eks_target_group_bindings= tcp_middlewares= forwarders= traefiks= guessed=, DeclaredTraefik: classes,
  Gateway: namespace name listeners addresses= zone= class_name= requested_addresses= dns_targets= labels= uses= dns_names=
    * owner= tracking=, GatewayClass: name controller labels=, GatewayListener: name protocol port hostname allowed_namespaces=
    allowed_kinds=, IngressClass: name controller, IstioGateway: namespace name selector listeners dns_targets uses=, ListenerSet: namespace
    name gateway listeners accepted uses=, Monitor: kind namespace name selector any_namespace namespaces release=, NetworkPolicy: namespace
    name pod_selector types allows_all_ingress allows_all_egress expressions= allows_cluster_ingress= selects_all= ingress_rules=
    egress_rules= allows_mesh_ingress= * owner= tracking=, Route: namespace name kind hosts parents backends tls addresses=
    scheme= zone= ways= parent_refs= rules= labels= dns_targets= delegates= class_name= entry_points= sign_in= clients= funnel=
    has_address= host_aliases= redirects= links= uses= paths= served_rules= * owner= tracking=, Service: namespace name type
    selector ports labels= scraped= cluster_addresses= external_addresses= scheme= zone= headless= requested_addresses= clients=
    on_tailnet= ways= dns_names= tailnet_name= needs_lease= links= assigned_addresses= * owner= tracking=, ServicePort: name
    port protocol target= node_port=, Zone: null, Service.selects: self workload, Gateway.is_waypoint: null, Route.list_served: self,
  NetworkPolicy.selector: null}
facts.past: {}
facts.past.backup_history: {DAYS: null, COUNTED_FROM: null, MISSED_UNTIL: null, LAST_RUN_AT: null, RESTORE_FAILED_AT: null,
  read_runs: record day, read_time: record key, record_latest: record key time, read_last_restore: record, record_backups: facts
    recorded, merge_backups: key earlier later, drop_older_restore: record other, Runs: completed failed, LastRestore: ended_at
    seconds}
facts.past.day_ranges: {has_ranges: state moment, recall_range: state name, span_value: value, widen_ranges: earlier later,
  DayRange: least= most= low= high=, DayRange.widen: self other}
facts.past.delivery_history: {WINDOW: null, read_events: record kind since, merge_deployments: key earlier later, list_commit_times: facts,
  record_deployments: facts applications recorded}
facts.past.hidden_versions: {rename_lines: lines show}
facts.past.history: {SCHEMA: null, Values: null, SOME: null, YEAR: null, FINE: null, GROUPS: null, GROWING_GROUPS: null, VERSION_GROUPS: null,
  NAMED_GROUPS: null, NO_HISTORY: null, rename: line show, join_line: earlier later * drops=, unfold: lines, skim: lines,
  skip_misdated: states, subtract_state: state last, find_period: time now, add_state: lines last state, describe: change,
  find_counterpart: name other, drop_unseen: state, align_versions: before after, State: at cluster= applications= versions=
    measures= checks= down= revisions= uptime= unknown= regrouped= backups= traffic= ranges= deployments= track_record= owners=
    gaps=, Change: at kind name before= after= is_hit=, Change.is_upgrade: null, History: iterable=, History.changes: null,
  History.upgrades: null}
facts.past.history_file: {has_conflict: data, decode_lines: data name, encode_lines: lines replaced=}
facts.past.history_parts: {IsPublic: null, select_public: line is_public, join_private: lines private * borrows=, update_private: private
    before after is_public=}
facts.past.merging: {straighten: lines, Branched: line base}
facts.past.traffic_history: {recall_traffic: last, record_traffic: queries last, merge_traffic: _key earlier later}
facts.past.uptime_history: {NO_MEMORY: null, record_all_uptime: queries last, record_uptime: objective uptime recorded, merge_uptime: key
    earlier later, Memory: values= fingerprint= traffic= traffic_options= downtime=, Memory.fingerprint: _, Memory.find_earlier_start: self
    objective first, Memory.method_of: self objective, Memory.recall: self objective, Memory.recall_hosts: self objective
    since, Memory.recall_roles: self objective}
facts.problems: {DEPLOYED: null, NAMES: null, UNREADABLE_DUMP: null, REJECTED: null, CANNOT_PULL: null, CANNOT_RENDER: null,
  name_cluster: cluster warning, select_problems: warnings, is_for_doctor: warning, sum_up: lines remedy=, sum_up_charts: warnings,
  find_failure: source warnings, failed_sources: facts, find_stand_ins: facts needs=, refuse_unread: facts then told= sources=,
  is_failure: value, list_problems: facts, sum_up_problems: facts, sum_up_by_reason: lines, list_failed_queries: facts, SourceProblem: source
    kind detail cluster= parts=, SourceProblem.of_error: source error}
facts.promql_text: {STRING: null, strip_comments: promql, close_comment: promql, list_selectors: promql, has_matcher: promql
    label, add_matcher: promql label value}
facts.proxies: {EntryPoint: name port port_name is_udp= has_host_port= is_default= has_tls= redirects= trusts_headers= middlewares=,
  Provider: name class_name= namespaces= selector= reads_classes= crosses_namespaces= allows_external_names= allows_empty_services=
    has_safe_names=, Traefik: entry_points= providers= plugins= version= rule_syntax=, Cloudflared: metrics_port= port_name=
    has_token= rules= is_relied_on=}
facts.quantity: {parse_quantity: text}
facts.recognised: {Role: null, RoleHolders: role objects, Identity: namespace name environments= software= unlisted_group=
    image= version=}
facts.reference: {Audience: null, Value: null, ApplicationId: null, Cell: null, FOLDED: null, Term: text, Cron: text, Code: text,
  Address: text, ImageName: text, Url: host path= scheme= port=, Amount: number unit, Moment: at, Reach: zone, Line: values=
    form= is_remark= audience= applications=, Row: cells namespace= name= applications= file= audience= environments= rank=,
  Gap: kind cause partial=, Table: key columns rows gaps= lacks_details= unrendered=}
facts.rendered: {UNKNOWN_REPLICAS: null, OBJECT_FIELDS: null, Rendered: files= unrendered= hashed= pods= deployments= stateful_sets=
    daemon_sets= jobs= cron_jobs= rollouts= services= service_accounts= certificates= sealed_secrets= external_secrets= volume_claims=
    volumes= backup_schedules= longhorn_jobs= databases= database_backups= object_stores= replication_sources= schedules=}
facts.repository: {OTHER_REPOSITORY: null, UNREAD_BASE: null, UNKNOWN_CLASS: null, Engine: null, Role: null, ProblemKind: null,
  UnreadKind: null, FLUX_ITSELF: null, Unread: kind places tool= releases=, Readme: file text is_cut=, Repository: url ref
    commit committed_at files documents environments= environment= remote= unread= shown_environments= track_record= pulls_charts=,
  Chart: name version repository, DeclaredSource: repository path chart revision ref, DeclaredApplication: '* name namespace
    runs_in= engine kind role= own_namespace= sources= charts= images= routes= claims= tunnel= sync_wave= hook= depends_on=
    parent= team= unknown= paths= file= line= automated= suspended= project= destination= network= ways= listed= folder= readme=
    backups= nfs_mounts= local_charts= main_images= main_tag= remote_software= has_only_jobs= object_names= connections= mentions=
    offers= bonds= former_names= backends= mounts= is_rendered= volume_traits= classes= storage_classes= server= environments=
    is_shared= has_guessed_version= links= details=', DeclaredApplication.cluster: null, DeclaredApplication.clusters: null,
  DeclaredApplication.is_application: null, DeclaredApplication.may_serve: self route namespace, EnvironmentVersion: environment
    version superseded_at= is_of_chart=, ApplicationVersions: name namespace versions, DeclaredApplicationSet: '* name namespace
    children parent= file= line= generators= sync_wave= deployed= affixes=', DeclaredDocument: file line kind namespace name
    api_version=, DocumentProblem: file line kind_of_problem message, WaveStep: parent position label applications, Commit: id
    committed_at subject, MonthlyChanges: month commits, ApplicationHistory: name namespace kind last_changed_at last commits=
    first_changed_at= months=, History: applications commits= complete= first_commit_at= last_commit_at= months=}
facts.routing: {PathMatch: null, ParentRef: namespace name kind section= port= accepted=, Target: backend port= is_idle=,
  Branch: key backends, RoutePath: path= match= targets=, RouteRule: hosts= backends= middlewares= has_host_pattern= clients=
    pattern_domain= targets= crosses_namespaces= invalid_in= has_tls= is_understood= branches= paths=, ServedRule: rule way
    ports=, TunnelRule: host= service= address= port= has_path= host_header= tls= path=, TunnelConfiguration: namespace name
    rules, DnsEndpoint: namespace name records, TraefikService: namespace name backends idle_backends=, Middleware: namespace
    name sign_in clients chain labels= plugins= redirects_to_https= crosses_namespaces= mentions=, TargetSelector: kind selector
    crosses_namespaces=, SecurityPolicy: namespace name targets selectors sign_in clients is_refused is_merged has_authorization=
    default_action= clients_by_default=, TargetGroupBinding: namespace name service is_generated}
facts.scheduling: {T: null, Labels: null, Quantities: null, NodeTerms: null, NODE_NAME: null, HOST_PORT: null, DownReason: null,
  Doubt: null, Reason: null, recorded: value, NodeTaint: key value effect, Toleration: key value effect, Toleration.tolerates: self
    taint, PodTerm: selector topology_key namespaces is_exact=, Spread: term max_skew min_domains= honours_affinity= honours_taints=,
  PodRules: labels= node_selector= node_terms= tolerations= affinity= anti_affinity= other_requests= priority= preempts= is_evicted=
    has_host_data= has_other_rules= spreads=, NodeRules: labels= taints= allocatable=, VolumeRules: node_terms= is_nfs=, Shortage: resource
    needed free, Fate: reason shortage=, Fates: node zone= evicted_with_nodes= evicted_with_zones=}
facts.security: {Direction: null, ServiceAccount: namespace name automount pull_secrets=, PeerAuthentication: namespace name
    mode selector port_exceptions created_at= plain_ports=, Certificate: namespace name ready not_after renewal_at issuer=
    dns_names= details=, Certificate.has_expired: self now, SecretSource: kind namespace name synced store= target=, CiliumRule: selector
    types allows_all_ingress allows_all_egress allows_cluster_ingress ingress_rules= egress_rules= allows_world_ingress= blocks=
    allows_mesh_ingress=, CiliumPolicy: namespace name rules valid=, OrderedPolicy: namespace name may_close may_open}
facts.selector: {TERM: null, SET_TERM: null, EQUAL_TERM: null, parse_selector: text, require: key operator args..., Requirement: key
    operator values, Requirement.holds: self labels, Selector: match_labels= expressions=, Selector.selects_all: null, Selector.selects: self
    labels, SelectorIndex: entries, SelectorIndex.find: self labels args...}
facts.series: {API_SERVERS: null, PROBE_LABELS: null, NOT_BOOT: null, NEITHER_BOOT_NOR_VOLUME: null, BOOT_TIMES: null, by_node: promql
    args..., of_nodes: promql args... * metric=}
facts.snapshot: {PRIVATE_MODE: null, PUBLIC_MODE: null, PRIVATE_FILE: null, PUBLIC_FILE: null, ENCRYPTED_FILE: null, is_encrypted: file,
  encode_snapshot: facts, decode_snapshot: data name= form=, read_snapshot: path, check_replaceable: path edition, write_snapshot: facts
    path, Outline: '* schema= edition= example= software= withheld= exposure= stated_edges= splits= corrections= groups= forecast=
    roles= identities= stems= spellings= reference= version= cluster_versions= nodes= namespaces= custom_resource_definitions=
    node_usage= pod_usage= pods= deployments= stateful_sets= daemon_sets= jobs= cron_jobs= rollouts= autoscalers= disruption_budgets=
    quotas= limit_ranges= service_accounts= service_monitors= pod_monitors= services= ingresses= http_routes= grpc_routes=
    tls_routes= ingress_routes= ingress_routes_tcp= openshift_routes= tcp_routes= udp_routes= ingress_routes_udp= virtual_services=
    istio_gateways= listener_sets= experimental_listener_sets= traefik_services= middlewares= tcp_middlewares= ingress_classes=
    security_policies= dns_endpoints= target_group_bindings= eks_target_group_bindings= gateway_classes= gateways= network_policies=
    cilium_policies= cilium_clusterwide_policies= calico_policies= calico_global_policies= admin_policies= baseline_policies=
    cluster_policies= peer_authentications= certificates= sealed_secrets= external_secrets= storage_classes= volume_claims=
    volumes= longhorn_volumes= longhorn_replicas= longhorn_nodes= longhorn_settings= longhorn_jobs= longhorn_backup_targets=
    backup_schedules= backup_locations= backups= volume_backups= restores= database_backups= databases= replication_sources=
    data_uploads= database_backup_runs= object_stores= kopiur_policies= kopiur_repositories= kopiur_cluster_repositories=
    k8up_snapshots= k8up_backups= ceph_clusters= ceph_block_pools= ceph_filesystems= argocd_applications= application_sets=
    projects= flux_git_repositories= flux_helm_repositories= flux_oci_repositories= flux_kustomizations= flux_helm_releases=
    repository= declared_applications= declared_application_sets= retired_applications= application_versions= delivery_steps=
    history= documents= document_problems= queries=', Outline.observed_at: null}
facts.software: {TABLE: null, ONLY_DEFINITIONS: null, PARTS: null, Group: null, plain: name, read_rows: '', list_known_names: '',
  list_publishers: '', find_known: name images=, Software: id name= aliases= images= group= what= que= icon=}
facts.stages: {STAGES: null, PRODUCTION: null, HOMES: null, stage: name, promotion: name, production: names}
facts.storage: {Namer: null, StorageClass: name provisioner default reclaim_policy expandable, VolumeClaim: namespace name
    phase storage_class volume requested_bytes capacity_bytes access_modes= stated_backup= stated_off_cluster= created_at=
    excluded_from_backup= named_by= * owner= tracking=, VolumeClaim.size: null, VolumeClaim.has_volume: null, VolumeClaim.holds_own_data: null,
  Volume: name capacity_bytes driver phase= reclaim_policy= storage_class= is_node_bound= pool= rules= server= server_number=
    location= longhorn_volume=, LonghornVolume: namespace name claim_namespace claim written_bytes replicas jobs groups last_backup_at
    state= robustness= size_bytes= backup_target= is_confined= last_backup=, LonghornReplica: namespace name volume node healthy
    state=, DiskRoom: writable_bytes unpromised_bytes, LonghornNode: namespace name ready schedulable capacity_bytes available_bytes
    scheduled_bytes disks= room=, LonghornJob: namespace name task groups cron= retain= retention=, LonghornSetting: name
    pod_deletion_policy=, LonghornBackupTarget: namespace name available destination= store=, BackupSchedule: namespace name
    phase included excluded last_backup_at cron= paused= volumes= retention= is_selective= location=, Backup: namespace name
    schedule phase included excluded errors completed_at expires_at snapshots= location= moves_data= started_at= is_selective=,
  Backup.ttl: null, VolumeBackup: namespace name backup claim_namespace claim phase completed_at found_empty=, Restore: namespace
    name backup phase completed_at included= excluded= is_filtered= started_at=, Database: namespace name ready phase archives
    last_backup_at instances= recoverable_since= hibernated= suspended= tracking= destination= object_store= server= last_archive_at=
    last_snapshot_at= created_at= wal_archiving= retention= store= primary=, ReplicationSource: namespace name claim completed_at
    failed_at= found_empty= cron= paused= retention= store= snapshot= is_manual=, DatabaseBackup: namespace name database
    cron suspended last_at method=, BackupLocation: namespace name provider default phase destination= store=, CephCluster: namespace
    name health is_degraded capacity_bytes used_bytes, CephPool: namespace name pool spares}
facts.stores: {POSTGRESQL: null, STORES: null, KnownStore: id role= words= images= stateful_charts= quorum_images= possible_quorum_images=
    dump_command= dump_words= backup_name=}
facts.teams: {ANNOTATIONS: null, LABELS: null, find_team: labels annotations own=}
facts.track_record: {record_samples: samples, recall_samples: values, withhold_recorded: text show, Sighting: software version=
    chart_version= chart= publisher=, Sample: day commit= options= is_complete= is_cut= withheld_by= sightings=, TrackRecord: past
    present unread=}
facts.traffic: {TRAFFIC: null, WINDOW_DAYS: null, Audience: null, NO_TRAFFIC: null, add_by_day: tallies, Caveats: failed=
    failed_seconds= unanswered= probes= blind=, Tally: day requests errors timed seconds caveats= outage_rates=, Tally.known_caveats: null,
  Served: backends fingerprint tallies audience= marks=, Served.known_marks: null, Served.known_audience: null, Traffic: gateways=
    observed= served= method= has_past=}
facts.uptime: {HOUR_MIN: null, DAY_MIN: null, LOOKBACK_MIN: null, Timeline: null, Role: null, minute_of: moment, time_of: minute,
  count_observed: spans, average: spans, join: spans, clip: timeline start end, list_gaps: timeline start end, overlay: older
    newer, erase: timeline minutes, subtract: timeline unwanted, intersect: timelines, average_services: observed awaited
    doubts, combine: timelines choose, split: timeline length, Span: start end share is_off= coverage=, Span.minutes: null,
  Span.down_min: null, HostUptime: host fingerprint spans is_probed= private_until=, ProbeRole: fingerprint service role since=,
  Uptime: until spans method= hosts= ignored= silent= doubtful= roles= is_public= watched_since= probed= left_out=, Uptime.began: null}
facts.urls: {USER: null, NO_PORT: null, NO_DIGEST: null, USERINFO: null, IN_TEXT: null, strip_credentials: url, strip_credentials_in: text,
  split_git_url: url}
facts.values: {Body: null, MAX_TEXT: null, mapping: value, sequence: value, mappings: value, dotted: value key, nested: value,
  string: value, strings: value, text: value}
facts.workloads: {WorkloadKind: null, TEMPLATE_OWNERS: null, Progress: null, Owner: kind name, Tracking: argocd_id= instance=
    name= part_of= managed_by= chart= flux_kustomization= flux_helm_release= helm_release= version= made_by=, Tracked: namespace
    name * owner= tracking=, Container: name image requests limits liveness_probe readiness_probe run_as_non_root read_only_root
    privileged run_as_user= host_ports= is_sidecar=, Change: manager at, Workload: namespace name kind desired ready containers
    service_account labels host_network schedule created_at automount_token= host_pid= scraped= last_change= enforces_policies=
    team= suspended= host_access= root_access= nfs_mounts= progress= template_from= init_containers= pod_requests= pod_limits=
    backup_tool= connections= mentions= has_node_name= proxy= waits_since= mounted_images= links= last_run_at= details= time_zone=
    last_success_at= idle_claims= * owner= tracking=, Workload.all_containers: null, Workload.runs: self args..., PodSpec: containers
    init_containers service_account automount_token host_access root_access, OwnPodDetails: volumes= uses= containers= init_containers=,
  Stop: container reason exit_code at started_at= restarts=, ContainerSize: name memory_request memory_limit cpu_limit, Pod: namespace
    name node phase ready restarts reason owner component images cpu_request_cores memory_request_bytes started_at claims=
    last_stop= proxy= created_at= is_terminating= failing_container= tracking= labels= rules= fates= spec= bypasses_proxy=
    container_runs= sizes= scheduler_message= details= port_names=, Pod.is_finished: null, Autoscaler: namespace name target_kind=
    target_name= min_replicas= max_replicas= * owner= tracking=, DisruptionBudget: namespace name match_labels expressions=
    has_selector= min_available= max_unavailable= disruptions_allowed= allows_eviction= ignores_unready= * owner= tracking=,
  DisruptionBudget.selector: null, Quota: namespace name hard * owner= tracking=, LimitRange: namespace name default_requests
    default_limits}
guard: {makeExtension: '', define_env: _env}
integrations: {FORWARDERS: null, INTEGRATIONS: null, KINDS: null, Integration: null, Kind: null}
integrations.apisix: {INTEGRATION: null}
integrations.argo_rollouts: {INTEGRATION: null}
integrations.argocd: {AUTOMATED: null, ARGO: null, OWN_SERVER: null, RECOGNISERS: null, INTEGRATION: null, cluster: name server,
  sources: several one, revision: one several, generator: owners, history: found, made: found, is_rolling: strategy steps,
  list_affixes: template, name_generators: generators, list_deliveries: facts, SourceWire: repo_url= path= chart= target_revision=,
  AutomatedWire: self_heal= enabled=, DeployedWire: revision= revisions= deployed_at= id=, ObjectWire: kind= name=}
integrations.aws_load_balancer: {ANNOTATION: null, CLIENT_PATHS: null, INTEGRATION: null, is_own_class: class_name, read_clients: ranges
    security_groups prefix_lists, list_guards: facts attachment, list_namespaces_with_actions: facts, is_running: facts, list_bound_services: facts}
integrations.cert_manager: {INTEGRATION: null}
integrations.cilium: {NAMESPACE_KEYS: null, ACCOUNT_KEY: null, LAST_PORT: null, NEEDS_LEASE: null, CILIUM: null, INTEGRATION: null,
  cilium_rules: one more namespace=, CiliumPortWire: port= end_port= protocol=, CiliumPortWire.is_any: null, CiliumPortWire.covers: self
    port, CiliumPortsWire: ports=, CiliumRuleWire: to_ports= icmps=, CiliumIngressWire: to_ports= icmps= entities= endpoints=
    ranges= range_sets= from_nodes= from_groups=, CiliumEgressWire: to_ports= icmps= entities= endpoints= ranges= range_sets=
    to_services= to_nodes= to_groups= hosts=, DenyWire: ingress= egress=, CiliumSpecWire: endpoint_selector= ingress= egress=
    ingress_deny= egress_deny= enable_default_deny=}
integrations.cloudflare_operator: {INTEGRATION: null, list_mentions: manifest namespace}
integrations.cloudflare_tunnel: {IMAGE: null, TUNNEL: null, TARGET: null, DOMAIN: null, INGRESS_CLASS: null, INTEGRATION: null,
  read_cloudflared: container, find_targets: configuration, parse_rules: configuration namespace}
integrations.cloudnative_pg: {CNPG: null, INTEGRATION: null, list_pod_owners: facts}
integrations.cloudnative_pg_backups: {TOOL: null, CLAIM: null, Ways: null, BARMAN: null, CLUSTER_FIELDS: null, KINDS: null,
  archives: barman snapshots plugins, index_databases: facts, record_owners: facts, list_backups: facts, list_backup_runs: facts,
  declare_backups: manifest, list_traits: manifest, ParametersWire: barman_object_name= server_name=, PluginWire: enabled=
    is_wal_archiver= parameters=, BarmanWire: destination_path= endpoint_url= server_name= s3_credentials= azure_credentials=
    google_credentials=, WindowWire: last_successful_backup_time= last_failed_backup_time= misspelt_success= first_recoverability_point=}
integrations.contour: {INTEGRATION: null}
integrations.envoy_gateway: {INTEGRATION: null, list_guards: facts attachment}
integrations.envoy_metrics: {describe_metrics: facts}
integrations.external_dns: {TARGETS: null, HOSTNAME: null, SERVICE_NAMES: null, GATEWAY_NAMES: null, INTEGRATION: null, spell_annotation: name,
  resolve: facts names, is_explained: facts target}
integrations.external_secrets: {INTEGRATION: null}
integrations.flux: {INVENTORY_SEPARATORS: null, Conditions: null, Releases: null, FLUX: null, INTEGRATION: null, folder: source
    path attempted, release: chart version source reference, synced: conditions applied= attempted=, health: conditions suspended,
  namespace: asked own, releases: found, reconciled: times, latest_release: field, inventory: ids, list_deliveries: facts,
  ReleaseWire: chart_version= app_version= last_deployed= chart_name= status= version=}
integrations.gateway_api: {GATEWAY: null, GATEWAY_ROUTE: null, INTEGRATION: null, gateways: namespace parents}
integrations.ingress_nginx: {SIGN_IN: null, CLIENT_PATHS: null, HOST_ALIASES: null, REDIRECTS: null, INTEGRATION: null, read_clients: ranges
    older_name satisfy url auth_type args..., read_effective_clients: passthrough canary args..., may_run: entrance, add_aliases: facts
    ingress, list_stream_targets: facts, list_guards: _facts attachment}
integrations.istio: {ISTIO: null, ISTIOD: null, ZTUNNEL: null, ROOT_NAMESPACE: null, HBONE_PORT: null, RECOGNISERS: null,
  INTEGRATION: null, PortModeWire: mode=}
integrations.istio_metrics: {describe_metrics: facts}
integrations.istio_routing: {INTEGRATION: null, list_entrances: facts, list_attachments: facts}
integrations.k8up: {MOUNTS: null, COMMAND: null, INTEGRATION: null, list_backups: facts, declare_backups: manifest, list_traits: manifest}
integrations.knative: {INTEGRATION: null}
integrations.kopiur: {GROUP: null, UNRESOLVED: null, BACKENDS: null, DESTINATION: null, INTEGRATION: null, list_backups: facts,
  list_backup_schedules: facts, declare_backups: manifest, ReferenceWire: kind= namespace= name=, SourceWire: pvc= pvc_selector=,
  S3Wire: endpoint= storage_account= bucket= container= prefix=}
integrations.kubernetes: {INTEGRATION: null}
integrations.kubernetes.cluster: {ROLE_PREFIX: null, LABEL_MARKS: null, POOLS: null, KUBEADM_MARK: null, FLANNEL_MARK: null,
  K3S_ARGS: null, K3S_POLICIES: null, K3S_NO_POLICIES: null, KINDS: null, roles: labels, pool: labels, conditions: found,
  provider: provider_id, marks: labels kubeadm_socket flannel k3s, devices: capacity, addresses: found, identity: name uid,
  AddressWire: type= address=}
integrations.kubernetes.ingress: {list_entrances: facts, list_attachments: facts, list_relays: facts}
integrations.kubernetes.locations: {AttributesWire: null, read_attribute: attributes name, find_location: nfs host_path driver
    attributes local=, FolderWire: path=}
integrations.kubernetes.network: {BALANCER: null, AWS: null, KINDS: null, inside: several one, outside: addresses names several=
    name= asked=, scheme: asked internal azure google nlb}
integrations.kubernetes.own_pods: {is_own_pod: fact, add_pod_details: fact item}
integrations.kubernetes.pod_details: {read_pod_details: containers volumes pull_secrets claim_templates=, VolumeWire: name=
    persistent_volume_claim= ephemeral= nfs= hostPath= image= csi= secret= config_map= projected= azure_file= cephfs= cinder=
    flex_volume= iscsi= rbd= scale_io= storageos=}
integrations.kubernetes.pod_security: {DEFAULT_CAPABILITIES: null, SAFE_SYSCTLS: null, SELINUX_TYPES: null, HOST_SETTINGS: null,
  Containers: null, find_host_access: containers init_containers pod args... * host_users=, find_root_access: containers init_containers
    pod * host_users=, read_pod_security: spec container, ProfileWire: type=, SeLinuxWire: type= user= role=, WindowsWire: host_process=,
  CapabilitiesWire: add=, SysctlWire: name=, ContextWire: run_as_non_root= run_as_user= app_armor_profile= seccomp_profile=
    se_linux_options= windows_options=, UserWire: run_as_non_root= run_as_user= app_armor_profile= seccomp_profile= se_linux_options=
    windows_options= sysctls=, SecurityWire: run_as_non_root= run_as_user= app_armor_profile= seccomp_profile= se_linux_options=
    windows_options= read_only_root_filesystem= privileged= capabilities= proc_mount=, HostWire: host= port=, HandlerWire: http_get=
    tcp_socket=, LifecycleWire: post_start= pre_stop=, HostPortWire: host_port= host_ip= container_port= name= protocol=,
  ConfinementWire: security_context= ports= liveness_probe= readiness_probe= startup_probe= lifecycle=, ConfinementWire.host_ports: null,
  ConfinementWire.reachable_host_ports: null}
integrations.kubernetes.progress: {READY_REPLICAS: null, READY_DAEMONS: null, DESIRED_DAEMONS: null, OF_DEPLOYMENT: null,
  OF_STATEFUL_SET: null, OF_DAEMON_SET: null, OF_JOB: null, OF_CRON_JOB: null, ReplicaStatusWire: replicas= updated_replicas=
    ready_replicas= available_replicas= conditions=, ReplicaStatusWire.is_warming_up: null}
integrations.kubernetes.requests: {pod_request: resource number, list_sizes: containers init_containers, list_other_requests: containers
    init_containers, HostPortWire: host_port= protocol= host_ip= name=, InitContainerWire: name= restart_policy= resources=
    ports= image= security_context= liveness_probe= readiness_probe= startup_probe= lifecycle=}
integrations.kubernetes.scheduling: {UNREACHABLE: null, OF_POD: null, OF_NODE: null, OF_VOLUME: null, is_system_path: host_path,
  TermWire: match_expressions= match_fields=, TaintWire: key= value= effect=, NfsWire: server= path= read_only=}
integrations.kubernetes.security: {Raw: null, KINDS: null, allows_all: rules, allows_cluster: rules, PeerWire: namespace_selector=
    pod_selector=, IngressWire: peers= ports=, EgressWire: peers= ports=}
integrations.kubernetes.statuses: {PodConditionWire: type= status= reason= last_transition_time= message=, WaitingWire: reason=,
  TerminatedWire: reason= exit_code= finished_at= started_at=, StateWire: waiting= terminated=, GrantedWire: requests=, ContainerStatusWire: name=
    image_id= restart_count= state= last_state= resources=}
integrations.kubernetes.storage: {NODE_KEY: null, ATTRIBUTES: null, OLDER_CLASS: null, KINDS: null, stored_bytes: path}
integrations.kubernetes.workloads: {Amount: null, Proxy: null, OWNER: null, PROXIES: null, REDIRECTION: null, ENFORCES: null,
  CONTROLLERS: null, Statuses: null, REPLICAS: null, KINDS: null, reason: statuses own init_statuses= conditions=, last_stop: statuses
    init_statuses=, images: names images statuses, proxy: containers first redirection, containers: found pod, enforces_policies: found,
  last_change: managers, workload_kind: field names * template= keywords..., default_limits: limits, default_requests: limits,
  ResourcesWire: requests= limits=, ContainerWire: security_context= ports= liveness_probe= readiness_probe= startup_probe=
    lifecycle= name= image= args= command= env= env_from= resources= restart_policy= volume_mounts= volume_devices=, ContainerWire.probed_port: null,
  ContainerWire.host_ports: null, ContainerWire.reachable_host_ports: null, ManagerWire: manager= subresource= time=, LimitWire: type=
    default= default_request=}
integrations.linkerd: {INTEGRATION: null}
integrations.listeners: {IN_MESH: null, REFUSED: null, NO_LISTENER: null, NO_GATEWAY: null, MERGED_CLASS: null, index_gateways: facts,
  list_entrances: facts, list_attachments: facts, attach_to_listeners: route hosts entrance allowing offered}
integrations.longhorn: {LONGHORN: null, DEFAULT_GROUP: null, COPIES: null, UNAVAILABLE: null, Disks: null, INTEGRATION: null,
  enabled: prefix, total: field, list_backups: facts, declare_backups: manifest, list_traits: manifest, list_redundancy: facts,
  DiskWire: storage_maximum= storage_available= storage_scheduled= conditions=}
integrations.longhorn_placement: {DRIVER: null, SETTINGS: null, name_persistent_volume: facts volume, index_volumes: facts,
  list_volume_places: facts, list_volume_releases: facts, release_all: facts, add_replicas: facts volumes}
integrations.metrics_server: {INTEGRATION: null}
integrations.nginx_ingress: {INTEGRATION: null}
integrations.openshift: {ROUTERS: null, INTEGRATION: null, list_entrances: facts, list_attachments: facts}
integrations.ordered_policies: {INTEGRATION: null}
integrations.other_backups: {CLUSTER_WIDE: null, FILE_TOOLS: null, DATABASE_TOOLS: null, JOB: null, JOB_NAME: null, FIELDS: null,
  INTEGRATION: null, recognise: name images * is_scheduled, list_backups: facts, declare_backups: manifest}
integrations.other_charts: {INTEGRATION: null}
integrations.other_forwarders: {TUNNELS: null, FORWARDERS: null, INTEGRATION: null}
integrations.prometheus_operator: {MONITOR: null, INTEGRATION: null}
integrations.rook_ceph: {TOOL: null, DRIVER: null, DEGRADED: null, NOT_REPORTED: null, INTEGRATION: null, list_redundancy: facts,
  list_storage_systems: facts, ReplicatedWire: size=, ErasureCodedWire: coding_chunks=, PoolWire: replicated= erasure_coded=}
integrations.sealed_secrets: {INTEGRATION: null}
integrations.shared: {}
integrations.shared.addresses: {PRIVATE_RANGES: null, PRIVATE: null, HOSTS: null, SCHEMES: null, LOCAL_DOMAINS: null, zone_of: address
    scheme=, is_tailnet_address: address, split_list: args..., classify_clients: ranges, find_service: host namespace, covers: pattern
    host, overlap: first second, is_placeholder: text}
integrations.shared.arguments: {list_flags: container, read_variables: container, Program: args... * keywords..., Program.ports: null,
  Program.probed_port: null}
integrations.shared.backends: {NO_SERVICE: null, NO_PORT: null, index_services: facts, index_pod_selectors: services, lacks_port: service
    port route_kind=}
integrations.shared.base: {Integration: '* name understood kinds= charts= routes_in_git= added_pod_labels= pod_owner_fields=
    list_pod_owners= list_deliveries= backup_fields= destination_fields= list_backups= list_all_backups= list_backup_runs=
    list_backup_schedules= list_restores= declare_backups= list_traits= list_redundancy= list_storage_systems= list_disks=
    list_volume_places= list_volume_releases= list_daemon_groups= schedule_fields= list_schedules= unread_schedules= declare_schedules=
    safeguard_fields= list_safeguards= list_memberships= exposure_fields= forwarders= list_entrances= list_attachments= list_relays=
    list_guards= describe_metrics=', Integration.list_pod_owners: args..., Integration.list_deliveries: args..., Integration.list_backups: args...,
  Integration.list_backup_runs: args..., Integration.list_backup_schedules: args..., Integration.list_restores: args..., Integration.declare_backups: args...,
  Integration.list_traits: args..., Integration.list_redundancy: args..., Integration.list_storage_systems: args..., Integration.list_disks: args...,
  Integration.list_volume_places: args..., Integration.list_volume_releases: args..., Integration.list_daemon_groups: args...,
  Integration.list_schedules: args..., Integration.declare_schedules: args..., Integration.list_safeguards: args..., Integration.list_memberships: args...,
  Integration.list_entrances: args..., Integration.list_attachments: args..., Integration.list_relays: args..., Integration.list_guards: args...,
  Integration.describe_metrics: args...}
integrations.shared.charts: {DEFAULT_CLASS: null, declare_class: kind name controller= * is_default=, Release: values namespace
    full_name, Release.read: self path, KnownChart: '* name list_objects= list_proxy_classes= list_storage_classes= list_class_parameters=
    services= resource_name_at= list_offers= has_ingress_by_default= list_shared_hosts= list_middlewares= volume_keys= other_volume_keys_in=
    is_persistence_off= list_parts_without_claim= is_standalone= drops_empty_parts= default_replicas= adds_primary=', KnownChart.list_objects: _subject,
  KnownChart.list_storage_classes: _subject, KnownChart.list_class_parameters: _subject, KnownChart.list_offers: _subject,
  KnownChart.list_shared_hosts: _subject, KnownChart.list_middlewares: _subject, KnownChart.list_parts_without_claim: _subject,
  ChartClass: '* usual_name name_at= default_at='}
integrations.shared.common: {LABELS: null, SCRAPE: null, HELM: null, COMMON: null, Amounts: null, controller: owners, maker: owners,
  tracking: labels argocd_id release release_namespace, team_by: key=, selector: found, plural: kind, label: key, default: path
    otherwise kind=, length: path kind, as_text: path, reference: path default_kind, opposite: path, is_true: path, quantity: path
    kind, selector_part: path part, parse_moment: text, moment: path, find_condition: conditions name, condition: kind unknown=,
  parse_amount: amounts key, parse_bytes: amounts key=, parse_resources: amounts, OwnerReference: kind= name= controller=,
  RequirementWire: key= operator= values=, SelectorWire: match_labels= match_expressions=, Kind: field names * keywords...,
  Kind.fact: null, Kind.shape: null, Kind.naming_teams: self key, Kind.groups: null, Kind.label: null, Kind.path: self version,
  ConditionWire: type= status= reason= last_transition_time=}
integrations.shared.decode: {Text: null, EACH: null, READERS: null, convert: make args... * types=, constant: value, pairs: labels,
  reader: path kind, Wire: '', Conversion: make paths types=, Shape: fact sources, Shape.parse: self wire, Shape.parse_all: self
    wires}
integrations.shared.destinations: {CLOUD_DOMAINS: null, CLOUD_S3: null, SERVICE: null, CLOUD_DISKS: null, LOCAL_SNAPSHOTS: null,
  WITHOUT_SNAPSHOTS: null, mask_credentials: address, read_store: address endpoint= folder=, locate_address: address, locate_snapshot: driver,
  agree_on: candidates, add_logins: store secrets}
integrations.shared.entrances: {WEB_PORTS: null, WEB: null, describe_forwarder: name repository args..., hop: kind fact, name_product: controller
    class_name services=, list_rules: route, find_other_ports: ports own, find_listening: facts addresses ports=, add_siblings: facts
    services ports=, is_controller_of: class_name service_name, find_controllers: facts class_name, Entrance: kind name hops=
    addresses= services= could_have= class_name= scheme= dns_targets= zone= aliases= is_exact= product= is_unread=, Entrance.could_have: _service,
  Attachment: route rule entrance tls listeners= other_ports= ports= doubt= listener_set= listener_ports= needs_idle_backends=
    refusals=, Detachment: route reason backends= subject= is_mistake=, Guard: sign_in= clients= unread=, Forwarder: name
    image charts= has_rules_in_git= repositories=, Forwarder.is_in: self image}
integrations.shared.evidence: {ClaimKey: null, is_included: namespace included excluded, Reference: kind namespace name, Reference.to: kind
    fact, BackupCopy: by last tool= claim= evidence= destination= is_by_name= replays_until= replays_since= listed_since=
    name= store= is_snapshot= crons= is_unreachable= had_errors= recoverable_since=, BackupRun: tool ended_at is_complete
    is_partial errors covers claim= is_archiving= by= failed_claims= failed_uploads=, BackupRun.failed: tool time claim, Restores: tool
    has_backups last missing by_namespace= last_whole=, BackupDoubt: reason namespace= claim= copy=, Redundancy: tool volume
    is_replicated is_whole, StorageSystem: name health capacity_bytes used_bytes, NodeDisks: node capacity_bytes available_bytes
    scheduled_bytes, Manifest: group kind namespace name spec labels= annotations= volume=, Manifest.is_a: self group kind,
  Manifest.get: self path, Manifest.parts: self path, Manifest.selectors: self path, Manifest.text: self path, Manifest.texts: self
    path}
integrations.shared.git_routes: {make_rule: hosts namespace services, RouteInGit: group kind usual_class read_rules}
integrations.shared.maker_labels: {DISTRIBUTION: null, ADD_ON: null, read_maker: labels}
integrations.shared.manifest: {Fill: null, parse_manifest: kind manifest fill=}
integrations.shared.mentions: {find_mentions: settings namespace key=, list_url_hosts: text, list_services_meant: mention}
integrations.shared.meters: {Labelled: null, GRPC_ERRORS: null, ENVOY_STARTED: null, ENVOY_START_TIME: null, pair_branches: route,
  Meter: '* requests errors= timed duration unit_s= failures= other_errors= abandoned= unclear=', RequestMetrics: '* meters
    label parts= signs started start_time= expected list_forms'}
integrations.shared.placement: {VolumePlace: volume replica_nodes server=, VolumeRelease: driver owner_kinds, DaemonGroup: driver
    deployments needed}
integrations.shared.proxies: {PRODUCT: null, SHOWS_TLS: null, SIGN_IN_PROXY: null, SOFTWARE_BY_WORD: null}
integrations.shared.recogniser: {Recogniser: role find}
integrations.shared.routes: {NAMESPACE: null, ROUTE: null, ADDRESS_ANNOTATIONS: null, PATH_MATCHES: null, BASIC_AUTH: null,
  EXTERNAL_AUTH: null, find_idle: namespace references, read_targets: namespace references, backends: namespace found, services: namespace
    names other=, either: first second=, use_for_tls: args..., is_there: found, read_status: conditions condition_type, name_external_auth: service,
  NamedWire: name= namespace=, TargetWire: name= namespace= kind= port= weight=}
integrations.shared.running: {HealthState: null, PodOwner: namespace name kind desired ready progress is_failing= * owner=
    tracking=, Delivery: application state watches_health not_compared is_faulty=}
integrations.shared.safeguards: {SafeguardKind: null, Mesh: null, Safeguard: tool works renews_at=, Membership: mesh meshed
    mode=}
integrations.shared.schedules: {keep_for: age, read_counts: manifest path last yearly, Schedule: source cron task= has_seconds=
    time_zone= is_paused= is_rejected= retention= last_success= subjects= store=}
integrations.tailscale: {CLASS: null, FUNNEL: null, HOSTNAME: null, ON_TAILNET: null, INTEGRATION: null, find_full_name: status_hosts
    asked, find_zone: ingress, is_sidecar_of: workload}
integrations.traefik: {TRAEFIK: null, TRAEFIK_HOST: null, TRAEFIK_NAME: null, ANNOTATION: null, DASHBOARD_SERVICES: null,
  TRAEFIK_ROUTE: null, INTEGRATION: null, traefik_hosts: rules, list_guards: facts attachment, list_relays: facts}
integrations.traefik.arguments: {read_traefik: container}
integrations.traefik.assumed: {NOT_EXPOSED: null, MAY_REDIRECT: null, attach_own_route: facts route, name_class: facts class_name,
  list_class_aliases: facts class_name, takes_classless: facts, attach_ingress: facts ingress controller, may_add_tls: controller,
  list_doubts: facts attachment}
integrations.traefik.chart: {CHART: null}
integrations.traefik.faults: {list_faults: facts instance route rule chain, Fault: reason subject=, Fault.is_certain: null}
integrations.traefik.instances: {CRD: null, INGRESS: null, GATEWAY: null, INGRESS_CONTROLLER: null, GATEWAY_CONTROLLER: null,
  ADMIN_ENTRY_POINTS: null, watches: provider namespace, selects: provider labels, find_ports: service point, list_unread_services: facts,
  list_unread_entrances: facts, list_instances: facts, Instance: facts workload settings, Instance.takes: self route, Instance.gateways: null,
  Instance.choose_entry_points: self names * is_udp=, Instance.entrances: null}
integrations.traefik.matchers: {SYNTAXES: null, parse_match: rule, Requests: host= is_pattern= clients= void_in= paths=, Match: alternatives
    invalid_in}
integrations.traefik.metrics: {describe_metrics: facts, hash_match: match}
integrations.traefik.middlewares: {OF_CRD: null, OF_INGRESS: null, Chain: null, split_middlewares: annotation, name_middleware: name
    namespace, asks_for_oidc: plugin settings, choose_reading: facts route, index_middlewares: middlewares, list_names: middleware,
  follow_chains: names index, find_chain: facts route names, asks_for_https: chain, has_circle: chain, list_guards: facts
    attachment}
integrations.traefik.routers: {list_entrances: facts, list_attachments: facts, serve_ingress: facts ingress, serve_at_gateway: facts
    attachment}
integrations.velero: {VELERO: null, CLOUDS: null, UNNAMED: null, BACKUP_NAME: null, INTEGRATION: null, includes: backup namespace,
  list_complete: facts, list_backups: facts, list_backup_runs: facts, list_backup_schedules: facts, list_restores: facts}
integrations.velero_schedules: {EXCLUDE_LABEL: null, declare_backups: manifest, list_traits: manifest}
integrations.volsync: {INTEGRATION: null, list_backups: facts, list_backup_runs: facts, list_backup_schedules: facts, declare_backups: manifest}
measures: {CATALOGUE: null, MEASURES: null, QUERIES: null, Catalogue: null, Measure: null, Measurement: null, load_catalogue: path
    standard=, measure_all: facts catalogue= past=, measure_on_demand: facts catalogue past, title_of: group, SPELT: null}
measures.applications: {NOT_LISTED: null, NAMESAKES: null, VERSION: null, narrow: measure facts name, explain_unknown: name
    measured, Measurements: listed find, Measurements.get: self name default=}
measures.audit: {is_about_what_runs: measure, PublicMeasurements: measured catalogue chosen}
measures.availability: {DAYS_SHOWN: null, DAY_S: null, MEASURES: null, OBJECTIVES: null, SLACK_MIN: null, WINDOWS: null, Day: null,
  Objective: null, Outage: null, Run: null, Window: null, describe_coverage: null, list_days: null, list_outages: null, read_window: null}
measures.availability.beginning: {find_creation: application, find_beginning: facts namespace first_record created_at=, list_former_hosts: facts
    beginning, may_be_renamed: facts beginning}
measures.availability.objective: {WINDOWS: null, PUBLIC_SERVICES: null, OBJECTIVES: null, MEASURES: null, measure_hosts: facts
    objective hosts days namespace= created_at=, Objective: id title promql down target= places= has_own_target=, Objective.uptime: null,
  Objective.summarised: null, Objective.is_up_or_down: null, Objective.queries: null, Objective.measures: null, Objective.is_met: self
    availability, Objective.failed: null, Objective.share: self days, Objective.each_day: null, Objective.each_day_minutes: null,
  Objective.since: null, Objective.minutes: self days, Objective.by_minute: null}
measures.availability.periods: {SLACK_MIN: null, DAYS_SHOWN: null, merge_outages: outages, Watched: args... * keywords...,
  Watched.id: null, Watched.target: null, Watched.uptime: null, Watched.summarised: null, Watched.places: null, Watched.is_up_or_down: null,
  Window: objective days end share measured_min first age= timeline= probed= left_out= if_renamed=, Window.judged_min: null,
  Window.unobserved_min: null, Window.bounds: null, Window.held_min: null, Window.is_short: null, Window.gap_min: null, Window.down_min: null,
  Window.budget_min: null, Window.left_min: null, Window.shown_budget_min: null, Window.shown_down_min: null, Window.left_bounds: null,
  Day: date minutes measured_min share outage_min= is_doubtful=, Day.down_min: null, Day.gap_min: null, Day.is_gappy: null,
  Outage: start end down_min places= is_off= pause_min= may_be_longer= up_min=, Outage.minutes: null, Outage.is_estimate: null,
  Outage.is_measured: null}
measures.availability.request_sums: {add_up: parts, count_down: timeline, find_outages: facts, Sums: requests= good= errors=
    unanswered= timed= seconds= probes= failed_probes= least_lost= most_lost= more_lost=, Outages: facts, Outages.find_own: self
    served, Account: served traffic outages today, Account.sum_days: self}
measures.availability.summaries: {DAY_S: null, read_window: facts objective days, list_days: facts objective, list_outages: facts
    objective, SummaryQueries: '', SummaryQueries.share: self days, SummaryQueries.minutes: self days, SummaryQueries.since: null,
  SummaryQueries.each_day: null, SummaryQueries.each_day_minutes: null, SummaryQueries.by_minute: null, SummaryQueries.failed: null,
  RecordedQueries: objective, RecordedQueries.share: self days, RecordedQueries.minutes: self days, RecordedQueries.since: null,
  RecordedQueries.each_day: null, RecordedQueries.each_day_minutes: null, RecordedQueries.by_minute: null, RecordedQueries.failed: null,
  Run: start end share}
measures.availability.timeline: {NOT_OBSERVED: null, read_window: facts objective days, read_host_window: facts objective
    hosts days namespace= created_at=, list_days: facts objective, split_days: timeline now count since=, list_outages: facts
    objective}
measures.availability.wording: {describe_observed: window, is_vague: window, qualify: window, describe_scope: window, qualify_budget: window,
  describe_coverage: window}
measures.backups: {STATED: null, MEASURES: null}
measures.base: {Currency: null, Unit: null, Value: null, Form: null, ListDays: null, Compute: null, DAY_MIN: null, INCOMPLETE: null,
  STAND_IN: null, take: measure facts, total: values, share: part whole, format_value: value unit, is_upper_bound: amount,
  format_threshold: target unit, format_bounds: bounds unit, describe_minutes: minutes, Bounds: low high, Windowed: value
    covered note bounds= qualifier= age= is_stopped= scope= form= range_qualifier= list_days= probe_share=, Measure: id title
    definition compute unit= adds_up= query= window= per_application= is_owners= application_title=, Measurement: measure
    value origins note= covered= doubt= bounds= qualifier= is_incomplete= age= near= is_stopped= scope= form= range_qualifier=
    list_days= probe_share=, Measurement.decide: self test thresholds=, Measurement.observed_at: null, Measurement.gap: null,
  Measurement.amount: null, Measurement.remark: null, Measurement.text: null, Measurement.as_range: self}
measures.catalogue: {PlannedChart: query title unit definition=, Catalogue: scorer= objectives= own_measures= own_queries=
    charts= mentioned= refer=, Catalogue.by_id: null, Catalogue.queries: null, Catalogue.measures: null, Catalogue.list_measures: self
    past, Catalogue.check_badges: self names, Catalogue.labelled_for: self clusters, Catalogue.with_targets: self targets}
measures.cluster: {FINISHED: null, NODES: null, WORKLOADS: null, NETWORK_AND_STORAGE: null, MEASURES: null, distinct: values}
measures.coverage: {COVERED: null, find_least: taken, describe_part: observed_min window_min slack_min=, is_young: age window,
  describe_gap: minutes, describe_age: age, count_days: age, qualify_value: value covered window age=, qualify_result: value
    result query}
measures.crowdsec: {BLOCK_COUNTS: null, MEASURES: null, count_until_stopped: read facts query}
measures.databases: {QUERIES: null, MEASURES: null}
measures.days: {find_range: taken, record_ranges: measured recorded now last, round_down: value}
measures.delivery: {SOON: null, SLACK: null, COUNTED: null, LEAD: null, FAILED: null, RECOVERED: null, MEASURES: null, build_measures: objectives
    past=}
measures.dependencies: {MEASURES: null}
measures.exporters: {EXPORTERS: null, read_asset: name, explain_no_series: facts query, Exporter: id name series gives advice
    images= queries= labels= problem= if_empty= measures= needs= if_unmatched= job= pod_images= pod_labels= is_daemon_set=
    if_up= without_operator= if_installed= is_prober=, Exporter.query: null, Exporter.select_queries: self names, Exporter.index_needed: self
    queries, Exporter.is_needed_for: self measure, Exporter.is_running: self facts}
measures.expression: {Evaluate: null, parse_expression: text, build_compute: value whole unit}
measures.failure: {NO_ZONES: null, MEASURES: null}
measures.file_format: {build_query: entry name, OwnerChart: over= step= by= title= query=, OwnerMeasure: id title definition
    query unit= window= chart= observed=}
measures.fleet: {SUMS: null, Taken: null, measure_fleet: clusters find_cluster=}
measures.gitops: {RULE: null, OBJECT_RULE: null, BY_CONTROLLER: null, MEASURES: null}
measures.on_demand: {OnDemand: measures facts refer=}
measures.owner: {MAX_POINTS: null, File: null, add_owner_measures: base path, find_promql_error: promql, OwnerComputed: id
    title definition value of= unit=, OwnerObjective: id title= query= down= objective=, OwnerPower: query price=, MeasuresFile: measures=
    computed= availability= power= queries=}
measures.pod_usage: {build_pod_meter: facts catalogue, index_current_usage: facts catalogue applications pods, answer_beside: facts
    catalogue name chart=, index_peaks: facts catalogue applications, index_restarts: facts catalogue applications}
measures.power: {DAYS: null, build_measures: promql price currency}
measures.promql: {QUERIES: null, BY_ID: null, MEASURES: null, answer: facts query, known_answer: facts query, find_result: facts
    query, latest: facts query, measure_query: name title definition query unit * window=, read_volume_usage: facts query=}
measures.queries: {HOUR_S: null, WEEK_S: null, STEP_OF_USE_S: null, NODE: null, CLAIM: null, WORKLOAD: null, INSTANT: null,
  RANGE: null, BLOCKS: null, USE: null}
measures.recovery: {MEASURES: null, record_recovery: facts recorded applications, build_measures: past}
measures.reserved: {is_reserved: id_ catalogue}
measures.shipped: {MEASURES: null, QUERIES: null}
measures.standard: {}
measures.standard.rules: {Outcome: null, LONG_RUNNING: null, SYSTEM: null, ENTRANCES: null, ENCRYPTED: null, UNENFORCED: null,
  NO_WORKLOAD: null, NO_SERVICE: null, PASS: null, RULES: null, KNOWN: null, judge: failing looked_at nothing, check_own_namespace: subject,
  check_service_account: subject, check_network_policy: subject, check_disruption_budget: subject, check_quota: subject, check_probes: subject,
  check_route: subject, check_metrics: subject, check_host: subject, check_non_root: subject, Finding: outcome detail= cause=,
  Context: facts protection tenants, Context.first_tenants: null, Context.listeners: null, Subject: application context thresholds,
  Subject.workloads: null, Subject.long_running: null, Rule: id title why checked fix check thresholds=}
measures.standard.score: {COUNTED: null, WHAT_COUNTS: null, SCORER: facts, MEASURES: null, list_rules: standard, score_all: facts
    standard, build_measures: scorer, Score: application findings, Score.count: self args..., Score.counted: null, Scorecard: rules
    scores standard, Scorecard.by_application: null, Scorecard.outcomes: self rule, Scorer: standard, Scorer.measures: null}
measures.standard.settings: {Amount: null, load_standard: path known, Thresholds: resources= min_replicas= directions= probes=
    tls=, Exemption: applications rules reason, Exemption.covers: self application rule, StandardFile: rules= exemptions=,
  Standard: off= thresholds= exemptions=, Standard.of: self rule, Standard.exemption: self application rule}
measures.traffic: {MEASURES: null, count_traffic: facts application=, describe_probe_share: share, Counted: traffic tallies
    served= lacks_routes= age=}
measures.upgrades: {WHAT: null, HIT: null, MEASURES: null, list_upgrades: past, build_measures: past}
measures.usage: {MEASURES: null, find_node_total: facts query, add_up_week: facts resource, add_up_peaks: facts resource peaks}
measures.usage_promql: {CONTAINER: null, REPLICA: null, CLUSTER_CPU: null, NODE_CPU: null, NODE_CPU_NOW: null, NODE_CPU_PEAK: null,
  CLUSTER_MEMORY: null, NODE_MEMORY: null, NODE_MEMORY_PEAK: null, NODE_MEMORY_AVERAGE: null, CLUSTER_DISK: null, CLUSTER_DISK_SIZE: null,
  NODE_DISK: null, NODE_DISK_SIZE: null, NODE_FULLEST_DISK: null, WORKING_SET: null, CONTAINER_MEMORY: null, CONTAINER_CPU: null,
  CPU_IN_4_HOURS: null, CONTAINER_PEAKS: null, MEMORY_PEAK: null, CONTAINERS_OF_WEEK: null, CPU_PEAK: null, RESTARTS: null,
  RESTARTS_WITH_SIDECARS: null, CONTAINER_RESTARTS: null, BY_POD: null, select_newest: values identity metric condition=,
  by_workload: promql identity= window=}
measures.volume_weeks: {read_volume_weeks: facts catalogue, VolumeWeek: points is_resized peaks=}
model: {}
model.access: {find_access: zone application, is_opened: before after, Access: zone hosts= entrances=}
model.application_type: {Application: name namespace deployed_by gitops declared workloads pods services routes claims health
    images charts version software zone team ways= exposure= finished_pods= health_verdict= version_verdict= git_verdict=
    bonds= former= is_part= declarations= commit_tag= environments= manifests= shortened= abbreviations= shortest=, Application.short_name: null,
  Application.names: null, Application.is_hidden: null, Application.may_have_more: null, Application.former_names: null, Application.key: null,
  Application.databases: null, Application.sync: null, Application.product: null, Application.is_local: null, Application.has_address: null,
  Application.exposed: null}
model.applications: {COMMIT: null, SHARED_BY: null, Application: null, applications: facts, list_copies: known, find_group: application,
  may_have_dead_end: application, is_switched_off: application}
model.cni: {NETWORKS: null, OWN_NETWORKS: null, FLANNEL: null, ENFORCERS: null, IGNORANT: null, RECOGNISERS: null, has_unread_policies: facts,
  NetworkPlugin: facts, NetworkPlugin.name: null, NetworkPlugin.enforces_policies: null}
model.data: {}
model.data.backup_gaps: {find_timeline: facts claim, Gap: ended_at least most, Timeline: times saved_until known_since complete_since
    created_at= is_continuous=, Timeline.list_gaps: self after saved_then}
model.data.backups: {BackupAnswer: copies= doubt= failure= overdue=, BackupCopy: null, BackupRun: null, Backups: facts, Restores: null,
  find_backups: facts, list_unarchived_databases: facts namespace, NO_DESTINATION: null, list_stores: facts, BackupAnswer.unreachable: null,
  BackupAnswer.has_copy_of_failure: null, BackupAnswer.is_in_trouble: null, Backups.copies_of: self claim, Backups.answer: self
    claim, Backups.judge: self claim, Backups.judge_off_cluster: self claim, Backups.failure_of: self claim, Backups.archiving_fails_since: self
    claim, Backups.has_saved_anything: self tool, Backups.last_failure: self namespace=}
model.data.declared_backups: {list_declared_backups: facts application, list_backups_of_claim: facts application name, name_backup_tool: backup,
  count_covered_claims: facts application}
model.data.file_systems: {ByClaim: null, has_own_size: claim file_system_bytes, number_servers: facts number, find_shared_claims: facts
    used_bytes sizes}
model.data.restores: {record_restores: facts recorded, recall_restores: facts recorded, Recalled: last last_whole has_failed_since}
model.data.stated_backups: {state_backups: facts stated, list_unmatched: facts stated}
model.data.storage: {date_backups: volumes, name_class: claim, Stored: claim longhorn backups used backed_up= off_cluster=
    is_node_bound= archiving_fails_since= file_system_bytes= shared_file_system= answer=, Stored.own_bytes: null, Stored.lacks_backup: null,
  Stored.last_backup: null, Stored.stays_in_cluster: null, Stored.last_off_cluster_backup: null, Stored.recovery_point: null,
  Stored.written: null, Stored.measured_size: null, Stored.fullness: null, Storage: facts used_bytes= sizes=, Storage.of: self
    claim}
model.declared: {PARTLY_READ: null, list_declared: facts, name_environments: facts application, list_comparable: facts, index_declared: facts,
  group_by_cluster: facts, list_unread: facts, list_broken_files: facts, check_unread: facts count, Declared: application
    history, Declared.is_part: null, Declared.place: null}
model.dependencies: {Dependencies: edges=, Dependency: null, Resource: null, Target: null, find_dependencies: facts, Dependencies.targets: null,
  Dependencies.uses: self application, Dependencies.used_by: self target}
model.dependencies.edges: {Kind: null, KINDS: null, Reason: null, Source: null, Target: null, OBSERVERS: null, RECOGNISERS: null,
  software_id: target, is_telemetry: edge observers=, Resource: namespace name, Resource.short_name: null, Dependency: user
    used kind reason sources}
model.dependencies.evidence: {is_tunnel_hop: hop, Evidence: facts applications environment=, Evidence.list_uses: self user}
model.dependencies.graph: {T: null, list_components: needs}
model.dependencies.rebuild: {SecretKeeper: null, list_stages: facts, list_circles: facts, list_secret_keepers: facts, list_reordered: facts
    declared, list_roots: facts, list_root_generators: facts, Stage: applications is_foundation=}
model.dependencies.roles: {ROLES: null, IDENTITY_PROVIDERS: null, CONTROLLERS: null, FOUNDATION: null}
model.dependencies.start: {index_awaited: facts}
model.dependencies.waves: {NO_PARENT: null, index_waves: facts, find_main_parent: facts, index_main_waves: facts}
model.draft: {Deployer: null, ENGINES: null, RunningImage: image asked subject is_pending=, Draft: name namespace deployed_by=
    gitops= declared= workloads= pods= services= routes= claims= ways= scheduled_jobs= pod_owners= loose_pods= images= bonds=
    former= is_part= is_divided= merged= stated_name= version_image= environments=, Draft.declare: self declared, Draft.make_part: self
    name namespace, Draft.make_declared_part: self declared, Draft.is_step: null, Draft.is_leftover: null}
model.etcd: {ONE_ON_EACH: null, etcd_pods: facts, find_etcd_members: facts}
model.evictions: {Refusal: null, index_budgets: facts, index_refusals: facts, find_eviction_gap: facts}
model.exposure: {ELSEWHERE: null, RECOGNISERS: null, list_ways: draft facts, judge_ways: ways draft facts, find_exposure_gap: facts
    namespace, is_only_entrance: ways, is_inferred: ways}
model.failure: {}
model.failure.advice: {advise: facts, plan_steps: facts, Prospect: facts needs outcomes losses, Prospect.tolls: null, Prospect.harm: null,
  Prospect.obstacles: null}
model.failure.affinity: {Party: term domains lowest_priority pods=, Ties: belongs= avoids= joins= spreads=, Ties.is_exact: null,
  Affinities: nodes pods, Affinities.of: self pod}
model.failure.contest: {Replacement: pod alike demand ties suitable permitted candidates, Contest: nodes room replacements
    pending=, Contest.is_sure: self replacement candidates, Contest.keeping_room: self replacement candidates}
model.failure.control_plane: {ControlPlane: facts, ControlPlane.find_obstacle: self lost}
model.failure.daemons: {AT_RISK: null, StorageDaemons: facts, StorageDaemons.list_needed: self nodes, StorageDaemons.may_stop: self
    nodes fates, StorageDaemons.list_pods: self}
model.failure.fates: {REASONS: null, rank: fate, is_of_operator: pod, is_of_database: facts pod, group_zones: nodes, group_nodes: facts,
  find_pod_outcomes: facts, index_cluster: facts, find_fates: facts, record_fates: facts, PodOutcomes: fates evictions, Cluster: facts,
  Cluster.fail_each: self failures, Cluster.is_bound_to_node: self pod}
model.failure.losses: {Outcome: null, NOTHING_RUNS: null, RECOGNISERS: null, judge_fate: fate, find_needs: facts, find_operators: facts,
  forecast_failures: facts, find_losses: facts needs operators failures outcomes, Loss: name nodes stops_control_plane doubt=
    fates= storage_users= workloads= providers= positions= affected= doubtful= recorded=, Loss.judge_pods: self application,
  Loss.judge: self application, Loss.judge_needed: self needed, Loss.count_toll: self running, Loss.count_outcomes: self running,
  Loss.trace_affected: self users, Forecast: running nodes zones needs= survivors=}
model.failure.needs: {RECOGNISERS: null, ApplicationBits: null, Needed: null, Provider: kind workloads is_certain=, Needs: facts
    replicas, Needs.gather: self members}
model.failure.nodes: {PodKey: null, NodeSet: null, Demand: null, CORDON: null, unite: sets, list_positions: nodes, count_demand: pod,
  NodeIndex: nodes, NodeIndex.named: self names, NodeIndex.suiting: self rules, NodeIndex.tolerated_by: self rules, NodeIndex.labelled: self
    key, NodeIndex.selected_by: self rules, NodeIndex.matching: self terms, NodeIndex.beside: self node topology_key, Supply: free,
  Supply.at_least: self amount, Supply.most: self nodes, Room: nodes pods, Room.fitting: self demand among}
model.failure.packing: {Packing: room demand rivals freed, Packing.may_shut_out: self nodes}
model.failure.preemption: {priority_of: pod, Preemption: preemptor free residents newcomers budgeted, Preemption.is_sure: self,
  Preemption.is_possible: self victims, Preemption.list_victims: self}
model.failure.record: {record_forecast: facts * shows_gaps}
model.failure.remedies: {FOR_LACK_OF_ROOM: null, is_set_already: facts remedy keys, is_release_unread: facts, release_volumes: facts,
  replicate_volumes: facts users, can_add_replica: facts replicas, add_replica: facts pod, can_spread: facts replicas, spread_replicas: facts
    replicas, add_members: facts, uncordon: facts, add_room: facts lost stranded, Applied: remedy facts}
model.failure.replicas: {DOWN: null, ONE_ON_EACH_NODE: null, RECOGNISERS: null, group_replicas: facts, recognise_by_pods: role
    has_role, Replicas: pods needed= quorum_rule=, Replicas.combine: self lost}
model.failure.room: {measure_room: facts lost, Amounts: cpu_cores memory_bytes, Room: needed free}
model.failure.scheduler: {MOVES: null, is_modelled: replacement, Scheduler: facts, Scheduler.list_mounts: self pod, Scheduler.plan: self
    pods alive, Rescheduling: scheduler alive arriving lost= deleted=, Rescheduling.may_evict_any: null, Rescheduling.place: self
    replacement, Rescheduling.find_open: self replacement, Rescheduling.find_possible: self replacement * may_preempt=}
model.failure.software: {is_cluster_dns: pod, is_tunnel: pod, find_quorum_rule: pod, allows_replicas: pod, may_replace_nodes: facts}
model.failure.spread: {Skews: nodes alive leaving changing, Skews.find_open: self replacement}
model.failure.volumes: {ClaimKey: null, UNKNOWN_MOUNT: null, index_mounts: facts, find_claims: facts args..., find_unlocated_claims: facts
    served_drivers, locate_share_managers: facts, locate_replicas: facts, Mount: node_terms obstacle released_for=}
model.grouping: {}
model.grouping.drafts: {list_drafts: facts}
model.grouping.gathering: {ADDONS: null, PLATFORM: null, VERSION: null, Outline: drafts groups, gather: facts declared, index_pods: null,
  outline: facts, selects: null}
model.grouping.gathering_git: {gather_declared: facts}
model.grouping.group_record: {GroupRecord: facts, GroupRecord.has: self key, GroupRecord.recall: self keys * stated=, GroupRecord.use: self
    groups}
model.grouping.idle_claims: {list_idle_claims: facts workload, record_idle_claims: facts}
model.grouping.lineage: {Descent: null, record_groups: facts, list_places: facts, list_lineage: facts}
model.grouping.members: {describe_application: draft namespace, Members: facts workloads selected, Members.has_service: self
    key, Members.list_applied: self unit, Members.describe: self key}
model.grouping.short_names: {add_short_names: every renamed stems=, index_affixes: facts, find_stems: every facts, shorten_recorded: name
    present}
model.grouping.sign_in_hosts: {drop_guarded_hosts: drafts}
model.grouping.units: {Units: facts delivered declared members record, Units.list_drafts: self, Units.find: self unit key,
  Units.is_divided: self unit, Units.split: self whole group}
model.guesses: {has_guessed_version: application, has_guessed_exposure: application, count_guesses: applications, count_awaiting_helm: facts}
model.hosts: {list_own_hosts: facts application}
model.images: {list_running_images: draft facts, list_side_images: draft}
model.kinds: {KIND_NAMES: null}
model.layers: {TUNNEL: null, GATEWAY: null, PLATFORM_LAYERS: null, LAYER_OF: null}
model.lookup: {Index: null, index_by_name: known, index_listed: facts, list_readings: written cluster, find_named: index written
    cluster=, is_short: spelling application, spell_out: index spelling, spell_alone: index application, name_folders: known,
  can_be_folder: name, hash_folder: args...}
model.makers: {Maker: null, RECOGNISERS: null, judge_maker: facts item, find_operator: facts item}
model.ownership: {Key: null, OBJECTS: null, RECOGNISERS: null, index_deliveries: facts, resolve: facts delivered, find_managed_workloads: facts,
  list_orphans: facts, stateful_sets_of: claim known, key_of: workload, identify: application, Ownership: owned unmanaged
    undecided=, Orphan: kind namespace name, Register: delivered, Register.owner_of: self kind item, Register.find_manager: self
    kind item, Register.has_chart_of: self item, Register.may_have_owner_of: self item}
model.platform: {SYSTEMS: null, RUNTIMES: null, MANAGED: null, DISTRIBUTIONS: null, PROVIDERS: null, platform: facts, Reported: name
    version, Platform: distribution provider is_managed network enforces_policies runtimes systems}
model.reach: {}
model.reach.dead_ends: {NO_POD: null, DEAD_ENDS: null, find_dead_backends: facts attachment wiring, drop_dead_ends: facts
    attachment dead, check_service: facts backend port= route_kind=, find_route_gap: facts namespace ways, is_cut_off: ways,
  lacks_service: way}
model.reach.declared: {CHARTS_ADD_MORE: null, as_cluster: facts, locate_applications: facts survey}
model.reach.ports: {NO_ADDRESS: null, IPV6: null, ALLOW_LIST: null, PUBLIC_NODES: null, SEVERAL_CONTROLLERS: null, SIDECAR: null,
  MASQUERADED: null, TARGET_GROUP: null, CLOSED: null, widest: ways, doubt: way reason, restrict: way clients, judge_addresses: addresses
    scheme=, listens_on_nodes: workload, Ports: facts, Ports.hides_clients: self entrance, Ports.of_service: self service,
  Ports.of_entrance: self entrance dns_targets=}
model.reach.routes: {UNCLEAR_TARGET: null, UNCLEAR_HOST: null, MAY_BE_FORWARDED: null, UNEXPLAINED_TARGET: null, OUTWARD_NAME: null,
  is_conjectured: way, RouteJudge: facts wiring ports statements, RouteJudge.list_ways: self attachment, RouteJudge.list_restricted_hosts: self}
model.reach.sharing: {list_ports: attachment, name_entrance: entrance, Port: controller name, SharedPorts: attachments entrances,
  SharedPorts.list_names: self attachment, SharedPorts.list_neighbours: self entrance, SharedPorts.list_possible_ports: self
    attachment, SharedPorts.list_possible_names: self attachment}
model.reach.split_hosts: {MAY_BE_PASSED_ON: null, list_root_backends: attachment, has_sign_in_proxy: backends, index_passed_on: ways
    statements}
model.reach.statements: {OPTION: null, EVERYTHING: null, matches_host: pattern host, list_names: kind name, name_entry: way,
  format_option: internet= network= unknown=, Statement: entry zone, Statement.opens: null, Statement.apply: self way, Statements: stated,
  Statements.unmatched: null, Statements.settles_tunnels: null, Statements.find: self names host= shared=, Statements.opens: self
    name, Statements.is_unsorted: self names, Statements.list_public_hosts: self wildcard, Statements.apply: self way names
    host=}
model.reach.suggestions: {SOME_SERVICE: null, suggest_option: located ways, name_exactly: way, rate_entrance: facts name,
  list_tailnet_entrances: facts, is_local_host: host, looks_private: way}
model.reach.survey: {UNREAD_ACTION: null, Survey: facts statements= all_tunnels=, Survey.locate_route: self route, Survey.locate_service: self
    service, Survey.locate_gateway: self gateway, Survey.locate_node: self node, Survey.list_restricted_hosts: self}
model.reach.tunnels: {HIDDEN_RULES: null, SOME_TUNNEL: null, list_tunnels: facts, is_tunnelled: way, find_port: way ports,
  has_forwarder: workload, Tunnel: hop rules, Tunnel.forward: self host, Tunnels: readable hidden has_stopped= lacks_answer=
    sole_hop=}
model.reach.wiring: {place_of: service, Wiring: facts all_tunnels=, Wiring.follow: self backends, Wiring.has_tunnel: self
    entrance, Wiring.leads_to: self rule entrance, Wiring.ends_at: self rule service, Wiring.is_unclear: self rule}
model.recognition: {SHARED_BY: null, recognise_software: drafts facts, recall_software: identity found catalogue}
model.reference: {LISTINGS: null, list_tables: facts}
model.reference.certificates: {EXPIRED: null, LISTING: null}
model.reference.cron: {split_zone: schedule, word_cron: schedule * has_seconds=}
model.reference.definition: {show: args..., say: form args..., remark: form args... * audience=, Column: key title read audience=
    is_essential= is_status=, Listing: '* key title description newer_details= fields list_entries columns file_audience=
    list_unread= folded_title=', Listing.list_unread: _facts, Listing.build_rows: self scope}
model.reference.hosts: {LISTING: null, can_browse: kind way}
model.reference.images: {LISTING: null}
model.reference.runners: {RUNNER_FIELDS: null, list_runners: facts, Runner: key replicas containers init_containers details
    service_account= template=, Runner.namespace: null, Runner.name: null}
model.reference.schedules: {LISTING: null}
model.reference.scope: {CLAIM: null, GATEWAY_KINDS: null, identify_application: application, index_listed: facts, list_scopes: facts,
  lacks_details: facts, count_unrendered: facts, Subject: namespace name applications file audience= rank=, Scope: facts routes
    * git=, Scope.assign: self owned, Scope.find_owners: self args..., Scope.describe: self key users= audience=, Scope.list_declared: self,
  Scope.runners: null}
model.reference.secrets: {LISTING: null, index_uses: scope, list_kept_by: keeper facts, list_unmade: facts, describe_used: scope
    key uses}
model.reference.services: {LISTING: null, list_assigned: service}
model.reference.volumes: {LISTING: null, index_claim_users: scope, describe_store: store}
model.roles: {list_roles: facts}
model.safeguards: {}
model.safeguards.coverage: {Found: null, judge_coverage: covered total * unknown= tools= is_set_up= has_effect= at=, require_complete_look: coverage
    facts fields, Coverage: state covered= total= unknown= tools= at= gap=, Coverage.lacking: null}
model.safeguards.credentials: {judge_safeguards: facts kind, find_expiries: facts, list_declared_secrets: facts, judge_encrypted_files: facts,
  judge_sealed_secrets: facts, judge_decryption: facts}
model.safeguards.data: {judge_replicas: storage claims, explain_few_replicas: facts storage, judge_backups: storage volumes,
  judge_restores: storage recalled=, judge_quorum: facts members failures_tolerated}
model.safeguards.network: {judge_ways_in: facts outcomes, judge_blocking: counts * is_installed, judge_default_deny: facts
    refused_packets, judge_encryption: facts encrypted_connections, TlsCoverage: coverage doubts, MeshCoverage: coverage has_proxies}
model.security: {}
model.security.mesh: {Encryption: mesh mode= pods= meshed=, Encryption.is_required: null, Meshes: facts, Meshes.encryption: self
    workload, Meshes.namespaces: null}
model.security.pod_groups: {list_pod_groups: facts workloads pods, list_all_pod_groups: facts, list_running_pods: facts workload}
model.security.policies: {Labels: null, CILIUM_NAMESPACE: null, CILIUM_NAMESPACE_NAME: null, CILIUM_ACCOUNT: null, CILIUM_OWN: null,
  UNDECIDED: null, labels_of: workload, list_policies: facts, index_policies: facts, judge_isolation: facts policies workload
    direction, Policy: namespace name selector closes opens opens_cluster blocks= opens_mesh=, Policy.selects: self labels,
  Policy.allows: self direction, Isolation: closed_by= opened_by= beyond= enforced= is_open_to_mesh=, Isolation.is_closed: null}
model.security.workload_security: {NO_OPERATOR: null, UNDECIDED: null, Direction: null, Encryption: null, Isolation: null,
  Policy: null, Protection: facts, list_policies: null, T: null, Protection.isolation: self workload direction, Protection.encryption: self
    workload, Protection.requires_encryption: self workloads, Protection.namespaces: null, Protection.mounts_token: self workload,
  Protection.budgets: self workload, Protection.defaults: self namespace kind, Protection.has_quota: self namespace, Protection.is_scraped: self
    workload}
model.selection: {selects: service workload, index_template_selectors: services, index_selected: services workloads, index_pods: facts,
  index_selected_owners: facts, index_pods_with_runs: facts}
model.software: {GENERAL: null, MIN_LETTERS: null, MIRRORED: null, TABLE: null, SoftwareCatalogue: rows, describe: software,
  our_software: '', plain: null, read_rows: null, software_catalogue: facts, index_gateway_software: facts, SoftwareCatalogue.is_stated: self
    name, SoftwareCatalogue.of_image: self image, SoftwareCatalogue.find: self name charts images prefix= * is_ordered=, SoftwareCatalogue.is_installed: self
    software name charts images, SoftwareCatalogue.of_namesake: self image, SoftwareCatalogue.may_run: self image software
    name, SoftwareCatalogue.is_chart_of: self chart software, SoftwareCatalogue.is_image_of: self image software}
model.stack: {GROUPS: null, KUBERNETES: null, SYSTEM: null, LAYERS: null, INPUTS: null, recognise_stack: facts, list_unread: facts,
  Recognised: name layer version software=}
model.status: {}
model.status.drift: {NO_CONTROLLER: null, compare_with_git: draft facts main_image, list_uncompared: facts, list_generators: facts,
  Mismatch: kind name declared observed, Comparison: is_same by_controller mismatches= unread= ignores_fields=}
model.status.gateways: {PROXIES: null, index_proxies: facts, list_gateways: facts, list_dead_proxies: application facts}
model.status.health: {NO_CLUSTER: null, NOTHING_RUNS: null, name_status: verdict, judge_health: draft facts, deny_serving: verdict,
  add_dead_ends: verdict ways gap, waits_for_address: application facts, Health: parts unread= route_gap= is_serving=, Health.cause: null,
  Health.state: null, Health.status: null}
model.status.last_run: {Outcome: null, find_last_run: cron_job facts, LastRun: outcome at= last_success=}
model.status.partial_look: {T: null, qualify: verdict draft facts, find_unread_workload: namespace gitops facts, qualify_version: verdict
    draft facts}
model.status.plain_manifests: {find_manifests: draft facts}
model.status.recurring: {is_in_crash_loop: pod now, is_evicted_repeatedly: pods now, is_overdue: cron_job completed now, has_missed_runs: schedule
    since now}
model.status.workload_health: {STARTING: null, TIME_TO_START: null, POD_FAILURES: null, judge_replicas: owner facts, judge_job: job
    facts, judge_cron_job: cron_job jobs loose_pods facts, judge_pod: pod facts, list_nodes_down: facts, find_latest: pods,
  sort_latest_first: jobs, PartHealth: state subject pod= ready= desired= serving=, PartHealth.rank: null}
model.system_namespaces: {PLATFORM: null, RECOGNISERS: null, is_of_platform: facts namespace, name_of_system_namespace: facts,
  name_of_default_namespace: facts}
model.track_record: {take_sample: facts day is_hidden=, find_track_record: facts, list_bars: record, Versions: first last
    is_of_chart, Bar: software runs gaps since is_current is_removed upgrades versions, Bar.until: null}
model.unlisted: {name_unlisted: drafts facts, name_web_server: draft, find_publisher: chart, UnlistedSoftware: id name= aliases=
    images= group= what= que= icon=}
model.usage: {}
model.usage.fit: {Problem: null, Misfit: application workload container problem highest_bytes killed_at= pods=, Misfit.bytes_at_stake: null,
  FitJudge: peaks memory now, FitJudge.judge: self application pods}
model.usage.growth: {find_growth: points available, Growth: change swing days days_left}
model.usage.nodes: {is_current: facts points step_s, index_by_node: facts result, read_present: facts result, add_up_weeks: weeks
    find_size, add_up_nodes: facts shares sizes, NodeTotal: share size nodes left_out=}
model.usage.peaks: {Peaks: points= is_partial= average_minutes=}
model.usage.pods: {list_running: pods, list_silent_nodes: facts, prefer_complete: scraped reported, identify_pod: series,
  split_unowned: facts applications, CurrentUsage: source cpu_cores memory_bytes is_partial, PodMeter: facts cpu= memory=,
  PodMeter.measure: self pods}
model.usage.restarts: {count_week: pods counters watched_since now, count_since: pods start, Restarts: number since is_partial=
    is_of_current_pods=}
model.usage.workloads: {KINDS: null, group_pods: application pods, list_partly_watched: cpu memory, index_owners: applications,
  sum_workloads: result owners, group_series: result owners, list_workload_keys: series, WorkloadMeter: facts cpu memory measured_pods,
  WorkloadMeter.measure: self application pods}
model.verdict: {T_co: null, Verdict: null, Shown: value evidence, Stated: value setting, NotKnown: reason setting=}
model.version: {CHART: null, COMMIT: null, MOVING: null, EXACT: null, SUITES: null, NO_VERSION: null, list_images: draft,
  list_telling_images: draft, list_all_images: draft, list_charts: draft, judge_version: draft software catalogue identity=,
  find_version: draft software catalogue, find_commit_tag: draft software catalogue, find_own_chart: name charts software
    images=, Version: number image= coming= is_pending= unread=}
model.zones: {HOSTS: null, PRIVATE: null, PRIVATE_RANGES: null, ROUTERS: null, TUNNEL: null, has_only_git: facts, locate: facts,
  state_exposure: facts stated, survey_of: facts, zone_of: null}
pipeline: {Edition: null, Progress: null, Warn: null, choose_cluster: null, collect: null, fall_back: null, ignore: null,
  list_published: null, list_site_problems: null, make_public: null, make_redactor: null, measure_each: null, read_example: null,
  read_site: null, refuse_tracked: null, render: null}
pipeline.address: {is_loopback: url, choose_address: content site_url}
pipeline.callbacks: {Progress: null, Warn: null, ignore: _text, Remark: null, Fault: null, Uncounted: null, Takeover: null}
pipeline.content: {Content: policy=, Content.begin: self file options language exceptions args... * site_url= look=, Content.check_data: self,
  Content.finish: self written find_file name address, Content.check_pages: self, Content.check_site: self site expected,
  Content.end: self, Content.read: self, Content.measured: null, Content.report: self problems, Content.is_guest: null, Content.moved: null,
  Content.has_metrics: null, Content.refer: self name, Content.leave_out_unpublished: self path markdown, Content.list_macros: self
    page path=, Content.list_variables: self page, Content.list_data: self, Content.build_summaries: self nav find_file description,
  Content.mark: self output, Content.find_leaks: self site expected * only=, Content.scan: self site expected * only=, Content.listen: self
    on_problem, Content.withheld: null, Content.variables: null, Content.list_warnings: self, Content.may_serve: self site
    pages, Content.reported: null, Content.has_recent_facts: null, Content.expire: self, Content.unpublished: null}
pipeline.content_security: {judge_blocked: measured policy site generated, render_preview_policy: policy allowed, show_to_scan: site
    allowed}
pipeline.edition: {NO_FILE: null, make_public: settings facts warn, make_name_filter: settings facts warn, refuse_unapproved: public
    names, make_redactor: settings shown warn, list_scan_names: settings facts, find_lasting_key: settings warn, list_published: shown,
  write_aliases: settings redactor warn, list_site_problems: edition, choose_cluster: clusters name, Edition: clusters known_values=
    names= recall= hidden_software= stored_unapproved= names_known= remembered_ids=, Edition.decisions: null, Edition.facts: null,
  Edition.list_searched: self written prose=, Edition.export_names: self, Edition.add_names: self stored, Edition.sign: self
    cluster content, Edition.spellers: null, Edition.adapt: self catalogue}
pipeline.empty_pages: {EMPTY_META: null, find_empty_pages: content written, prune_nav: nav paths}
pipeline.generate: {measure_each: clusters catalogue=, render: clusters site ledger= taken=, list_paths: clusters site ledger
    taken}
pipeline.inputs: {stamp: path, describe_inputs: settings catalogue, list_macro_files: options, SiteFacts: edition read_at
    problems=, KeptResults: '', KeptResults.read: self setup read_sources * is_preview, KeptResults.has_facts_for: self measured,
  KeptResults.has_recent_facts: self settings, KeptResults.expire: self, KeptResults.measure: self setup facts, KeptResults.render: self
    measured claims, WatchedFiles: '', WatchedFiles.add: self config_file settings, WatchedFiles.add_macros: self folder docs
    options, WatchedFiles.watch: self path, WatchedFiles.list_paths: self, WatchedFiles.have_changed: self}
pipeline.menu: {name_section: language other_titles, list_menu_pages: generated prefix, list_pages_to_add: content targets,
  add_private_pages: nav content}
pipeline.newcomers: {announce_newcomers: cluster config_file, list_named: facts, list_recorded: state, describe_newcomers: before
    named}
pipeline.options: {PrivacyOptions: args... * keywords..., PrivacyOptions.edition: null, PrivacyOptions.public: null, PrivacyOptions.presumed: null,
  PrivacyOptions.address: null, PrivacyOptions.private_values: null, PrivacyOptions.aliases: null, Statements: args... * keywords...,
  Statements.exposure: null, Statements.backups: null, Statements.dependencies: null, Statements.applications: null, Statements.cluster_names: null,
  PublishingOptions: args... * keywords..., PublishingOptions.edition: null, PublishingOptions.public: null, PublishingOptions.presumed: null,
  PublishingOptions.address: null, PublishingOptions.private_values: null, PublishingOptions.aliases: null, PublishingOptions.exposure: null,
  PublishingOptions.backups: null, PublishingOptions.dependencies: null, PublishingOptions.applications: null, PublishingOptions.cluster_names: null,
  CollectingOptions: args... * keywords..., CollectingOptions.sources: null, CollectingOptions.history: null, CollectingOptions.rebuilt_from: null,
  CollectingOptions.edition: null, CollectingOptions.public: null, CollectingOptions.presumed: null, CollectingOptions.address: null,
  CollectingOptions.private_values: null, CollectingOptions.aliases: null, CollectingOptions.exposure: null, CollectingOptions.backups: null,
  CollectingOptions.dependencies: null, CollectingOptions.applications: null, CollectingOptions.cluster_names: null}
pipeline.outcome: {sum_up: content}
pipeline.own_pages: {}
pipeline.own_pages.addresses: {find_address: path text= blog=, list_main_pages: prefix clusters, list_post_addresses: config_file
    paths}
pipeline.own_pages.application_measures: {list_mentioned: config_file ledger, record_mentioned: catalogue config_file ledger,
  judge_measured_applications: config_file ledger measured names}
pipeline.own_pages.application_names: {NamedPage: path cluster application, NamedPage.folder: null, ApplicationNames: edition
    prefix subject, ApplicationNames.filter: null, ApplicationNames.refer: self name * withholds_shared=, ApplicationNames.mask_path: self
    path, ApplicationNames.find_all: self written * withholds_shared=, ApplicationNames.find_for_note: self name, ApplicationNames.needs_key: self
    written, ApplicationNames.find: self written cluster=, ApplicationNames.find_cluster: self written, ApplicationNames.is_public: self
    written, ApplicationNames.is_wrong: self written cluster=, ApplicationNames.is_in_doubt: self written cluster=, ApplicationNames.judge: self
    written cluster= * needs_one=, ApplicationNames.describe_unmatched: self, ApplicationNames.suggest: self written form=}
pipeline.own_pages.attachments: {remove_unused: built docs attachments site_url}
pipeline.own_pages.cross_links: {CrossLinks: measured written made moved prose, CrossLinks.list_names: self text path, CrossLinks.render_list: self
    path address, CrossLinks.resolve: self markdown path address=, CrossLinks.find_read_from: self files}
pipeline.own_pages.draft_links: {unlink_drafts: markdown path unpublished site_url=}
pipeline.own_pages.file_uses: {links_by_name: config, find_values: options key, FileUses: base docs config paths, FileUses.find_included: self
    text source, FileUses.list_included: self sources, FileUses.list_mentioned: self sources among text= * counts_prose=,
  FileUses.find_meant: self text page, FileUses.find_names: self text, FileUses.list_linked: self sources among * are_private=,
  FileUses.find_links: self text source names}
pipeline.own_pages.left_out: {choose_files: setup main policy report, find_memory: config_file policy, leave_out_todos: markdown
    path names report, LeftOut: unpublished= withheld= private= docs= site_url= attachments= held_back=, LeftOut.unmentioned: null,
  LeftOut.unlink: self markdown path, LeftOut.find_private_pages: self written, LeftOut.remove_attachments: self built}
pipeline.own_pages.links: {ALL_BELOW: null, Retarget: null, resolve_link: target folder, is_below: path paths, list_targets: markdown,
  rewrite_links: markdown retarget, rewrite_html_links: markdown retarget}
pipeline.own_pages.macro_mistakes: {describe_macro_mistake: config_file page problem, list_macro_mistakes: config_file page
    problem, locate_in_page: page source position}
pipeline.own_pages.macros: {EITHER_WAY: null, offer_measures: build measured * keeps_tables, offer_claims: build claims pages
    written, list_macros: build page path, list_variables: build page, list_data: measured portfolio made policy, Build: args...
    * keywords..., Build.list_macros: self page path}
pipeline.own_pages.mentions: {HAS_UNAPPROVED: null, TO_PUBLISH: null, find_mentions: config_file known names, find_lines: config_file
    known, find_unapproved_lines: config_file edition, describe_mention: name file line, split_by_mention: leaks mentions}
pipeline.own_pages.menus: {prune_menu: entry paths folder=, prune_menu_files: docs config paths, has_menu_plugin: config,
  add_to_menu: nav path titles above=, walk_nav: nav section=, translate_titles: nav titles}
pipeline.own_pages.named_measures: {find_measures: page config= engine=}
pipeline.own_pages.notes: {Moved: null, name_note: path, Notes: written made names places moved, Notes.find_page: self path,
  Notes.replace_in_nav: self entry}
pipeline.own_pages.once_private: {OncePrivate: config_file files memories * with_git, OncePrivate.name: self paths, OncePrivate.remember: self
    * is_stopped}
pipeline.own_pages.own_texts: {SUFFIXES: null, INSTRUCTIONS: null, SNIPPET: null, find_published_folders: config_file, read_own_texts: config_file
    settings site, read_prose: config_file, read_own_words: config_file, read_inputs: config_file, open_own_files: config_file
    known decisions, read_own_files: config_file skipped=}
pipeline.own_pages.page_files: {PAGE_SUFFIXES: null, PAGE_OR_COPY: null, list_docs: docs, is_hidden: path, read_leniently: path,
  find_language: page original, name_original: path}
pipeline.own_pages.page_macros: {list_blocks: markdown, list_shown_applications: markdown, may_print_facts: markdown, may_name_facts: markdown,
  may_own_macros_read_facts: config_file}
pipeline.own_pages.private: {list_beside: pages files, PrivateFiles: config_file unpublished patterns=, PrivateFiles.list_advice: self,
  PrivateFiles.list_addresses: self generated, PrivateFiles.list_originals: self path, PrivateFiles.hold_back: self paths,
  PrivateFiles.list_unused: self paths, PrivateFiles.is_whole_page: self path}
pipeline.own_pages.private_commits: {read_git: folder args..., CommitReader: config_file files blobs, CommitReader.follow: self
    read}
pipeline.own_pages.private_mark: {read_private_mark: page, read_folder_mark: text, MarkReader: docs files meta_name, MarkReader.list_private_folders: self,
  MarkReader.find_mark: self path}
pipeline.own_pages.private_patterns: {OPTION: null, ask_git: folder args..., match_patterns: patterns paths, is_misplaced: config,
  PrivatePatterns: text docs files, PrivatePatterns.list_plain_paths: self, PrivatePatterns.list_advice: self}
pipeline.own_pages.private_trail: {ReadBlob: null, is_text: path, scramble: content, DocsState: blobs= private= beside= published=
    commit=, Exposure: commit was_moved, Trail: state= by_path= by_blob= used= exposed= deleted= overwritten=, Trail.advance: self
    now read}
pipeline.own_pages.public_files: {PublicFiles: left_out built memory, PublicFiles.describe: self, PublicFiles.remember: self}
pipeline.own_pages.reference_blocks: {BLOCKS: null, ReferenceBlocks: measured advise names=, ReferenceBlocks.render: self
    block options page warn, ReferenceBlocks.render_unknown: self names, ReferenceBlocks.lacks_namespace: self written}
pipeline.own_pages.stale_pages: {judge_private_pages: left_out links blocks}
pipeline.own_pages.stories: {T: null, POSTS: null, FindFile: null, name_source: page docs, SiteFile: args... * keywords...,
  SiteFile.src_uri: null, SiteFile.url: null, SiteFile.content_string: null, SiteFile.abs_src_path: null, OwnPages: pages
    find_file refer unpublished=, OwnPages.list_paths: self, OwnPages.list_measures: self config= engine=, OwnPages.list_without_data: self
    portfolio * has_data_macros=, OwnPages.find_link: self path, OwnPages.find_front: self path, OwnPages.list_posts: self,
  OwnPages.list_projects: self folder, OwnPages.list_incidents: self folder, OwnPages.list_broken: self}
pipeline.own_pages.todos: {drop_todos: front}
pipeline.own_pages.unchecked: {find_unchecked: site config_file}
pipeline.own_pages.written: {LEDGER: null, MAX_BYTES: null, list_pages: config, list_unpublished: config * shows_drafts=,
  list_private: config, spell_patterns: paths, find_post_day: front, read_pages: config, split_front: text, read_title: text
    path, read_claims: config ledger, read_ledger: base ledger pages language=, read_written: path}
pipeline.placement: {choose_places: site clusters written find_file, generate_pages: measured claims policy kept report, refuse_replacing: theirs,
  give_way: generated written notes report, add_redirects: measured generated written moved}
pipeline.policy: {DEFAULT: null, STRICT: null, Policy: is_strict= stays_online= is_serving= accepts_loss= readable_before=
    last_data= is_trial= served= nginx_allows= is_first_page= site_dir= is_gh_deploy= ids_before=, Policy.shows_last_data: null,
  Policy.leaves_traces: null}
pipeline.publish: {}
pipeline.publish.committed_history: {copy_committed_history: settings config}
pipeline.publish.files: {HASHED: null, COMPRESSED: null, MIN_BYTES: null, finish_site: site before=, content_time: content}
pipeline.publish.folders: {LONGEST_BUILD_S: null, replace_site: site args..., add_generation: into}
pipeline.publish.kept_site: {keep_site: volume source into, restore_site: volume source into, withdraw_restored_site: source
    into}
pipeline.publish.leftover: {describe_private_leftover: site}
pipeline.publish.loop: {build_again: command folder into every_s port * address= cgroup= preloaded=, Status: oldest= max_age_s=,
  Metrics: '', Metrics.record: self site duration_s * good}
pipeline.publish.memory: {OWN_CGROUP: null, wait_within_limit: build timeout_s cgroup}
pipeline.publish.record: {RECORD: null, read_record: folder, parse_record: data, write_record: record folder, BuildRecord: readable=
    claims_failed= sources_failed= problems= warnings= is_public= hidden= is_site_starting= cluster_ids=}
pipeline.publish.styles: {MARK: null, allow_styles: site * everywhere, allow_sources: site allowed * with_styles}
pipeline.read: {NO_SNAPSHOT: null, read_site: settings now progress= * catalogue= warn= records= policy= config_file= with_track_record=,
  choose_name_filter: settings facts warn, collect: settings now progress= * catalogue= warn=, read_example: ''}
pipeline.reading: {}
pipeline.reading.fallback: {read_untracked: path, open_untracked: path aliases, refuse_tracked: path, read_fallback: path
    live, open_fallback: path live aliases, fall_back: live snapshot warn, stand_in: recorded missing}
pipeline.reading.last_data: {find_last_data: target, find_preview_data: config_file sources, list_last_data: config_file policy=,
  keep_last_data: live settings config_file policy= warn=, make_private_folder: folder, complete_from: live files warn * accepts_loss,
  find_volume: '', LastData: settings config_file policy=, LastData.locate: self cluster_id sources=, LastData.keep: self
    live warn=, LastData.describe_predecessor: self facts}
pipeline.reading.live: {MAX_TEXT: null, GITOPS_FIELDS: null, read_sources: sources catalogue now progress warn * recall= splits=
    exposure=, add_metrics: cluster source api queries now * progress= memory= exposure=, list_gitops_readings: repository
    origin}
pipeline.reading.losses: {NOTHING_LISTED: null, ACCEPT_LOSS: null, is_unreadable: value, find_restriction: reading, find_shortfall: reading,
  list_lacking: facts earlier, list_readable_kinds: facts, list_readable: facts, list_losses: readable_before facts, lists_nothing: facts,
  is_locked_out: facts, has_own_workloads: facts, is_empty: facts, refuse_worse_site: clusters policy, read_replaced: file,
  refuse_worse_snapshot: file replaced facts rebuilt_from=, is_other_cluster: recorded live}
pipeline.reading.own_pods: {finish_own_start: facts now}
pipeline.reading.sampler: {Sampler: settings source timeline recorded warn, Sampler.find_start: self, Sampler.list_samples: self
    days, Sampler.take_present: self facts past * may_read, Sampler.list_unread: self days, Sampler.read: self days}
pipeline.reading.scan_names: {recall_names: settings files read, open_for_names: facts settings config_file, add_scan_names: edition
    settings clusters files}
pipeline.reading.snapshots: {open_snapshot: path aliases, parse_snapshot: data name aliases, decode_contents: text name, write_encrypted: snapshot
    path key, Snapshot: facts names= history=}
pipeline.reading.track_record: {wants_track_record: settings config_file, add_track_record: facts settings now warn * reads_past,
  advise_on_track_record: clusters}
pipeline.readme: {read_readme: path, find_stale: readme content, Readme: path text regions, Readme.write: self tables}
pipeline.recording: {}
pipeline.recording.history: {MAX_HISTORY_BYTES: null, CLOCK_SKEW: null, Show: null, read_history: path show=, skim_history: path
    show=, skim_collected: text show=, is_other_history: past facts rebuilt_from=, describe_other_history: path cluster, advise_rebuilt: cluster,
  is_writable: path, locate_private: path, read_lines: path, is_in_conflict: path, write_history: path facts catalogue= show=
    * rebuilt_from= is_public=, write_uptime: path facts * rebuilt_from=, read_example_history: ''}
pipeline.recording.public_history: {is_traffic: group key, may_be_committed: history config_file, choose_public_values: settings
    catalogue config_file cluster=, has_private_values: lines is_public, describe_committed: history is_public}
pipeline.recording.recall: {recall_uptime: settings warn cluster, fingerprint_uptime: key text}
pipeline.recording.recorder: {may_record: settings edition warn config_file, record_state: cluster settings edition catalogue
    warn config_file, is_worth_recording: facts, Recorder: settings edition catalogue warn config_file, Recorder.may_record: self
    policy, Recorder.attach_histories: self * records}
pipeline.recording.states: {GAP_MIN: null, take_state: facts catalogue= last=}
pipeline.recording.traffic: {read_kept_traffic: settings cluster, keep_traffic: settings facts}
pipeline.rules: {WITHOUT_CLUSTER: null, WITHOUT_ONE_CLUSTER: null, ONLINE_ALREADY: null, NAME_WAS_TYPED: null, ReportProblems: null,
  Severity.NOTE: null, Severity.ADVICE: null, Severity.FAULT: null, Severity.ERROR: null, Severity.LEAK: null, list_blockers: problems
    policy, enforce: problems policy, judge_warning: text policy, judge_data: edition site old_facts policy=, judge_sources: edition,
  judge_empty: edition, judge_names: edition, judge_audit: edition, judge_age: clusters site old_facts, judge_claims: verdicts
    * is_demo=, judge_pages: mistakes, judge_front_matter: mistakes policy, judge_written: measured portfolio prose links,
  fold_alike: problems, fold_demo: problems demo, qualify_scan: edition problems=, judge_scan: report caveat=, Severity: value
    names= * module= qualname= type= start= boundary=, Problem: severity text summary=, Problem.stops: self policy, ProblemLog: on_problem=,
  ProblemLog.add: self problems policy, ProblemLog.list_warnings: self}
pipeline.scan: {check_built: measured search policy built expected report, drop_accepted: report leaks settings, find_leaks: measured
    built expected pages only=, adds_private_text: edition before after, render_in_each_language: measured site claims, judge_leaks: measured
    report leaks expected served typed_names=, judge_hidden_software: measured, judge_unapproved: config_file edition}
pipeline.signing: {announce_signature: site, sign_facts: files folder edition signer}
pipeline.stated: {}
pipeline.stated.name_filter: {NO_NAMES: null, ALL_NAMES: null, NameFilter: find_names= * shows_all= refer=, NameFilter.may_say: self
    name, NameFilter.mask: self written, NameFilter.locate: self option key, NameFilter.explain_unknown: self kind written
    known source, NameFilter.explain_namesakes: self written choices, NameFilter.explain_unknown_application: self written
    args..., NameFilter.guess_application: self written args..., NameFilter.explain_places: self written matches known}
pipeline.stated.stated_applications: {state_applications: facts stated warn= name_filter= clusters=}
pipeline.stated.stated_dependencies: {state_dependencies: facts stated * may_be_old= warn= name_filter= clusters=}
pipeline.stated.stated_names: {has_real_names: facts, StatedNames: known name_filter clusters * is_complete, StatedNames.add: self
    target name, StatedNames.find: self written * allows_successors=}
pipeline.stated.statements: {add_statements: facts stated * may_be_old= warn= is_unattended= name_filter=}
pipeline.steps: {refuse_exposed_secrets: config_file settings published, set_up: config_file settings * language places exceptions
    look, measure_site: setup edition read_at, read_written: measured pages name address original=, Setup: config_file settings
    profile catalogue site, MeasuredSite: config_file settings profile catalogue site edition subject measurements measurements_by_cluster,
  MeasuredSite.open_names: self, WrittenSite: site claims portfolio}
pipeline.summaries: {build_summaries: measured portfolio nav find_file description}
pipeline.trial: {Trial: '', Trial.report: self problems, Trial.check_site: self site expected, Trial.begin: self file options
    language exceptions args... * site_url= look=, Trial.check_data: self, Trial.finish: self written find_file name address,
  Trial.check_pages: self, Trial.end: self, Trial.read: self, Trial.measured: null, Trial.is_guest: null, Trial.moved: null,
  Trial.has_metrics: null, Trial.refer: self name, Trial.leave_out_unpublished: self path markdown, Trial.list_macros: self
    page path=, Trial.list_variables: self page, Trial.list_data: self, Trial.build_summaries: self nav find_file description,
  Trial.mark: self output, Trial.find_leaks: self site expected * only=, Trial.scan: self site expected * only=, Trial.listen: self
    on_problem, Trial.withheld: null, Trial.variables: null, Trial.list_warnings: self, Trial.may_serve: self site pages,
  Trial.reported: null, Trial.has_recent_facts: null, Trial.expire: self, Trial.unpublished: null}
privacy: {}
privacy.aliases: {Kind: null, HOSTS: null, ALPHABET: null, LENGTH: null, ALIAS: null, EXAMPLE_KEY: null, KEY: null, KEY_FILE: null,
  MIN_KEY_CHARACTERS: null, MODE: null, is_hidden: args..., if_public: text, data_folder: '', has_key: settings, is_key_empty: settings,
  read_key: settings warn, key_path: settings, table_path: settings, write_table: table path, refuse_published: settings folders,
  read_table: settings, Aliases: key kinds, Aliases.alias: self value kind, Aliases.code: self value length= kind=, Aliases.identify_key: self,
  Aliases.fingerprint: self value, Aliases.table: self, AliasSettings: key_file= table= key_env=}
privacy.applications: {}
privacy.applications.belongings: {list_applications: shown, list_other_names: application, list_hosts: application, HiddenBelongings: every
    names, HiddenBelongings.conceal: self text, HiddenBelongings.is_about_hidden: self text}
privacy.applications.identities: {record_identities: facts show_name show_image}
privacy.applications.spellings: {record_spellings: facts names show, Speller: cluster names, Speller.index: null, Speller.refer: self
    written, Speller.may_mean_unpublished: self written, Speller.refer_to_namespace: self written known}
privacy.applications.stems: {list_stems: facts, find_public_stems: facts names show}
privacy.as_read: {is_json: file, is_search_index: file, unescape_json: data, compile_with_markup: value}
privacy.audit: {withhold_audit: facts}
privacy.blocked: {find_blocked: site host allowed, add_sources: allowed loads, trace_blocked: site host allowed generated=}
privacy.coincidences: {list_coincidences: found names inputs pages, find_in_inputs: found names inputs}
privacy.columns: {LONGEST_PRIVATE: null, list_columns: facts first=, Column: mark place texts}
privacy.commits: {compile_concealer: shown names aliases}
privacy.connections: {withhold_connections: public * shows_gaps}
privacy.decisions: {FILE: null, Answer: null, EVERYTHING: null, COMMENTS: null, read_decisions: folder, write_decisions: decisions
    folder, Choice: publish= alias= hide= others=, Decisions: software= domains= names= nodes= objects= commits= gaps= key=
    text= readmes= audit= protections= traffic= deployment= reference=, Decisions.hides_audit: null}
privacy.decoding: {BLOCK: null, OVERLAP: null, MAX_UNPACKED: null, GZIP: null, ZIP: null, PNG: null, ROUNDS: null, BETWEEN: null,
  Piece: null, MIN_RUN: null, WRAPPED: null, list_files: site, list_pages: site, read_blocks: path, read_layers: block * whole=,
  is_unencoded: text, unescape: text, decode_base64: text, Unreadable: null, Block: data line inside=, Layer: form data block=
    places=, Layer.line: self offset}
privacy.encryption: {AGE_HEADER: null, TO_CHANGE_KEY: null, refuse_weak_key: key, encrypt: data key, decrypt: data key name,
  derive_identity: key}
privacy.findings: {CREDENTIALS: null, conceal_paths: leaks, conceal_in_path: path values, is_acceptable: kind, write_entry: kind
    value, Place: file line, Finding: file line kind what form= lines= sources= files= can_be_accepted=, Finding.place: null,
  Finding.elsewhere: null, Hit: finding value, Mention: name place text entry, Leak: finding value kinds in_files= mention=,
  Leak.reveal: self, Leak.is_credential: null, Leak.entry: null}
privacy.gate: {KINDS: null, OWN: null, SIGNATURE: null, THEME_ASSETS: null, THEME_CODE: null, MAX_IN_FILE: null, MAX_FINDINGS: null,
  WORTH_A_PROCESS: null, Given: null, SHOWN: null, parse_exempt: given where, is_generated: file expected, search_site: site
    known exempt expected decisions processes= * only=, summarise: report, Exempt: file kind value reason, Exempt.covers: self
    file kind value, Report: files known_values findings total exempted=, Report.unused: null, Private: kind what value line
    form secret=, Private.identity: null, Search: known publisher, Search.find_known: self lower form=, Search.find: self
    text, Scanner: site known exempt decisions generated=, Scanner.search_file: self file, Scanner.scan_file: self file}
privacy.hidden: {HiddenApplications: public names aliases conceal_names=, HiddenApplications.withhold: self public}
privacy.hosts: {ASSETS: null, LISTS: null, WELL_KNOWN: null, SHARED_SUFFIX: null, IMAGE: null, URL: null, is_on_tailnet: host,
  list_domains: host, plain: host, image_host: image, url_host: url, is_address_of_host: match, Publisher: decisions=, Publisher.shows: self
    text, Publisher.is_public: self host, Publisher.shows_host: self host}
privacy.key_check: {check_key: names shown table warn, describe_other_key: names, describe_changed_key: names}
privacy.known: {ORDER: null, UNAPPROVED: null, OF_HIDDEN: null, MIN_LENGTH: null, FREE_LENGTH: null, MIN_DASHED: null, MIN_BASE64: null,
  NODE_LABELS: null, PLAIN_LABELS: null, MATCHER: null, Finder: null, Found: null, Span: null, find_known: found decisions
    listed=, is_distinctive: value, collect: shown group, name_nodes: node name= label=, spellings: known, base64_forms: value,
  KnownValue: kind value origin, ScanNames: private= unapproved= hidden_software=, Known: values nodes, KnownIndex: known,
  KnownIndex.find: self lower, KnownIndex.could_match: self data lower, KnownIndex.find_base64: self data}
privacy.links: {refuse_links_out: docs site_folder}
privacy.matcher: {Occurrence: null, Matcher: null, build_matcher: needles * are_few=, PrefixMatcher: needles}
privacy.names: {PLACES: null, WORKLOADS: null, GROUPS: null, LONGEST: null, remember_recent: null, WORD: null, ADDRESS_SIGN: null,
  KIND: null, ordinary: '', publishers: '', group_of: mark place, in_repository: shown, name_image: image, name_repository: url,
  as_listed: alias, is_well_known: host, list_key_runs: name, key_of: name, is_api_group: name, Names: decisions aliases found
    approved= lineage= places= * other_names= stems=, Names.private_aliases: null, Names.list_titles: self, Names.list_withheld: self,
  Names.list_undecided: self, Names.list_reviewable: self, Names.refer: self name, Names.refer_exactly: self name, Names.show_patterns: self
    patterns, Names.has_unknown_part: self name, Names.is_common_name: self name, Names.is_kept_private: self name, Names.is_hidden: self
    name, Names.hides: self args..., Names.hide: self name, Names.alias_of: self name, Names.is_approved: self name, Names.is_listed: self
    name, Names.is_public: self name, Names.conceal: self name, Names.own_parts: self image, Names.show_image: self path host=,
  Names.mask: self text, Names.mask_host: self host, Names.list_private: self * everything=, Names.list_enclosing: self values,
  Names.withhold_unpublished: self name}
privacy.nodes: {is_public_anyway: word names, NodeWords: nodes names show, NodeWords.replace: self text}
privacy.order: {sort_by_alias: value}
privacy.other_texts: {}
privacy.other_texts.charts: {OwnLabels: facts names aliases show_node is_about_hidden, OwnLabels.withhold: self}
privacy.other_texts.libraries: {is_library: file start, is_usual_in_libraries: kind value}
privacy.other_texts.prose: {PublishedProse: names redact conceal_hidden=, PublishedProse.check_readme: self application, PublishedProse.check_commit: self
    commit, PublishedProse.list_notices: self}
privacy.patterns: {Match: null, Accept: null, STANDARD: null, STANDARD_ADDRESSES: null, OPEN_NETWORKS: null, IPV4: null, IPV6: null,
  DASHED: null, MAC: null, MAIL: null, OPEN_MAIL: null, EXTENSIONS: null, FILES: null, HOST: null, OPEN_HOST: null, IN_CODE: null,
  IMPORTED: null, EDGE: null, TOKENS: null, AROUND: null, NAMES: null, WORDS: null, PASS: null, ASSIGNED: null, CURL: null,
  JWT: null, IN_URL: null, KEY: null, DATA_AND_KIND: null, KIND_AND_DATA: null, HEXADECIMAL: null, NAMES_NO_SECRET: null,
  PLACEHOLDER: null, SLUG: null, ENTROPY: null, PATTERNS: null, IN_FACTS: null, SUSPECT: null, text_of: match, is_private_address: text,
  Pattern: kind what alias triggers form accept= in_prose= before= after=, Patterns: publisher * facts=, Patterns.could_match: self
    data lower, Patterns.find: self data lower}
privacy.photos: {PHOTOS: null, GPS: null, SIZES: null, PNG: null, strip_positions: site, strip_position: photo}
privacy.redact: {URL_IN_TEXT: null, TAGGED: null, WRAPPED: null, ON_PAGE: null, ROUNDS: null, Span: null, Find: null, Redactor: decisions
    key shown listed= approved=, Redactor.redact: self facts, Redactor.record_spellings: self facts, Redactor.list_notices: self,
  Redactor.recall: self name, Texts: decisions aliases known names conceal_commits= conceal_hidden=, Texts.free_memory: self,
  Texts.text: self text, Texts.prose: self text, Texts.sentences: self text, Texts.name: self text, Texts.host: self text,
  Texts.node: self text, Texts.label: self text, Texts.image: self text, Texts.url: self text}
privacy.reference: {}
privacy.reference.hidden: {withhold_hidden_rows: public is_in_hidden_place=}
privacy.reference.record: {record_reference: facts}
privacy.review: {INSTEAD: null, list_groups: names shown= published=, drop_derived: group names shown, select_asked: undecided
    names shown, make_decisions: groups names, Group: kind title answers new on_internet=, Group.decide: self answer names}
privacy.scripts: {DOCUMENTS: null, THEME: null, REDIRECT: null, DIRECTIVES: null, INLINE: null, Sources: null, known_scripts: site,
  find_scripts: document known=, policy: document= allowed=, render_policy_tag: document allowed, add_policies: site allowed=
    * mark=, Script: line reason name code}
privacy.shipped: {read_our_text: '', read_our_texts: '', read_starter: '', list_scaffolded_lines: '', read_assets: ''}
privacy.tracing: {trace: hits own generated, report_leaks: report leaks accepted, is_accepted: leak accepted, OwnFiles: texts
    search docs=, OwnFiles.hits: null, OwnFiles.locate: self value, OwnFiles.locate_with_markup: self value, OwnFiles.find_markdown: self
    page}
privacy.track_record: {sum_decisions: decisions, withhold_track_record: facts decisions show}
privacy.traffic: {withhold_traffic: located decisions}
privacy.transform: {M: null, Step: null, WITHHELD: null, HIDDEN: null, fields_of_type: kind, unwrap: hint mark, empty_value: hint
    place, class_of: hint, Transform: change hides first= shared=, Transform.compile: self hint place= mark=}
privacy.unapproved: {list_unapproved: names written= stored=, drop_our_words: known prose=, is_home_of_software: known names,
  list_our_words: ''}
rendering: {}
rendering.components: {}
rendering.components.chart: {WEEK: null, draw_chart: title points unit window * top= marks= peaks= headline=, format_amount: value
    unit, Window: start end step_s, Mark: kind value text}
rendering.components.condition: {PULLING: null, STARTING: null, REASONS: null, HEALTH: null, describe_condition: one now *
    has_git, qualify_health: words applications, list_lacking: one, Condition: word says tone why pod git wanted, Condition.state: null,
  Condition.needs_attention: null}
rendering.components.diagnosis: {NO_DATA: null, hide_reason: missing, hide_diagnosis: taken, word_for_visitors: verdict}
rendering.components.drift: {list_differences: application, Difference: what declared observed}
rendering.components.encode: {MAX_CHARACTERS: null, replace_invisible: text, encode: text, fill: template args... * keywords...,
  keep_hyphenated: text, printable: value, finalize: value, sentence: message * keywords..., counted: one many count * keywords...,
  render_measurement: taken words=, format_time: time, format_day: time now * clock=, format_span: span, format_aged: time,
  page_meta: title description * hide=, decode_punctuation: meta, front_matter: meta}
rendering.components.hardware: {Hardware: null, list_devices: hardware cluster, Device: name model= quantity= purpose=, DeviceRow: name
    model quantity purpose}
rendering.components.icons: {FOLDER: null, OTHERS: null, SLUGS: null, icon_for: name, find_slug: name, is_icon: path, icon_rules: ''}
rendering.components.labels: {Labels: args... * about=, Labels.about: self cluster, Labels.by_alias: null, Labels.by_namespace: null,
  Labels.of_namespace: self name, Labels.in_text: self text, Labels.in_html: self html}
rendering.components.links: {ARCHITECTURE: null, APPLICATIONS: null, TEAMS: null, LISTS: null, ENVIRONMENTS: null, METRICS: null,
  DEPENDENCIES: null, DELIVERY: null, RELIABILITY: null, EVIDENCE: null, CHECKS: null, MEASURES: null, DATA: null, NOTES: null,
  CLUSTERS: null, PageName: null, is_listed_elsewhere: path prefix=, relative: source target, application_pages: applications,
  namesake_page: identity, team_page: team, Places: folder= only= index= above= lists=, Places.has: self address, Places.find: self
    address, Places.adapt: self html page root=}
rendering.components.masking: {MASKS: null, MASK: null, HIDDEN_TAG: null, mask: text, unmask: value, adopt: value, hide_tags: html,
  show_tags: html, MaskedText: null, MaskedText.plain: null, MaskedText.replace: self old new count=, MaskedText.count: args...
    * keywords..., MaskedText.encode: args... * keywords..., MaskedText.endswith: args... * keywords..., MaskedText.find: args...
    * keywords..., MaskedText.index: args... * keywords..., MaskedText.isascii: args... * keywords..., MaskedText.isidentifier: args...
    * keywords..., MaskedText.isprintable: args... * keywords..., MaskedText.isspace: args... * keywords..., MaskedText.rfind: args...
    * keywords..., MaskedText.rindex: args... * keywords..., MaskedText.startswith: args... * keywords..., MaskedText.capitalize: args...
    * keywords..., MaskedText.casefold: args... * keywords..., MaskedText.center: args... * keywords..., MaskedText.format: args...
    * keywords..., MaskedText.join: args... * keywords..., MaskedText.ljust: args... * keywords..., MaskedText.lower: args...
    * keywords..., MaskedText.rjust: args... * keywords..., MaskedText.swapcase: args... * keywords..., MaskedText.title: args...
    * keywords..., MaskedText.upper: args... * keywords..., MaskedText.zfill: args... * keywords..., MaskedText.lstrip: text
    args... * keywords..., MaskedText.partition: text args... * keywords..., MaskedText.removeprefix: text args... * keywords...,
  MaskedText.removesuffix: text args... * keywords..., MaskedText.rpartition: text args... * keywords..., MaskedText.rsplit: text
    args... * keywords..., MaskedText.rstrip: text args... * keywords..., MaskedText.split: text args... * keywords..., MaskedText.splitlines: text
    args... * keywords..., MaskedText.strip: text args... * keywords...}
rendering.components.notice: {DOWN: null, STANDS_IN: null, PARTLY: null, SNAPSHOT: null, CHECKED: null, NO_INDEX: null, BANNER: null,
  build_notices: facts site needs=, render_notices: sentences about, render_frame: facts site link needs=, render_times: times
    link, site_of: cluster site, state_of: cluster, frame_page: clusters site page, mark_if_private: html site, describe_old_facts: clusters
    site, has_old_dump: clusters site, Site: edition= now= max_age= catalogue= badges= address= language= cluster= exceptions=
    shown= past= incidents= subject= look= waves= network= places= publishes_gaps= hardware= has_private_audit= protections=
    publisher= labels= untargeted=, Site.shows_audit: null, Site.shows_gaps: null, Site.gaps_label: null, Site.is_private: null}
rendering.components.prose: {BUILT_IN: null, as_data: value, Printed: value * keywords..., Unread: value * keywords..., Flag: null,
  MeasureInProse: taken html}
rendering.components.sparkline: {HEIGHT: null, EDGE: null, RESTLESS: null, draw_sparkline: title points unit step_s ground=,
  join_runs: path, Trends: past, Trends.has_record: self taken, Trends.find: self taken}
rendering.components.tone: {Tone: null, CORDONED: null, node_state: node, State: text tone=, State.words: null, State.is_trouble: null}
rendering.components.unread: {MAX_PLACES: null, describe_unread: facts * for_owner=, explain_no_applications: facts, render_unread: facts}
rendering.components.usage: {USES: null, qualify: amount * is_partial, index_usage: facts catalogue applications, Use: title
    unit step_s points, Use.last: null, Use.drawing: null}
rendering.components.verdict: {WORDS: null, SOURCES: null, MY_WORD: null, state_of_verdict: outcome, word_verdict: verdict,
  is_unavailable: value, anchor: id_, evidence_of: id_ page, format_target: verdict, list_sources: taken, render_claim: verdict
    words page * with_caveat=, render_caveat: verdict, render_measure: taken page}
rendering.components.version: {label_version: application * by_chart=, show_commit_tag: application}
rendering.diagram: {}
rendering.diagram.html: {write_html: diagram world page}
rendering.diagram.layers: {list_layers: diagram, Layer: kind name rows}
rendering.diagram.software: {CLOUDFLARE: null, find_software: world, list_platform: running ways_in, name_software: software}
rendering.diagram.text: {write_mermaid: diagram, with_html_entities: text, Box: lines style= shape= identity= layer= product=
    icon= version= application= members=, Box.texts: null, Diagram: title= chains= software= is_stack=, Diagram.add: self
    args... * label=, Diagram.boxes: null, Diagram.arrows: null}
rendering.diagram.views: {VIEWS: null, draw_diagram: world view= names=, add_base: diagram world}
rendering.diagram.ways: {group_by_path: applications, draw_paths: world running paths detail, Path: zone tunnel door is_port=}
rendering.escaped_mentions: {EscapedMentions: md=, EscapedMentions.run: self root}
rendering.excerpts: {ExcerptLinks: md=, ExcerptLinks.run: self root}
rendering.look: {STYLESHEET: null, SCRIPT: null, PAGE_SCRIPTS: null, MONO_MARKS: null, read_assets: '* look', list_versions: files,
  has_our_look: site}
rendering.macros: {}
rendering.macros.anchors: {Anchors: environment, Anchors.preprocess: self source name filename=}
rendering.macros.jinja_extension: {LANGUAGE_VARIABLE: null, WITHHELD_VARIABLE: null, FactsExtension: environment}
rendering.macros.pasted_code: {DOUBT_MACRO: null, uses_our_names: tag, PastedCode: environment, PastedCode.preprocess: self
    source name filename=}
rendering.macros.unmasking: {unmask_html: html, unmask_title: title, unmask_metadata: value, register_unmasking: md}
rendering.macros.variables: {wrap_facts: cluster site page, list_filters: language}
rendering.markdown_extension: {T: null, NO_FRAME: null, find: known name kind hint, find_page: md, folder_of: path, makeExtension: prose=,
  Prose: verdicts measured language frame lay_out adapt frames_all original= translated= errors= warnings= keeps_tables= pasts=
    macros= is_private= labels= advice= locate_mistake= relink= private= without_data=, Prose.macros: _page _path, Prose.locate_mistake: _path
    problem, Prose.relink: markdown _path _page, Prose.link_measure: self taken page, Prose.replace_links: self html page,
  Prose.spell_out: self html, Prose.render: self html page path * in_parts is_note=, KubefolioExtension: prose=, KubefolioExtension.extendMarkdown: self
    md}
rendering.mentions: {CODE_TAGS: null, UNSEEN: null, NOT_PROSE: null, replace_mentions: html render remark=, Mention: kind
    name words may_link}
rendering.own_words: {SLOT: null, lower_headings: note, move_links: html old_folder new_folder, move_attribute: name value
    old_folder new_folder, render_page_list: pages, render_own_words: note page_list, render_private_mark: ''}
rendering.pages: {SPECS: null, PAGES: null, FILES: null, MENU: null, list_stylesheets: ''}
rendering.pages.application: {SPEC: null}
rendering.pages.application.delivery: {MAX_CHANGES: null, MAX_COMMITS: null, list_release_facts: world application, describe_version: world
    application, list_declared_facts: world application, warn_of_sync: application, warn_of_drift: world application, list_commits: application,
  list_changes: world application, list_details: application * shows_gaps= labels=, list_deployment_details: application,
  describe_source: source, short_revision: revision, RecentChange: at day what revision}
rendering.pages.application.floors: {MAX_FLOORS: null, MAX_PARTS: null, MAX_NAME: null, MAX_WIDTH: null, list_floors: world
    application, Part: name note state= is_open= volumes=, Floor: name parts, Floor.width: null, Floor.is_open: null}
rendering.pages.application.grounds: {T: null, MAX_OBJECTS: null, explain: topic verdict word note= * for_owner=, Grounds: topic
    answer note= objects= setting=}
rendering.pages.application.grouping: {explain_grouping: _world application}
rendering.pages.application.health: {MAX_CLUES: null, chart_restarts: world application, list_clues: world application, list_running_facts: world
    application, warn_of_failed_jobs: application, warn_of_memory: world application, warn_of_single_node: world application,
  Clue: label text is_command=, RestartChart: restarts every bars}
rendering.pages.application.links: {list_links: application}
rendering.pages.application.reach: {explain_exposure: world application}
rendering.pages.application.readme: {render_readme: facts application, ReadmeView: file html is_cut}
rendering.pages.application.slice: {MAX_HOSTS: null, draw_slice: world one, Slice: zone door ways wall floors copy is_cut_off=,
  Slice.is_narrow: null}
rendering.pages.application.source: {find_forge: facts, list_source_facts: facts application, Forge: address, Forge.link: self
    path}
rendering.pages.application.storage: {NEARLY_FULL: null, MAX_EXPLAINED: null, describe_volume: world claim, name_claim: claim,
  describe_last_backup: world application, qualify_date: volumes, describe_backup: world application, name_declared_tools: world
    application, explain_backups: world application, count_nfs_mounts: application, describe_nfs_mounts: count, describe_node_loss: world
    application node, last_failure: world one, warn_of_full_volume: world application, warn_of_backups: world application,
  warn_of_databases: world application, Volume: size written empty is_here storage_class=, Backup: last note= is_off_cluster=
    is_complete=, BackupFailure: at errors}
rendering.pages.application.troubles: {list_warnings: world application, warn_of_outages: world application, warn_of_running: world
    application, has_run_out_of_memory: world application, list_recent_stops: world application, count_restarts: world application}
rendering.pages.application.unlisted: {list_unlisted: world application}
rendering.pages.application.uptime: {DAYS: null, describe_uptime: world application}
rendering.pages.application.usage: {list_usage_charts: world application, UsageChart: title amount detail drawing}
rendering.pages.application.uses: {MAX_CARDS: null, MAX_LINKS: null, MAX_AWAITED: null, describe_uses: world application page,
  Neighbours: cards others, Uses: used_by uses starts_after sources link}
rendering.pages.application.verdicts: {explain_running: world application}
rendering.pages.application.view: {MAX_KEY_FACTS: null, MAX_NOTES: null, NEEDS: null, build_pages: world, CheckResults: passed
    counted link next_steps kept, ApplicationView: name product what team condition as_of is_declared elsewhere crash clues
    slice gaps_label short notes changes checks objects parts grounds= uptime= readme= uses= traffic= has_guessed_version=
    links= charts= place= rows=}
rendering.pages.application.whereabouts: {MAX_ADDRESSES: null, list_whereabouts: world application, describe_last_run: world
    application, has_own_address: service, list_addresses: world application, name_addresses: addresses, rank_address: address}
rendering.pages.applications: {SPEC: null}
rendering.pages.applications.download: {list_files: world, build_files: world}
rendering.pages.applications.record: {TRAITS: null, find_record: world application, Record: '* name namespace version health
    hosts images url= status is_healthy needs_attention git exposure namespaces charts environments team nodes cpu_cores memory_bytes
    usage_source is_usage_partial restarts cpu_requested_cores= memory_requested_bytes= states= storage_classes= addresses=
    remarks='}
rendering.pages.applications.rows: {GIT: null, STATES: null, build_row: world application page * draws, list_known: values,
  list_filters: site rows, Row: name product link what is_reason state version git chart zone namespace team team_link cpu
    line keys environments= hosts= images= nodes= memory= memory_mib= cpu_cores= usage= namespaces= remarks= addresses= full_name=,
  Row.further_remarks: null, Filter: key title options}
rendering.pages.applications.view: {MAX_DRAWN: null, NEEDS: null, list_addresses: world, build_pages: world, Group: title
    rows, Team: name link applications, ListView: title back as_of total healthy attention hidden has_cluster columns has_week
    groups filters teams unknown= unread_notice= guesses= switched_off= downloads= usage= is_usage_by_pod= counts= healthy_with_attention=
    left_out= tabs=}
rendering.pages.architecture: {SPEC: null}
rendering.pages.architecture.addresses: {list_address_rows: world, AddressRow: addresses kind name ports application}
rendering.pages.architecture.nodes: {MAX_ROWS: null, NO_TYPES: null, describe_control_plane: world, list_pools: world, explain_budgets: world,
  NodeRow: name state machine remark cpu= memory= pods= applications= versions= addresses= anchor= obstacles= extensions=,
  Pool: title summary nodes rest}
rendering.pages.architecture.stack: {draw_stack: world versions}
rendering.pages.architecture.storage: {MAX_LISTED: null, build_storage_section: world, ClassRow: name provisioner volumes
    requested policies link=, Disk: node size used promised, BackupRow: by what last, UnprotectedVolume: name size owner,
  StorageSection: summary classes disks backups unread_backups unprotected more_unprotected gaps_label systems=}
rendering.pages.architecture.view: {NEEDS: null, build_pages: world, Layer: name software, ArchitectureView: map layers unread
    control_plane nodes pools storage hardware= stack= metrics_link= addresses= budget_notes=}
rendering.pages.badges: {SPEC: null}
rendering.pages.badges.files: {LABELS: null, COLOURS: null, STYLES: null, build_files: world, list_files: world, choose_badges: site
    measured, list_for_readme: world, Badge: label value observed_at colour style icon, Badge.is_large: null, Badge.spell: self
    text, Badge.measure: self text}
rendering.pages.base: {NOT_SCORED: null, BuildPages: null, Section: null, BuildFiles: null, SCHEMA: null, world_of: cluster
    site claims measured, list_as_json: world name rows * keywords..., find_kubernetes_version: world, World: facts site=
    ledger= taken= root= is_handwritten= others=, World.with_audit: self, World.measured: null, World.observed_at: null, World.checked_at: null,
  World.applications_checked_at: null, World.trends: null, World.verdicts: null, World.stack: null, World.applications: null,
  World.all_applications: null, World.hidden: null, World.has_cluster: null, World.may_have_more: null, World.unread_notice: null,
  World.conditions: null, World.by_full_name: null, World.by_name: null, World.find: self spelling, World.shorten: self name,
  World.successors: null, World.by_wave: null, World.records: null, World.prepared_lists: null, World.dependencies: null,
  World.pods: null, World.outages_of: self objective, World.days_of: self objective, World.usage: null, World.peaks: null,
  World.restarts: null, World.current_usage: null, World.pod_meter: null, World.lists_requests: null, World.protection: null,
  World.scorecard: null, World.render_frame_of: self page, World.score: self application, World.storage: null, World.volume_weeks: null,
  World.partly_watched: null, World.find_week: self step_s span=, World.application_pages: null, World.wave_sentences: null,
  SearchEntry: anchor title text, Page: address template title description view needs hide= prose= keywords= entries=, File: path
    content, Document: path content meta sections keywords= entries=, PackedDocument: path content meta sections keywords=
    entries=, PackedDocument.content: null, PackedDocument.sections: null, PageSpec: address build_pages= build_files= stylesheets=
    menu_position= list_addresses= list_files=, PageSpec.find_addresses: self world, PageSpec.find_files: self world}
rendering.pages.checks: {SPEC: null}
rendering.pages.checks.backups: {find_backups: world, find_restores: world}
rendering.pages.checks.credentials: {find_certificates: world, find_encrypted_secrets: world, find_sealed_secrets: world,
  find_external_secrets: world}
rendering.pages.checks.gaps: {MAX_NAMES: null, describe_gaps: world, NamedApplication: name link exemption, CheckGap: title
    applications more, Gaps: label failing exempt unused_exemptions open_policies namespaces more_namespaces}
rendering.pages.checks.namespaces: {POD_SECURITY: null, describe_namespace: world name workloads, describe_isolation: found
    direction, describe_encryption: found, describe_pod_security: world name, Verdict: text tone= reason=, Verdict.words: null,
  Verdict.is_trouble: null, NamespaceRow: name ingress egress encryption pod_security}
rendering.pages.checks.network: {find_ways_in: world, find_blocked_attackers: world, find_isolation: world, find_encryption: world}
rendering.pages.checks.proof: {EVIDENCE: null, read_count: world measure, add_doubt: how coverage, link_coverage: coverage,
  link_share: part whole, link_fact: text, Proof: state how by= step= coverage= has_failed=, Proof.is_partly_verified: null,
  Proof.of: coverage how step=, Statement: id topic title evidence otherwise find counts=}
rendering.pages.checks.redundancy: {find_replicas: world, find_quorum: world}
rendering.pages.checks.statements: {FIRST_STEPS: null, STATEMENTS: null, Proof: null, Statement: null, try_statements: world}
rendering.pages.checks.view: {NEEDS: null, MAX_STEPS: null, WORDS: null, build_pages: world, Check: rule passed counted trend=
    unknown=, Check.percent: null, ProtectionRow: statement by state how since, ChecksView: heading has_cluster as_of rows
    steps checks trend missing off gaps is_picked= is_demo=}
rendering.pages.clusters: {}
rendering.pages.clusters.view: {SHOWN: null, COLUMNS: null, MAX_LISTED: null, NEVER: null, build_overview: fleet worlds measured,
  build_first_page: cluster world pages, list_tiles: measured, Row: name state reason as_of attention= numbers=, AttentionRow: name
    link product condition cluster team team_link, OverviewView: titles rows attention more has_teams sums, Tile: taken whole,
  FirstPageView: row tiles pages}
rendering.pages.data: {SPEC: null}
rendering.pages.data.view: {MAX_PROBLEMS: null, SOURCES: null, CAUSES: null, build_pages: world, build_files: world, build_status: site
    clusters, ReadingRow: name result detail locator at, Source: title rows not_installed, FileRow: place kind text, DataView: sources
    unanswered problems more_problems exceptions is_private=}
rendering.pages.delivery: {SPEC: null}
rendering.pages.delivery.changes: {MAX_LAST: null, MAX_UPGRADES: null, describe_latest: world, shorten: revision, draw_upgrades: world,
  list_added_and_removed: world, Line: when name note, Latest: title lines, UpgradeMarks: is_hit path, Upgrades: heading with_outage
    days recorded_path marks first_day last_day lines outage_count=}
rendering.pages.delivery.differences: {MAX_DIFFERENCES: null, MAX_NAMES: null, BY_HAND: null, describe_drift: world, list_faults: facts,
  describe_unmanaged: facts, list_other_differences: facts * has_git, Drifted: name link by version cause, Drift: in_version
    otherwise more, Unmanaged: lines managed_share gap=, NameList: title names more}
rendering.pages.delivery.view: {NEEDS: null, build_pages: world, DeliveryView: summary as_of applications drift latest unmanaged
    upgrades metrics order others recovery faults= rebuild= unmeasured= turnover=}
rendering.pages.delivery.waves: {MAX_ON_FLOOR: null, MAX_ON_LOW_FLOOR: null, MAX_CHIPS: null, describe_start_order: world,
  Chip: name product link state, Wave: number title chips more, StartOrder: waves ground enforcement rebuild=}
rendering.pages.dependencies: {SPEC: null}
rendering.pages.dependencies.advice: {describe_advice: facts, AdviceRow: change detail effect= condition= setting= folder=,
  AdviceList: rows outcome}
rendering.pages.dependencies.belongings: {list_belongings: world first}
rendering.pages.dependencies.data: {MAX_ROWS: null, list_data: world applications, list_unowned_data: world, list_volumes: world
    applications, describe_lost: volumes, DataRow: name backup restore loss is_lost=}
rendering.pages.dependencies.failure: {MAX_DETAILED: null, MAX_LISTED: null, MAX_NAMES: null, MAX_CELLS: null, describe_failures: world,
  Mention: name link detail, Cause: title explanation mentions more, LossRow: name role cells down rest warning causes room=,
  LossList: detailed counted more unlisted, Failures: lead headline= nodes= zones=, Failures.legend: null}
rendering.pages.dependencies.rebuild: {MAX_LINKS: null, MAX_STEPS: null, MAX_CIRCLES: null, MAX_NAMED: null, plan_rebuild: world,
  RebuildStep: title applications data lost, Rebuild: belongings not_in_git steps more_steps circles more_circles data more_data}
rendering.pages.dependencies.shared: {MAX_ROWS: null, MAX_CELLS: null, MAX_NAMED: null, list_shared: world, SharedRow: name
    role users count cells}
rendering.pages.dependencies.view: {NEEDS: null, build_pages: world, DependenciesView: as_of is_declared unread gaps_label
    failures shared rebuild advice= is_demo= is_private=}
rendering.pages.environments: {SPEC: null}
rendering.pages.environments.comparison: {MAX_COLUMNS: null, Progress: null, arrange_columns: names, Columns: environments
    titles production, Cell: span text tone, Comparison: application columns, Comparison.progress: null, Comparison.list_cells: self,
  Comparison.explain: self now}
rendering.pages.environments.view: {MAX_ROWS: null, MAX_OPEN: null, list_addresses: world, build_pages: world, Row: name link
    cells why, Group: title note rows more, Uniform: name link version, EnvironmentsView: heading committed_at as_of total
    columns groups same unnamed}
rendering.pages.evidence: {SPEC: null}
rendering.pages.evidence.view: {build_pages: world overview= pasts=, build_files: world, Proof: id title value state target
    how source trend= measure= reason= days=, EvidenceView: proofs read_at further signed is_chosen=}
rendering.pages.exposure: {NAMES: null, name_zone: site zone, place_applications: applications * has_cluster, has_route_or_address: application,
  list_access: application gateways=, list_hosts: ways, name_doors: ways, name_door: way application, list_guards: world application,
  Place: name members, Access: zone door hosts}
rendering.pages.failure_words: {OUTCOMES: null, TITLES: null, EXPLANATIONS: null}
rendering.pages.folder: {OUR_MARK: null, WRITTEN: null, is_our_page: path, replace_listed_files: folder contents}
rendering.pages.layout: {Menu: null, build_world: cluster site ledger taken, render_cluster: cluster world, list_cluster_paths: cluster
    world, render_overview: fleet worlds site ledger measured, render_shared: site, render_page: page world menu=, lay_out: page
    world notices as_of menu=, write_tree: files folder}
rendering.pages.lists: {SPEC: null}
rendering.pages.lists.view: {list_addresses: world, list_tabs: world page, build_pages: world}
rendering.pages.map: {NAMES: null, draw_map: null, format_size: null, list_access: null, list_guards: null, name_zone: null}
rendering.pages.map.areas: {COLUMNS: null, MIN_COLUMNS: null, list_areas: world entries doors * has_cards, Group: name entries
    has_cards, Group.height: null, Area: zone name count doors groups first_column columns gateways=}
rendering.pages.map.doors: {MAX_DOORS: null, Doors: null, find_doors: applications, name_main_doors: applications, label_doors: hosts_by_door
    publisher=, Door: name hosts}
rendering.pages.map.drawing: {MAX_CARDS: null, MAX_LINES: null, draw_map: world page, MapView: count healthy on_internet of_unknown_zone
    as_of has_cards by_namespace is_declared version areas storage machines nodes_unread list_link unread_notice= with_address=
    open_gateways= of_unknown_health= switched_off= healthy_count= with_unchecked_routes= may_have_more=}
rendering.pages.map.entries: {SQUARES: null, MAX_NAMESPACES: null, MAX_NAMESPACES_AT_HOME: null, LARGE_CLUSTER: null, MAX_LINKS: null,
  MAX_SQUARES: null, Entry: id name zone group members link icon note door nodes links path states rest= uses=, Entry.square_count: null,
  Entry.state: null, Entry.unhealthy: null, Entry.squares: self start stop, EntryBuilder: world page doors, EntryBuilder.build: self
    * by_namespace}
rendering.pages.map.machines: {MAX_NODES: null, MAX_NAMED_NODES: null, link_applications: world page, number_machines: nodes,
  find_machines: application machine_of, list_machines: world applications page=, Machine: name details applications link=}
rendering.pages.map.request_path: {list_steps: world members ways hosts, Step: label value note=}
rendering.pages.map.storage: {MAX_BLOCKS: null, DATA_WIDTH: null, BLOCK_WIDTH: null, Coverage: null, describe_storage: world
    entries, Block: entry name size share= is_partial=, Block.text: null, Strip: percent blocks, TreeMap: coverage percent
    size last_backup strips failure=, MapStorage: tree_maps partly_failed is_unread failed_at=}
rendering.pages.measures: {SPEC: null}
rendering.pages.measures.view: {build_pages: world, read_promql: world query, MeasureRow: taken promql, MeasureGroup: title
    rows, MeasuresView: groups more badges root_url home_url= has_advice=, MeasuresView.badges_anchor: null}
rendering.pages.metrics: {SPEC: null}
rendering.pages.metrics.amounts: {Source: null, LEAST_SHARE: null, CPU: null, MEMORY: null, DISK: null, FULLEST_DISK: null,
  read_amount: resource usage, add_amounts: amounts, format_share: share source, blur_requested: share site, Resource: name
    title unit, Resource.read: self fact, Resource.add_requests: self pods, Resource.format: self amount * is_partial=, Amount: value
    is_partial=, Bar: text length= mark= requested=}
rendering.pages.metrics.breakdown: {Row: name cells requests, Table: resources rows rest cluster, Breakdown: world ranking
    totals}
rendering.pages.metrics.fit: {list_misfits: world, explain_unjudged: world, FitRow: application container highest setting
    finding is_urgent}
rendering.pages.metrics.history: {draw_long_view: world totals, LongView: title charts}
rendering.pages.metrics.nodes: {NodeRow: name trouble applications bars is_virtual= pods=, NodeLoad: world, NodeLoad.read_amounts: self
    resource, NodeLoad.find_size: self name resource, NodeLoad.list_rows: self, NodeLoad.describe_requested: self resource
    amount size}
rendering.pages.metrics.rankings: {MOST_LISTED: null, rank_applications: world, read_column: world resource, list_measured_volumes: world
    application, link_application: world application, Ranking: sources resources rows unmeasured applications=}
rendering.pages.metrics.totals: {add_up: world load, Total: bar size= coverage= week= amount= nodes= is_requested=}
rendering.pages.metrics.view: {build_pages: world}
rendering.pages.metrics.volumes: {rank_volumes: world, VolumeRow: application name bar size is_shared other_claims= trend=
    is_filling=}
rendering.pages.moved: {list_moved_pages: clusters places}
rendering.pages.parts: {format_size: size, format_more: count, name_first: names most, format_chart: chart, join_known: args...,
  describe_capacity: nodes format_memory, name_namespace: application, describe_total_size: application, describe_size: claims
    * may_have_more=, Note: title text, Detail: label value, Link: title address}
rendering.pages.reliability: {SPEC: null}
rendering.pages.reliability.budgets: {ROOM: null, Windows: null, Availabilities: null, summarise_budgets: windows availabilities
    untargeted=, list_budgets: windows outages availabilities untargeted=, Budget: title bar share= target= verdict= left=
    note= period= scope= is_range=}
rendering.pages.reliability.charts: {list_charts: world, ChartLine: name drawing last, OwnChart: title definition lines}
rendering.pages.reliability.days: {summarise_days: days watched=, draw_months: objective days outages, describe_day: day,
  Months: title drawings}
rendering.pages.reliability.findings: {MOST: null, NEARLY_ALL: null, FEW: null, list_findings: world}
rendering.pages.reliability.incidents: {list_incident_rows: world outages, IncidentRow: day date title link what}
rendering.pages.reliability.machines: {MAX_NODES: null, FULLEST: null, USES: null, build_machine_table: world, read_node_usage: world
    query, Resource: query capacity_field title title_with_size, UsageCell: drawing peak, MachineTable: titles rows note}
rendering.pages.reliability.view: {NEEDS: null, WINDOW: null, MAX_INCIDENTS: null, build_pages: world, Method: title down
    promql, ReliabilityView: title observed_at unread budgets days_title months incidents more findings machines charts methods
    measures traffic= metrics_link= has_partial_outage= is_private=}
rendering.pages.search_terms: {list_namespaces: application, list_served_hosts: application, list_image_names: world application,
  list_node_names: application, list_keywords: world application}
rendering.pages.templating: {page_environment: folder=, render_template: name view, fill_template: template * keywords...,
  remove_blank_lines: html}
rendering.pages.traffic: {describe_traffic: world application=, Figure: value label qualifier missing, TrafficView: gateways
    figures bars bars_label chart=}
rendering.pages.uses: {name_role: edge, name_target: world target, link_target: world target page, link_some: world targets
    page limit}
rendering.portfolio: {}
rendering.portfolio.blocks: {MAX_NOTES: null, MAX_NODES: null, shorten: address, Portfolio: world profile projects site_name
    find_page= incidents= list_notes= site_url= find_front= current_file=, Portfolio.find_page: _path, Portfolio.find_front: _path,
  Portfolio.name: null, Portfolio.today: null, Portfolio.link: self path page, Portfolio.link_cv: self page, Portfolio.hero: self
    page, Portfolio.targets: self page, Portfolio.cards: self page, Portfolio.runs: self page, Portfolio.incident: self page,
  Portfolio.all_incidents: self page, Portfolio.notes: self page, Portfolio.skills: self page, Portfolio.outcomes: self page,
  Portfolio.track_record: self _page, Portfolio.diagram: self view= applications= page=, Portfolio.block: self name page,
  Portfolio.is_laid_out: self file, Portfolio.join: self file markdown, Portfolio.lay_out: self file html page warn, Portfolio.problems: self}
rendering.portfolio.cv: {PAGE_MM: null, WIDE_MM: null, COLUMN_MM: null, PT_MM: null, build_sheet: world name html, draw_code: address,
  Sheet: text notes initial has_words overflow}
rendering.portfolio.home: {MAX_TARGETS: null, MAX_RUNNING: null, NUMBERS: null, PLATFORM: null, spell: number, capitalise: text,
  list_goals: world profile page find, count_goals: goals, build_card: world project page, list_apps: world profile, list_platform: world,
  Goal: title taken whole state target evidence trend why link, Goal.number: null, Card: project link live choices, Running: words
    name state= version=, Note: title text address day}
rendering.portfolio.incident_charts: {AROUND: null, DAY_WIDTH: null, chart_outages: outages, draw_bars: world, Span: start_percent
    width_percent, OutageChart: bars first last words}
rendering.portfolio.incident_events: {NEAR: null, BEFORE: null, MOST_VERSIONS: null, MOST_DELIVERIES: null, MINUTE: null,
  LEAST: null, Outages: null, find_outages: world day, list_down: world day, join_names: names, format_minutes: minutes, list_events: world
    outages day, Event: at text source}
rendering.portfolio.incidents: {parse_incident: file address front node=, build_view: world incident front, say_day: day *
    weekday=, list_all: world written page, Entry: said at= when=, Entry.moment: null, Promise: what measure= target=, Front: title=
    summary= timeline= promises=, Incident: file address day front, TimelineRow: label seen said is_down, FollowUp: state
    proof what, IncidentLink: day title link minutes, IncidentView: when down budget picture rows done}
rendering.portfolio.picture: {WIDTH: null, HEIGHT: null, MARGIN: null, PAPER: null, INK: null, QUIET: null, COLOURS: null,
  MAX_LINES: null, LEADING: null, GAP: null, Zones: null, draw_card: label title text foot zones=, find_font: name size weight,
  wrap: text font width}
rendering.portfolio.portrait: {scale_down: file}
rendering.portfolio.profile: {PLUGIN: null, SCHEMES: null, ALL: null, LONGEST: null, parse_profile: options, read_objectives: profile,
  list_untargeted: profile catalogue, claim_targets: profile measured catalogue places=, Link: name url, Photo: file alt,
  Available: text details= until=, Target: measure target= title= page=, Target.names: null, Target.expect: null, Profile: name=
    role= says= lead= photo= location= available= email= links= cv= targets= everyday= stale_after= projects= incidents= cluster=,
  Profile.problems: self today, Profile.describe_role: self, Profile.availability: self today}
rendering.portfolio.projects: {T: null, UNPUBLISHED: null, FindPage: null, parse_project: file address front node=, parse_front: file
    front kind node=, read_status: world project page, Decision: title chose over= why= cost=, Lesson: title date= page= happened=
    changed=, Front: title= kind= summary= description= technologies= applications= nodes= decisions= lessons= source= order=,
  Project: file address front, Project.summary: null, PageLink: title link is_blank=, Part: name link health version, Status: parts
    is_partial=, Status.state: null, Status.trouble: null}
rendering.portfolio.seo: {FEED: null, CARDS: null, MAX_DESCRIPTION: null, MAX_ENTRIES: null, LLMS: null, draw_cards: portfolio,
  build_head: portfolio address title description, entries_of_changes: past url, build_feed: portfolio, render_feed: title
    author root entries, build_llms: portfolio description entries, render_llms: name summary entries, FeedEntry: id title
    text url at, Entry: section title description url}
rendering.portfolio.skills: {T: null, list_skills: world written page find_page, list_outcomes: world written page find_page,
  Skill: domain technologies level= text= pages=, Outcome: title text= measures= pages=, Evidence: name value= link= dates=,
  Entry: title text evidence pages level=}
rendering.portfolio.track_record: {build_chart: world, describe_dates: world}
rendering.portfolio.written: {T: null, TEXTS: null, from_page: html, join_texts: front body, split_texts: front html, read_heading: html,
  read_text: html, is_blank: markdown empty_block=, Section: heading body, Text: intro sections}
rendering.published_todos: {find_published_todos: html}
rendering.readme: {}
rendering.readme.regions: {COLUMNS: null, START: null, END: null, blank_fences: readme, find_regions: markdown, check_view: view
    applications, fill_regions: markdown tables, Request: table columns exclude= cluster= view= applications=, Request.excludes: self
    args..., Region: request line start end indent newline, Region.format: self table, Region.has: self table markdown}
rendering.readme.tables: {Row: null, render_table: world request}
rendering.reference: {}
rendering.reference.application: {render_place: world application * linked_from=, render_own_rows: world application page,
  frame_tables: tables sentences}
rendering.reference.search: {name_anchors: rows, list_search_entries: rows anchors site}
rendering.reference.shown: {COMMON_COLUMNS: null, has_lists: world, list_titles: key, open_lists: world, list_public_hosts: facts
    application, ShownLists: world, ShownLists.find_applications: self identities, ShownLists.select: self key application,
  ShownLists.describe_gaps: self keys application=}
rendering.reference.table: {HtmlTable: lists key rows page * columns= names_application=, HtmlTable.render: self anchors=}
rendering.reference.wording: {drop_repeats: cell, word_line: line site, render_line: line site, word_value: value site, render_value: value
    site, find_link: url site}
rendering.result_days: {DAYS: null, read_days: verdict past, Days: path target_heights description summary misses=}
rendering.results: {Row: title notes value target state reason= days= observed_at= probe_share=, Results: verdicts pasts adapt
    page path, Results.replace_tables: self html}
rendering.template_compiler: {FILE: null, FOLDERS: null, OPTIONS: null, identify: name source, compile_all: '', JoinedLines: environment,
  JoinedLines.filter_stream: self stream}
rendering.templates: {environment: folder, CompiledTemplates: '', CompiledTemplates.get_bucket: self environment name filename
    source, CompiledTemplates.load_bytecode: self bucket, CompiledTemplates.dump_bytecode: self bucket}
rendering.typed_blocks: {TypedBlocks: md list_macros errors locate=, TypedBlocks.run: self root}
scaffold: {}
scaffold.claims: {plan_claims: file claims, plan_links: page text numbers rows=}
scaffold.cluster: {read_object: cluster kind namespace name, find_prometheus_url: facts, find_monitoring_release: facts, find_argocd_namespace: facts,
  is_ambient: facts namespace, speaks_mtls: facts namespace, requires_mtls: facts, find_storage_class: facts}
scaffold.deploy: {WITH_CHART: null, build_files: way target snapshot=, is_up_to_date: wheel, update_site: files * snapshot=
    has_own_pipeline=, is_owners_url: url, Changes: added= refreshed= edited= unrelated= repository=}
scaffold.edits: {keep_edits: demo own new}
scaffold.entrances: {list_entrances: facts address, is_ambiguous: entrances, find_open_routes: facts, suggest_address: facts,
  Entrance: kind name routes= is_public= listeners= redirects= twins=, Entrance.label: null, Entrance.list_neighbours: self
    address, Entrance.has_http_redirect: null, Entrance.list_models: self address}
scaffold.existing_pipelines: {PIPELINES: null, list_pip_installs: folder}
scaffold.join: {save_edits: edits, choose_prefix: folder config, plan_edits: folder options, Edit: file before after, Edit.keeping_form: file
    text, Edit.list_changed_lines: self, Edit.save: self}
scaffold.join.engine: {find_engines: folder, Clue: engine file}
scaffold.join.home: {plan_stack: folder engine}
scaffold.join.setting: {set_option: file keys value, set_options: file values, set_in_yaml: text holder keys value}
scaffold.join.toml_file: {GUARDING_MACROS: null, add_kubefolio: text options section, add_guard: text * in_macros}
scaffold.join.yaml_file: {find_holder: file key, append: text key entries file, add_macros_module: text module, extend: text
    node new, set_list: text key old new, keep_comments: replaced column}
scaffold.key_passing: {Lines: null, SECRET_OPTION: null, OUR_BUILD: null, find_instruction: lines number, mount_key: lines
    number, pass_to_commands: lines commands dockerfiles, join_continued: lines number, pass_in_workflow: text lines dockerfiles}
scaffold.layout: {GITLAB_CI: null, read_if_there: path, refuse_other_encodings: '', find_values: '', find_application: '',
  second_release: '', has_second_release: '', is_ours: path, find_builder_dockerfile: '', find_site_dockerfile: '', find_pipeline: repository
    name, list_own_pipelines: repository}
scaffold.missing_packages: {find_missing: folder config engine}
scaffold.own_build: {is_dockerfile: file, locate_in_context: path dockerfile repository, read_code: file, read_instructions: dockerfile,
  list_own_files: repository, list_own_builds: repository, read_build_stages: dockerfile, runs_kubefolio: file, list_line_changes: repository
    command site_dir * needs_key=, LineChange: file number old new}
scaffold.packages: {REQUIREMENTS: null, find_requirements: '', render_requirements: wheel_path wheel, read_lock: '', read_own_requirements: '',
  copy_own_requirements: ''}
scaffold.pipelines: {render_pipelines: way repository settings snapshot=, name_build: settings snapshot=, needs_key: settings
    snapshot=, list_snapshots: settings snapshot=, keeps_cache: ''}
scaffold.placement: {plan_replicas: facts, plan_placement: facts claim cluster * is_private, find_claim: facts release namespace,
  describe_claim: claim, Placement: persistence= replicas= has_separate_nodes= warning=}
scaffold.private_release: {add_private_release: target first_name repository}
scaffold.record: {RECORD: null, digest_of: content, read_record: '', name_snapshot: '', write_record: record, encode_record: record,
  Record: digests requirements repository= snapshot= has_own_pipeline=}
scaffold.release: {name_release: facts=, name_second_release: first facts, has_source: application url path, choose_image: repository}
scaffold.repository: {REGISTRIES: null, find_repository: folder=, to_slug: text, name_image: repository, find_remote: folder,
  to_https: remote, Repository: url folder= is_gitlab=, Repository.root: null, Repository.slug: null, Repository.has_unknown_registry: null,
  Repository.locate: self path}
scaffold.requirements: {split_lines: text, find_own_lines: text ours, contradict: first second, merge_requirements: locked
    own, Line: text, Line.requirement: null, Line.package: null, Line.is_vendored: null, Line.versions: null, Line.lacks_hash: null}
scaffold.routing: {CLUSTER_ISSUER: null, MIDDLEWARES: null, SHARED_ANNOTATIONS: null, plan_routing: entrance address namespace
    cluster, Routing: values= namespace_labels= warning= model=}
scaffold.starter: {POST: null, PROJECT: null, name_cluster: context tunnels, read_support_files: '', build_starter: answers,
  is_fork: folder, write_starter: files folder, Answers: name site_url= context= gitops= prometheus= snapshot= engine= exposure=
    dump= tunnels=}
scaffold.targets: {propose_targets: config facts, propose_results: page facts}
scaffold.team: {without_person: starter left_out=}
scaffold.values: {NO_TAG: null, PLACEHOLDER_ADDRESS: null, render_settings: target name repository folder= way=, choose_placement: target
    way release namespace connection=, choose_prometheus: sources facts, can_pod_read: gitops, choose_gitops: sources, namespace_of: url,
  read_section: values key, Target: address facts routing= sources= image= is_private= placement=}
scaffold.vendor: {VENDOR: null, CHART: null, pack_wheel: '', has_installed_code: wheel, copy_chart: installed, name_contents: installed,
  list_wheels: '', remove_stale: files}
sources: {}
sources.forward_proxy: {find_proxy: server address=, create_pool: server * keywords..., Proxy: url headers=}
sources.gitops: {}
sources.gitops.describe: {}
sources.gitops.describe.backup_jobs: {list_job_backups: objects values place, list_generated_backups: policy, list_sidecar_backups: objects
    values place}
sources.gitops.describe.classes: {list_with_embedded: build place, list_classes: build place, Classes: '', Classes.add: self
    application target, Classes.list_entrances: self route, Classes.list_unserved: self route user, Classes.list_ingress_controllers: self
    class_name, Classes.list_drivers: self class_name, Classes.is_proxy: self application, Classes.list_proxies: self namespace
    service, Classes.list_runners: self software, Classes.list_tailscale_operators: self, Classes.index_storage: self}
sources.gitops.describe.connections: {connect_applications: applications, forget_mentions: application}
sources.gitops.describe.container_choice: {MAIN_CONTAINERS: null, choose_images: containers names, is_among: word names, is_own_image: image
    names, is_similar_image: image names, is_named_exactly: container names, list_upstream_images: name}
sources.gitops.describe.declaration: {WAVE: null, HOOK: null, find_home: build destination, declared: node delivery, argocd_fields: node
    delivery, flux_fields: obj delivery, application_set: node * deployed=}
sources.gitops.describe.entrances: {read_network: objects values place unrendered=}
sources.gitops.describe.grouping: {Division: null, number_division: groups rest build, divide: objects name= splits= charts=
    shared_stores=, distribute: found members unit splits, Group: name namespace folder objects= release= charts= bonds= former_names=,
  Group.is_store: null, Group.is_unit: null, NumberedGroup: name namespace folder objects release charts bonds former_names,
  NumberedGroup.fill: self build}
sources.gitops.describe.guards: {DEFINED: null, MIDDLEWARE: null, list_guards: build routes place}
sources.gitops.describe.guesses: {}
sources.gitops.describe.guesses.app_template: {CHART: null, name_claim: values key full_name version, name_controller: values
    key full_name version=, name_routes: values full_name version, list_existing_mounts: values controller}
sources.gitops.describe.guesses.unused_volumes: {is_unused: chart_name values path version=}
sources.gitops.describe.guesses.value_images: {MAIN_SECTIONS: null, find_bare_tag: chart names, list_value_containers: chart
    names}
sources.gitops.describe.guesses.value_routes: {read_route_values: chart, list_chart_routes: values, list_operator_routes: obj,
  RouteManifest: kind metadata spec}
sources.gitops.describe.inventory: {list_applications: nodes delivery, declare_group: group delivery build= unit=, declare_manifests: head
    build delivery * listed= unit=}
sources.gitops.describe.keda: {follow_interceptor: routes objects place}
sources.gitops.describe.main_images: {find_main_images: name build, confirm_guessed_tag: name main build, find_release_tag: name
    main build sources, has_only_jobs: name objects, MainImages: images= tag=}
sources.gitops.describe.members: {is_workload: obj, read_pod_labels: obj, Members: build namespace, Members.find_namespace: self
    obj, Members.list_served: self obj}
sources.gitops.describe.mentions: {BUCKET_CLASS: null, list_mentions: build routes place, list_settings_uses: build place,
  list_referenced: uses deployed, list_copied: build place deployed, SettingsUse: kind namespace name key= variable=}
sources.gitops.describe.network: {RELEASE: null, KINDS: null, parse_declared: kind metadata spec place, parse_object: kind
    obj place, routes: objects values place, tunnel: images objects values place, Place: name namespace, Place.fill: self
    template, Place.of: self obj, Place.of_chart: self chart}
sources.gitops.describe.offers: {POSTGRES: null, REFLECTOR: null, list_offers: build place, is_plain_custom: obj}
sources.gitops.describe.other_routes: {ROUTES_IN_GIT: null, KINDS: null, list_tunnel_mentions: obj namespace, read_other_route: obj
    namespace}
sources.gitops.describe.readmes: {MAX_CHARACTERS: null, add_readmes: applications tree}
sources.gitops.describe.rendered: {read_rendered: build place}
sources.gitops.describe.security_policies: {SecurityPolicies: '', SecurityPolicies.add: self application, SecurityPolicies.list_inherited: self
    route}
sources.gitops.describe.shared_stores: {Services: null, find_shared_stores: applications, group_apart: running members shared_stores
    unit * is_step}
sources.gitops.describe.standalone: {read_standalone: delivery written top}
sources.gitops.describe.storage: {find_backups: objects values charts place unrendered=, to_manifest: obj place, add_metadata: manifest
    metadata, count_nfs_mounts: objects values}
sources.gitops.describe.unread: {GITOPS_SETS: null, is_remote: application, find_other_tools: repo written known, find_dead_ends: repo
    applications sets, find_invalid: repo, find_stray_routes: applications, find_unreached: repo written nodes}
sources.gitops.describe.volume_traits: {find_volume_traits: build claims place, describe_default_class: driver}
sources.gitops.describe.volumes: {claims: objects values place chart_name= chart_version=, list_unrendered: asked_for rendered,
  list_mounts: objects charts, list_chart_volumes: chart, list_operator_volumes: obj, ChartVolume: claim name settings component}
sources.gitops.describe.waves: {Identity: null, LAST: null, MAX_CHAIN: null, PHASES: null, steps: applications rolling, rolling_sync: applications
    spec, depth: name known depths above}
sources.gitops.files: {}
sources.gitops.files.budget: {MAX_FILE_BYTES: null, CHARACTERS_PER_UNIT: null, MAX_TEMPLATE_WORK: null, MAX_APPLICATION_WORK: null,
  ASSURED_WORK: null, MAX_EXTRA_WORK: null, MAX_RENDER_S: null, current_budget: '', limited_to: limit, take_assured: results,
  spend: units, spend_characters: count, spend_on_text: text, spend_on_top_level: value, spend_on_values: args..., LimitError: null,
  Budget: limit spent= matching_s=, Budget.left_s: null, SharedWork: left has_run_out=, SharedWork.for_application: self}
sources.gitops.files.checkout: {LINK: null, SUBMODULE: null, MAX_LINK_BYTES: null, MAX_ENTRIES: null, join: folder path, commit_tree: repository
    commit blobs, folder_tree: root names, walk: root, opened: settings cache_dir, locate_store: settings cache_dir, has_uncommitted_manifests: settings
    cache_dir, open_local: settings folder stack, resolve: folder ref, open_files: settings folder own, open_commit: settings
    store commit own stack, described: settings commit store, origin: folder, normal: url, repository_name: normalised, Tree: files
    links read, Tree.file: self folder path, Tree.folder: self folder path, Tree.read: self path, Tree.blob_id: self path,
  Tree.under: self folder, Tree.refuse: self path message kind=, Checkout: tree repository store own_urls, OwnRepository: tree
    urls named, OwnRepository.learn: self named, OwnRepository.url: null, OwnRepository.exists: self path, OwnRepository.find_base: self
    url, OwnRepository.is_own: self url path=}
sources.gitops.files.documents: {MARKER: null, CONTENT: null, WORK_PER_VALUE: null, CHARACTERS_PER_VALUE: null, FREE_GROWTH: null,
  NOT_KEPT: null, SECRET_KEY: null, MAX_CONFIG_CHARACTERS: null, TEMPLATE: null, HIDDEN: null, COMMENTED_OUT: null, MAX_LIST_ITEMS: null,
  MAX_DOCUMENTS: null, split: text, parse: text, is_encrypted: body, cut: body, mask: value seen, parse_file: data, refuse_file: limit,
  add: parsed line body, is_list: body, is_object: body, DocumentText: text line start, Document: line body, Flaw: line kind
    message, ParsedFile: documents flaws hidden= commented_out= growth=}
sources.gitops.files.folders: {RETIRED: null, is_retired_path: path, is_trial_path: path, is_within: path folder, list_parents: path,
  find_own_folder: folder}
sources.gitops.files.git: {NOT_READ: null, NOT_FETCHED: null, NOT_THERE: null, SIGNS: null, SAFE: null, ENVIRONMENT: null,
  KEPT: null, POLL_S: null, TIMEOUT_S: null, MAX_COMMITS: null, find_error_line: stderr authorization=, explain_fetch: stderr,
  parse_remote: url token=, environment: remote=, credential_settings: '', program: '', run: repository arguments * timeout_s=
    remote=, is_public: url, fetch: remote ref folder * timeout_s max_bytes, name_hash: object_id, run_limited: arguments
    folder remote timeout_s max_bytes, watch: process folder timeout_s max_bytes, cache_name: url, strip_url: url, Remote: url
    authorization, Blobs: repository, Blobs.read: self blob_id, Blobs.close: self}
sources.gitops.files.globs: {MAX_PATTERN: null, NEVER: null, directory_pattern: null, source_pattern: null, chart_pattern: null,
  translate: pattern * star double one braces, character_class: word one, file_pattern: pattern, ignored: path rules, ignore_pattern: rule,
  ignore_rules: content}
sources.gitops.files.helm_program: {MAX_OUTPUT_BYTES: null, MAX_FILE_BYTES: null, MAX_MEMORY_BYTES: null, PASSED_ON: null,
  OWN_FOLDERS: null, NOT_INSTALLED: null, run_helm: arguments folder timeout_s max_bytes= max_cpu_s=, stop_helm: '', HelmError: null,
  HelmTimeoutError: null, HelmCpuError: null}
sources.gitops.files.history: {FIELD: null, RECORD: null, FORMAT: null, MAX_SUBJECT: null, LAST_COMMITS: null, read_history: store
    commit applications, read_log: store commit, owners_of: path owners known, Change: commit paths has_parent=}
sources.gitops.files.patterns: {T: null, Match: null, MAX_MATCHING_S: null, MAX_COPIES: null, SHORT_TEXT: null, FEW_CHOICES: null,
  NOT_IN_GO: null, COUNT: null, Pattern: pattern, Pattern.match: self text, Pattern.fullmatch: self text, Pattern.search: self
    text, Pattern.finditer: self text, Pattern.sub: self replace text}
sources.gitops.files.remote_charts: {NOT_PACKAGED: null, CACHE_FORMAT: null, MAX_PARALLEL: null, PINNED: null, CHART_NAME: null,
  REPOSITORY: null, UNUSED: null, TEMPLATE_NAME: null, ASSUMED_APIS: null, hash_inputs: inputs, Archive: chart url= digest=
    is_insecure= is_packaged=, Archive.repository: null, Archive.server: null, Archive.explain_refusal: self, Request: '*
    name namespace values kube_version api_versions archives files=', Manifest: template body, RemoteCharts: folder timeout_s
    warn * pull_s= render_s=, RemoteCharts.find: self request, RemoteCharts.render_missing: self deployed}
sources.gitops.files.repository: {ARGO: null, FLUX_KUSTOMIZE: null, FLUX_HELM: null, FLUX_SOURCE: null, DELIVERY: null, HOLDERS: null,
  MAX_GROWTH: null, TOO_LARGE: null, MAX_OBJECTS: null, WORK_PER_OBJECT: null, TOO_MANY: null, NO_PATH: null, NO_RESOURCE: null,
  NO_INPUTS: null, NO_JSONNET: null, NOT_RENDERED: null, AT_LIMIT: null, HIDING_OBJECTS: null, YAML: null, KUSTOMIZATION_FILES: null,
  EMPTY: null, chart: name version repository, Obj: body file line, Obj.with_body: self body, Obj.with_metadata: self * keywords...,
  ValueImage: path name tag= digest=, ValueImage.reference: null, UnrenderedChart: name images= values= release= namespace=
    file= alias= patched= is_definitions= has_affix= version=, UnrenderedChart.full_name: null, Build: objects= charts= values=
    places= paths= unknown= local_charts= unrendered= image_fields= field_specs= rendered= helm_requests=, Build.without_paths: self,
  Build.add: self other, BlobCache: cache_dir repository, BlobCache.get: self blob_id, BlobCache.put: self blob_id parsed,
  BlobCache.forget_unused: self, BlobCache.save: self, Repo: tree cache settings revisions= remote_charts=, Repo.at: self
    revision, Repo.build_within_budget: self file line render, Repo.problem: self file line kind message, Repo.file: self
    path, Repo.load: self path, Repo.documents: self path, Repo.objects: self path, Repo.value: self path, Repo.text: self
    path, Repo.kustomization: self folder, Repo.is_chart_template: self path, Repo.list_paths: self, Repo.contains_object: self
    path}
sources.gitops.files.revisions: {USUAL_BRANCHES: null, MAX_REVISIONS: null, COMMIT: null, Revisions: opened settings, Revisions.find_tree: self
    revision, PastRevisions: opened settings, PastRevisions.go_back: self opened, PastRevisions.find_tree: self revision}
sources.gitops.files.selectors: {read_labels: labels, read_selector: selector}
sources.gitops.files.settings: {is_git_url: source, is_scp_like: url, GitopsSettings: '* url ref= token_file= token_env= path=
    environment= environments= team= timeout_s= max_bytes= max_files= pull_charts= chart_timeout_s= max_render_s= max_work='}
sources.gitops.files.submodules: {list_submodules: repo, locate_in_submodule: repo file entry}
sources.gitops.files.timeline: {read_timeline: store head now owner=, Timeline: commits days is_shallow taken_over, Timeline.find_commit: self
    day}
sources.gitops.files.yaml_output: {is_unquoted: text, write_scalar: value}
sources.gitops.follow: {}
sources.gitops.follow.applicationset: {PLACEHOLDER: null, LIVE: null, KINDS: null, NEEDS_CLUSTERS: null, MAX_FLAT: null, MAX_CHILDREN: null,
  MAX_NESTING: null, flatten: value prefix= out=, selected: selector params, kind_of: generator, choose: paths rules pattern,
  same: first second keys, without_empty: value, UndecidableError: null, Params: values file=, Generator: obj repo own clusters=,
  Generator.applications: self, Generator.application: self template params, Generator.text: self template params, Generator.deep: self
    value params, Generator.params: self generator depth=, Generator.list_params: self generator _, Generator.git_params: self
    generator _, Generator.path_params: self path prefix filename=, Generator.file_params: self path prefix, Generator.matrix_params: self
    generator depth, Generator.merge_params: self generator depth}
sources.gitops.follow.argocd: {OVERRIDES: null, IMAGE_UPDATER: null, HELM_SECRETS: null, BUILD_VARIABLE: null, MANIFESTS: null,
  sources_of: obj, chart_name: source own, parse_values: inline, set_values: parameters, image_rules: images, ArgoCD: repo
    own kustomize helm, ArgoCD.build: self obj, ArgoCD.source: self obj source sources, ArgoCD.folder: self obj source sources,
  ArgoCD.overridden: self obj folder source, ArgoCD.kind_of: self folder source, ArgoCD.directory: self folder options * recurse,
  ArgoCD.values: self source sources folder build, ArgoCD.value_file: self name folder sources}
sources.gitops.follow.clusters: {OWN_CLUSTER: null, list_clusters: build, selects_clusters: obj, list_needed: spec, Cluster: name
    namespace labels annotations is_named=, Cluster.destination: null, Cluster.server: null, Cluster.parameters: null, Cluster.unknown: null}
sources.gitops.follow.delivery: {MAX_NODES: null, SOURCE_KINDS: null, ARGO_KINDS: null, without_archives: objects entry_point,
  deliveries: objects, name_destination: obj, Node: obj build children missing= parent= unit=, Delivery: repo own, Delivery.learn: self
    objects patch_files=, Delivery.list_visible: self obj, Delivery.find: self ref namespace referrer=, Delivery.start_from: self
    roots, Delivery.key_of: self obj, Delivery.forget: self, Delivery.node: self obj, Delivery.expand: self obj, Delivery.walk: self
    roots}
sources.gitops.follow.environments: {SHARED: null, TEMPORARY: null, VALUES_FILE: null, PARAMETER: null, WORD: null, FORMAT: null,
  MAX_LINE: null, Line: null, Change: null, labelled: starts, list_meant: name known, label_places: places homes=, segments: path,
  of_chart: repo folder render, list_values_files: repo folder known=, parameters: repo folder render, files_of: source, common: found,
  select: shown own, group_alike: copies * is_shared, merge: several, versions: found name_of, choose: found names, group_by_stage: applications,
  stage_word: name, without_stage: name, version: one, dated: versions repo store commit, find_lines: repo wanted, source_line: name
    one lines, alike: name word, read_log: store commit files, changes: line version logs, with_dates: one histories, Start: obj
    place environment=}
sources.gitops.follow.flux: {BOOTSTRAPPED: null, UNKNOWN: null, Find: null, ACTION: null, GROUP: null, QUOTED: null, INPUTS: null,
  find_tag: source, release_name: obj, destination: obj, instance_as_kustomization: obj, expanded: objects written repo, resources: obj
    providers repo, chosen: obj providers, instantiated: value inputs, filled: template inputs, ChartSource: chart folder=
    known= file= archive= revision= values_files= tag=, Flux: repo own kustomize helm find, Flux.build: self obj, Flux.build_folder: self
    obj, Flux.folder: self obj, Flux.artifact_root: self name url wanted=, Flux.generated: self folder, Flux.overridden: self
    obj folder build, Flux.substituted: self obj build, Flux.release: self obj, Flux.install: self obj source, Flux.chart_source: self
    obj}
sources.gitops.follow.flux_artifacts: {list_artifacts: generator, list_origins: artifact path, artifact_folder: artifact path
    tree locate=}
sources.gitops.follow.flux_instances: {NO_SYNC_PATH: null, list_synced: repo kustomize=}
sources.gitops.follow.flux_variables: {DISABLED: null, substituted: obj variables * complete, fill: text variables * complete}
sources.gitops.follow.k3s: {install_helm_charts: build helm}
sources.gitops.follow.repeats: {without_repeats: nodes delivery}
sources.gitops.follow.roots: {CATALOGUE: null, PLACEHOLDER: null, UNFILLED: null, APPLICATION_TEMPLATE: null, Place: null,
  named_paths: written, addresses: value url, is_complete: obj, neighbours: obj, find_retired: written nodes, Reach: places
    paths, Roots: repo delivery written, Roots.fragments: self, Roots.entry: self path, Roots.installed: self folder, Roots.rendered: self
    folder values, Roots.find: self, Roots.reach: self objects, Roots.topmost: self starts, Roots.readers: self tops, Roots.is_left_out: self
    obj readers, Roots.is_unlisted: self obj folder, Roots.is_passed_over: self obj, Roots.as_applied: self place written,
  Roots.holders: self, Roots.chart_roots: self}
sources.gitops.follow.validity: {INVALID: null, without_invalid: objects repo}
sources.gitops.reader: {GitopsFacts: '* repository declared sets retired= documents= problems= versions= order= history=',
  GitopsSettings: null, open_past: settings cache_dir head, read: settings cache_dir warn= splits=, MAX_PASSES: null, deployed: repo
    own written repository, follow_environments: delivery starts, follow: delivery starts, ordered: applications, sets: nodes
    * deployed=, Walk: nodes applications sets shared=}
sources.gitops.render: {}
sources.gitops.render.containers: {LONG_RUNNING: null, SHORT_LIVED: null, list_containers: objects kinds, has_lasting_workloads: build,
  list_operated_containers: objects, name_subject: obj, Container: image workload= name= is_job=}
sources.gitops.render.conventions: {APPLICATION_CHARTS: null, define_helpers: chart, parse_extra_objects: values, list_templated_items: values,
  render_extra_objects: values, read_app_of_app: values}
sources.gitops.render.field_specs: {OPTIONS: null, edit_fields: objects options specs, set_replicas: objects rule, edit_field: obj
    spec change}
sources.gitops.render.gotemplate: {ACTION: null, TOKEN: null, MAX_OUTPUT: null, MAX_ACTION: null, MAX_CALLS: null, WORK_PER_STEP: null,
  WORK_PER_TOKEN: null, WORK_PER_ACTION: null, CONSTANTS: null, Scope: null, Value: null, Word: null, Command: null, Body: null,
  Parsed: null, parts: template, tokens: code, unquote: text, render: template data * library= missing_is_error=, printed: value,
  leave: word, parse_pipe: tokens, commands: tokens position, operand: token, command: words, number: text, TemplateLimitError: null,
  Token: kind text spaced, Pipe: value names declares, Pipe.assign: self run dot scope, Jump: null, Library: parsed=, Library.parse: self
    template, Run: library * missing_is_error, Run.include: self name data=, Run.tpl: self template data, Run.text: self body
    data, Run.walk: self body dot scope, Run.step: self count=, Run.put: self text, Run.fields: self value names, Reader: template,
  Reader.nodes: self, Reader.block: self, Reader.action: self tokens, Reader.branch: self word tokens}
sources.gitops.render.helm: {APPS_CHART: null, ADDITIONAL: null, METADATA: null, KUBE_VERSION: null, TEMPLATES: null, NO_FILE: null,
  UNUSUAL_API: null, MAX_DEPTH: null, MAX_RENDERED: null, embedded_objects: chart values file line, whole: value, named: value
    kind, under: own values, without_nulls: result value, is_disabled: item values, Release: name namespace kube_version=
    api_versions=, Release.configured: options name namespace, Chart: folder path values parts, Helm: repo, Helm.render: self
    folder values release, Helm.install: self folder values release, Helm.install_remote: self archive values release place,
  Helm.metadata: self folder, Helm.load: self folder path given build, Helm.dependencies: self folder, Helm.local_chart: self
    folder item, Helm.templates: self chart, Helm.learn: self chart library build, Helm.print_chart: self chart library release
    build, Helm.template: self path context library build, Helm.unreadable: self path error build, Helm.context: self chart
    release, Files: repo folder names=, Files.get: self key default=, Files.methods: self, Files.as_data: self encode, Files.read: self
    name, Files.glob: self pattern}
sources.gitops.render.images: {CONTAINERS: null, POD_PARENTS: null, REFERENCE: null, TAG: null, DIGEST: null, Change: null,
  split_image: image, join_image: name tag digest, is_reference: value, read_image: value, pod_specs: obj, of_objects: objects,
  of_build: build, list_pinned: images, find_in_values: values path= root=, compose: values, change_images: build change_image,
  apply_rules: build rules fields, replaced: objects rules, change: value rules}
sources.gitops.render.known_charts: {find_chart: name, as_release: chart namespace}
sources.gitops.render.kustomize: {REMOTE: null, ENV_LINE: null, MAX_DEPTH: null, WORK_PER_OVERLAY: null, CLUSTER_SCOPED: null,
  UNNAMED: null, NOT_EVALUATED: null, EDITED: null, apply: obj patch, renamed: obj spec, Kustomize: repo helm own=, Kustomize.at: self
    revision, Kustomize.build_edited: self folder file edits, Kustomize.build: self folder, Kustomize.overlay: self folder
    base stack edits=, Kustomize.add_components: self folder file spec build stack, Kustomize.apply_overrides: self folder
    file spec build, Kustomize.resource: self folder file entry stack, Kustomize.elsewhere: self file entry build, Kustomize.generate: self
    folder file spec build, Kustomize.config_map: self folder item build, Kustomize.inflate: self folder home item build file,
  Kustomize.helm_values: self folder item build, Kustomize.transform: self folder file spec build, Kustomize.replacements: self
    folder spec build, Kustomize.patches: self folder spec build, Kustomize.patch_documents: self folder item build, Kustomize.patched: self
    objects patch target origin}
sources.gitops.render.name_references: {list_references: configuration, follow_renamed: build}
sources.gitops.render.operated: {find_operator: obj, describes_program: obj, read_own_pod: obj, name_operated_image: obj,
  name_written_image: obj, expand_database_charts: build, read_ingress_settings: obj}
sources.gitops.render.patches: {BUILT_IN_GROUPS: null, MERGE_KEYS: null, MAX_OPERATIONS: null, NAME: null, merge: target patch
    * by_key=, merge_list: target patch key, apply_merge: obj patch, apply_json: body operations, pointer: path, change: value
    keys operation new, is_target: obj target, matches: pattern value, selected: selector labels, replace: objects item, split_by: value
    options, literal: selector, field_path: path, is_item: item at key, look_up: value keys, put: value keys new options,
  PatchError: null}
sources.gitops.render.remote_bases: {describe_remote_base: url project file, describe_release: url project file, outline_patched: patch
    bases, drop_vague_outlines: objects * has_replacements, describe_source: source, with_remote_sources: build sources, list_remote_software: name
    build}
sources.gitops.render.subscriptions: {is_subscription: obj, find_subscribed: name objects, Subscribed: software version}
sources.gitops.render.template_functions: {VERB: null, GROUP: null, MAX_WIDTH: null, MAX_TEXT: null, MAX_PATTERN: null, MAX_SUBJECT: null,
  MAX_ITEMS: null, INT64: null, NO_VALUE: null, WORDS: null, FUNCTIONS: null, SHALLOW: null, FLAT: null, WORDWISE: null, plain: value,
  go_value: value, quoted: value, printf: template args..., verb_text: verb value precision, go_print: args..., refuse: reason,
  required: _ value, same: a b, compare: a b, to_int: value, multiply: args..., to_float: value, kind_of: value, semver: text,
  semver_compare: constraint version, to_yaml: value, yaml_lines: value, from_yaml: text, from_yaml_map: text, pattern: text
    args..., replace: old new value, join: separator value, trim_all: characters text, unique: value, without: value args...,
  chunk: size value, replace_all: regex text replacement, find_all: regex text count, regex_split: regex text count, indent: count
    text, repeat: count text, words: text, numbered: parts, sanitize: text, slugify: args..., index: value args..., dictionary: args...,
  merged: under over, merge_into: target args... * overwrites, dig: args..., set_key: target key value, unset_key: target
    key, until_step: start stop step, sequence: args..., items: value, as_list: value, map_strings: value change, GoTemplateError: null,
  NoValue: ''}
sources.gitops.render.transformers: {NEUTRAL: null, as_kustomization: transformer, edit_kustomization: spec edits}
sources.gitops.render.uncertain: {UNREAD_REVISION: null, forget_tags: build certain=, forget_versions: build revision, forget_unrendered_images: build}
sources.gitops.render.values: {PATH_PART: null, as_nulls: defaults, split_parameters: argument, parse_parameter: text * is_text=,
  Values: known= certain= are_valid=, Values.of: layers, Values.add: self layer, Values.add_yaml: self content name unknown,
  Values.add_unread: self, Values.set: self path value}
sources.http: {CHUNK_BYTES: null, ERROR_BYTES: null, CONNECT_S: null, ATTEMPTS: null, INVITED_ATTEMPTS: null, RETRIED: null,
  UNREADABLE: null, Limits: read_s= total_s= max_bytes=, FetchError: reason status= * is_transient= after_s= body=, Connection: base
    pool headers limits, Connection.get: self path deadline=, Bounded: '', Bounded.connect: self, Bounded.getresponse: self}
sources.kubernetes: {FIELDS: null, Progress: null, read: settings now progress warn=, list_services: settings, VersionWire: git_version
    platform=}
sources.kubernetes.client: {TOKEN_FILE: null, UNUSABLE: null, NAMESPACE_PATTERN: null, connect: settings, list_contexts: settings,
  is_in_cluster: settings, format_kubectl: settings, KubernetesSettings: '* timeout_s= max_parallel= max_bytes= context= kubeconfig=
    dump= max_work= fallback_namespaces= team= signed_by= tunnels= read_timeout_s= page_size= max_objects= exec_timeout_s=',
  KubernetesSettings.limits: self read_s}
sources.kubernetes.connections: {connect_workloads: readings}
sources.kubernetes.dump: {NO_VERSION: null, SOME_NAMESPACES: null, CUSTOM_KUBERNETES_GROUPS: null, read_dump: path kinds now
    warn= max_work=}
sources.kubernetes.dump_contents: {Part: path objects= is_list= is_damaged=, Contents: index allowance now parts= list_kinds=
    has_custom_objects= refused= errors= last_seen= version= _waiting= _waiting_bytes=, Contents.add_file: self file, Contents.parse_waiting: self}
sources.kubernetes.dump_files: {SUFFIXES: null, SAMPLED_FILES: null, SAMPLED_BYTES: null, API_VERSION: null, FROM_SERVER: null,
  MAY_BE_FROM_SERVER: null, BUILD_FILES: null, is_dump: path, list_files: path, read_objects: file allowance=, open_dump: path
    allowance, DumpFile: path open, DumpFile.read: self allowance}
sources.kubernetes.dump_limits: {UNREADABLE: null, MAX_FILE_BYTES: null, MAX_YAML_BYTES: null, MAX_JSON_VALUES: null, MAX_YAML_VALUES: null,
  MAX_FILES: null, MAX_OBJECTS: null, MAX_FACT_BYTES: null, DumpTooLargeError: detail reason kind=, Allowance: max_work=,
  Allowance.spend: self amount unit, Allowance.spend_on_object: self field text, Allowance.spend_on_facts: self parsed, Allowance.spend_on_selectors: self
    facts}
sources.kubernetes.dump_names: {BUNDLE_OBJECTS: null, BUNDLE_CUSTOM_OBJECTS: null, is_of_one_namespace: path, KindIndex: kinds,
  KindIndex.of_type: self api_version name, KindIndex.of_word: self word, KindIndex.of_path: self path, KindIndex.of_damaged: self
    path text}
sources.kubernetes.dump_objects: {find_dumped: path group kind namespace name}
sources.kubernetes.dump_text: {MAX_OBJECT_BYTES: null, read_text: stream allowance, refuse: place problem step=, list_batches: name
    text allowance, decode_item: name item, Batch: items api_version= kind=}
sources.kubernetes.exec_plugin: {FAILED: null, TOO_LATE: null, log_in: plugin cluster seconds, main: seconds mode command}
sources.kubernetes.kubeconfig: {Entry: null, MALFORMED: null, FILE_FIELDS: null, list_kubeconfig_files: file=, read_kubeconfig: file=,
  list_context_names: file=, KubeconfigError: null, Context: cluster user, Kubeconfig: current_context= contexts= clusters=
    users=, Kubeconfig.add_file: self path, Kubeconfig.select: self name, Kubeconfig.list_namespaces: self name}
sources.kubernetes.lists: {list_api_versions: connection, describe_partial: listing namespaces, describe: error kind, Lister: connection
    served settings now=, Lister.read: self kind namespaces=}
sources.kubernetes.mending: {mend: item wire}
sources.kubernetes.namespaces: {SERVICE_ACCOUNT: null, WORKLOAD_PATHS: null, find_namespaces: connection settings readings
    pool}
sources.kubernetes.objects: {T: null, FIELD_IN_ERROR: null, parse_objects: kind items, ListMetaWire: continue_=, Mended: fact
    ignored_fields, Listing: kind facts= skipped= ignored_fields=, Listing.count: null, Listing.add_page: self body, Listing.add_object: self
    item, Listing.add_parsed: self parsed}
sources.kubernetes.proxy: {set_proxy: configuration proxy_url}
sources.kubernetes.rbac: {NAME: null, HEADER: null, build_rules: '', render_rbac: namespace}
sources.kubernetes.signing: {EVERYWHERE: null, sign: settings content publisher}
sources.kubernetes.tunnels: {list_connectors: facts, ask_named: facts urls api, ask: facts connector api, advise_service: connector,
  record_answers: facts answers, Connector: workload settings services, Connector.urls: null, Answer: connector rules problem=}
sources.options: {Seconds: null, Count: null, Text: null, HeaderText: null, read_secret: option file variable, RequestSettings: '*
    timeout_s= max_parallel= max_bytes=', RequestSettings.limits: self read_s}
sources.prometheus: {FIELDS: null, AnswerWire: null, DataWire: null, PrometheusSettings: null, SeriesWire: null, connect: null,
  parse_answer: null, read: settings queries now progress * kubernetes= cluster= memory= cache_dir=}
sources.prometheus.catch_up: {TARGET: null, LEAST_ERRORS: null, API_METRICS: null, Grow: null, copy_destination: values label,
  add_growth: parts, close_gaps: timeline asked grow, Growth: requests= failed= errors= checks=, Growth.visits: null, Counters: store
    metrics}
sources.prometheus.client: {connect: settings, PrometheusSettings: '* timeout_s= max_parallel= max_bytes= url token_file=
    token_env= username= password_file= password_env= tenant= ca_file= cluster= probes=', PrometheusSettings.limits: self
    read_s}
sources.prometheus.clusters: {select_cluster: store choice}
sources.prometheus.counters: {settle_gaps: store series asked}
sources.prometheus.coverage: {ask_with_coverage: store query}
sources.prometheus.discovery: {MOST_TRIED: null, TIMEOUT_S: null, list_candidates: services, choose_candidate: candidates
    kubernetes now, Candidate: product service port prefix, Candidate.url: null}
sources.prometheus.endpoints: {read_unready: store day cluster=, read_unready_minutes: store cluster days}
sources.prometheus.gaps: {MOST_GAPS: null, START_UP_MIN: null, TOGETHER_MIN: null, LONGEST_POWER_CUT_MIN: null, examine_gaps: store
    query timeline asked, Correction: repeated off, Correction.apply: self timeline}
sources.prometheus.gateway_minutes: {GatewayMinutes: gateway, GatewayMinutes.read_caught_up: self, GatewayMinutes.read_failing: self
    hosts days}
sources.prometheus.kept_answers: {BLOCK_S: null, CHECKSUMS: null, round_down: at step_s, find_settled_time: now, list_multiples: start
    end step_s, list_checked_times: now, prepare_folder: folder, KeptAnswers: folder source checksums, KeptAnswers.locate: self
    query start end}
sources.prometheus.left_out: {LeftOut: services memory objective period, LeftOut.select: self probed, LeftOut.has_new: null,
  LeftOut.observe: self down series, LeftOut.lower: self mean, LeftOut.add_general: self mean, LeftOut.list_hosts: self, LeftOut.list_roles: self}
sources.prometheus.minutes: {LONGEST_PIECE_MIN: null, POINTS_PER_PIECE: null, POINTS_PER_COLLECTION: null, LONGEST_SILENCE_MIN: null,
  OVERLAP_MIN: null, list_wanted: known period, collect_minutes: store query wanted, Collected: series= warnings= error=}
sources.prometheus.peaks: {ask_for_highest_day: store query, ask_for_peaks_of_containers: store query, keep_peaks_of_nodes: result
    nodes capacity_field}
sources.prometheus.present: {ask_until_now: store query}
sources.prometheus.probes: {parse_probe: pairs, Probe: host name group is_http, Probe.title: null, Probe.looks_public: null,
  PublicServices: cluster patterns=, PublicServices.has_internet: null, PublicServices.public_hosts: null, PublicServices.backends: null,
  PublicServices.hosts: null, PublicServices.is_unknown: null, PublicServices.rule: null, PublicServices.find_role: self probe,
  PublicServices.includes: self probe, PublicServices.find_host: self probe, PublicServices.list_hosts: self probe}
sources.prometheus.proxy: {reach: settings kubernetes, uses_proxy: settings kubernetes, reach_through_proxy: settings kubernetes,
  ProxyError: reason status= * is_transient= after_s= body=}
sources.prometheus.repeats: {ask_sampled_minutes: store query minutes}
sources.prometheus.requests: {Backends: null, list_gateways: store cluster, ask_whole: store query at, ask_whole_minutes: store
    query minutes, Gateway: store metrics, Gateway.read_minutes: self, Gateway.read_day: self day, Gateway.match: self label}
sources.prometheus.restarts: {ask_for_restarts: store query}
sources.prometheus.services: {Roster: services memory objective period * is_unchanged, Roster.observe: self series, Roster.complete: self
    complete, Roster.began: null, Roster.find_revised_start: self asked, Roster.average: self, Roster.list_probed: self, Roster.list_hosts: self,
  Roster.list_roles: self, Roster.list_ignored: self, Roster.list_silent: self, Roster.list_doubtful_hosts: self, Roster.is_public: null}
sources.prometheus.store: {SEVERAL_CLUSTERS: null, read_answer: query fetch file, QueryError: missing detail=, QueryError.as_result: self
    query, Ambiguity: label advice, Minutes: series warnings, Store: connection now cluster= ambiguity= kept= longest_part_s=,
  Store.second: null, Store.ask: self query at= file=, Store.fetch: self query at, Store.fetch_once: self query at, Store.ask_minutes: self
    query minutes}
sources.prometheus.streams: {group_streams: gateway expected, Stream: names backends= hosts= audience=}
sources.prometheus.targets: {NOT_ASKED: null, read_scrapes: settings kubernetes, Target: is_up drops_series job= instance=
    namespace= service= pod= node= metrics_path=, Scrapes: targets= lacks_endpoints=}
sources.prometheus.traffic: {read_traffic: store cluster memory watched=, lacks_routes: cluster}
sources.prometheus.uptime: {YEAR_MIN: null, DETAIL_MIN: null, MOST_SPANS_PER_HOUR: null, NO_ROUTES: null, read_uptime: store
    query services memory, read_runs: store query}
sources.prometheus.usual_hours: {UsualHours: scraped uptimes assign, UsualHours.find_rates: self account hosts day}
sources.prometheus.week: {Join: null, choose_longest_part: store, ask_in_parts: store query join args..., ask_steps: store
    query, join_points: pieces, add_up_parts: parts, keep_oldest: parts, Part: start end series}
sources.prometheus.wire: {NOT_PROMETHEUS: null, Sample: null, Labels: null, parse_answer: body query, parse_timeline: samples
    minutes, parse_reason: body, SeriesWire: metric= value= values=, SeriesWire.samples: null, SeriesWire.keep_labels: self
    names, DataWire: result, AnswerWire: status data warnings= is_partial=, AnswerWire.list_doubts: self}
sources.prometheus.witnesses: {WITNESSED_MIN: null, Witnesses: store services minutes, Witnesses.complete: self host probed,
  Witnesses.find_downtime: self hosts}
sources.prometheus.workloads: {fetch_by_pod: store query plan start end}
