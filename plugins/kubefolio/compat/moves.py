"""Where the modules and names of earlier releases are now. All paths are below `kubefolio`."""

from collections.abc import Iterator

_MOVED_INTO = {
    "sources.gitops._files": (
        "budget checkout documents folders git globs helm_program history patterns remote_charts repository revisions "
        "selectors settings submodules yaml_output"
    ),
    "sources.gitops._render": (
        "containers conventions field_specs gotemplate helm images kustomize name_references operated patches "
        "remote_bases subscriptions template_functions transformers uncertain values"
    ),
    "sources.gitops._follow": (
        "applicationset argocd clusters delivery environments flux flux_artifacts flux_instances flux_variables k3s "
        "repeats roots"
    ),
    "sources.gitops._describe": (
        "backup_jobs classes connections container_choice entrances grouping guards inventory keda main_images "
        "members mentions network offers other_routes readmes security_policies standalone storage unread "
        "volume_traits volumes"
    ),
    "sources.gitops._describe.guesses": "app_template unused_volumes value_images value_routes",
    "integrations._shared": (
        "addresses arguments backends base common decode destinations entrances evidence maker_labels manifest "
        "mentions placement recogniser routes running safeguards"
    ),
}
"""A package, as 1.3.0 named it → the modules that had been in the package above its underscore until then."""

_UNDERSCORED = {
    "claims": "_find_results _results",
    "cli": "_installation _own_options _packages _questions _review_audit _scraping _suggest_results _unanswered",
    "compat": "_diagram",
    "core": "_frozen _workers",
    "engines": "_translations",
    "engines.zensical": "_output _preview",
    "facts": "_backup_history _stores _traffic _traffic_history _values",
    "integrations": (
        "_apisix _cloudflare_operator _contour _envoy_metrics _istio_metrics _knative _nginx_ingress _other_charts "
        "_shared"
    ),
    "integrations._shared": "charts git_routes meters proxies",
    "integrations.kubernetes": "_statuses",
    "integrations.traefik": "_chart _metrics",
    "measures": "_applications _audit _coverage _databases _exporters _recovery _shipped _traffic",
    "model": "_guesses _hosts _recurring",
    "model.dependencies": "_waves",
    "pipeline": "_address _application_measures _empty_pages _own_pods _traffic",
    "pipeline.publish": "_kept_site _memory",
    "privacy": "_as_read _audit _commits _traffic",
    "rendering": "_result_days _results _typed_blocks",
    "rendering.diagram": "_html _layers _software _ways",
    "rendering.pages": "_folder _traffic",
    "scaffold": "_missing _targets",
    "scaffold.join": "_setting",
    "sources.gitops": "_describe _files _follow _render",
    "sources.gitops._describe": "_shared_stores declaration guesses waves",
    "sources.gitops._follow": "_validity",
    "sources.gitops._render": "known_charts",
    "sources.kubernetes": "_dump_objects",
    "sources.prometheus": "_coverage _requests _traffic",
}
"""A package, as 1.3.0 named it → its other modules whose paths have only lost their underscores since."""

_GROUPED = {
    "cli.advice": "backups disclosure dump exposure metrics obstacles scraping upkeep",
    "cli.reviewing": "review_audit review_text",
    "cli.setup": "join more_sources questions track_record tunnels unanswered",
    "cli.terminal": "finding formats installation output packages port signals",
    "facts.past": "backup_history delivery_history history history_parts traffic_history uptime_history",
    "model.data": "backup_gaps backups declared_backups restores stated_backups storage",
    "model.grouping": "drafts gathering gathering_git group_record lineage members units",
    "model.security": "mesh pod_groups policies",
    "model.status": "drift health partial_look plain_manifests recurring workload_health",
    "pipeline.own_pages": "application_measures draft_links macro_mistakes own_texts stories todos unchecked written",
    "pipeline.reading": "fallback last_data live losses own_pods sampler track_record",
    "pipeline.recording": "history public_history states traffic",
    "pipeline.stated": "name_filter stated_applications stated_dependencies statements",
}
"""A package → its modules that were in the package above it until 1.4.0."""


def _list_renamed() -> Iterator[tuple[str, str]]:
    """Yield the old and the new path of each module in the tables above."""
    for package, modules in _GROUPED.items():
        for module in modules.split():
            yield f"{package.partition('.')[0]}.{module}", f"{package}.{module}"
    for table in (_MOVED_INTO, _UNDERSCORED):
        for package, modules in table.items():
            for module in modules.split():
                old_path = f"{package}.{module}"
                new_path = old_path.replace("._", ".")
                yield old_path, new_path
                if table is _MOVED_INTO:
                    yield f"{package.partition('._')[0]}.{module}", new_path


MOVED_MODULES = {
    **dict(_list_renamed()),
    "claims._words": "claims.context",
    "claims.code": "core.page_text",
    "cli._charts": "cli.setup.unanswered",
    "cli.review_labels": "cli.reviewing.alias_labels",
    "compat._mermaid": "compat.diagram",
    "content": "pipeline.content",
    "core._patterns": "compat.patterns",
    "core._theme_mermaid": "core.mermaid",
    "deploy": "scaffold.deploy",
    "errors": "core.errors",
    "facts._commit": "facts.image",
    "facts._results": "facts.factset",
    "facts._userinfo": "facts.urls",
    "facts.migrations.ways": "facts.migrations.exposure",
    "facts.roles": "facts.recognised",
    "files": "core.files",
    "gitops": "sources.gitops",
    "gitops.applicationset": "sources.gitops.applicationset",
    "gitops.argocd": "sources.gitops.argocd",
    "gitops.checkout": "sources.gitops.checkout",
    "gitops.delivery": "sources.gitops.delivery",
    "gitops.documents": "sources.gitops.documents",
    "gitops.environments": "sources.gitops.environments",
    "gitops.flux": "sources.gitops.flux",
    "gitops.functions": "sources.gitops.template_functions",
    "gitops.git": "sources.gitops.git",
    "gitops.globs": "sources.gitops.globs",
    "gitops.gotemplate": "sources.gitops.gotemplate",
    "gitops.helm": "sources.gitops.helm",
    "gitops.history": "sources.gitops.history",
    "gitops.kustomize": "sources.gitops.kustomize",
    "gitops.network": "sources.gitops.network",
    "gitops.patches": "sources.gitops.patches",
    "gitops.reader": "sources.gitops.reader",
    "gitops.repository": "sources.gitops.repository",
    "gitops.roots": "sources.gitops.roots",
    "gitops.settings": "sources.gitops.settings",
    "engines.mkdocs.enter_key": "engines.enter_key",
    "language": "core.language",
    "look": "rendering.look",
    "markdown_extension": "rendering.markdown_extension",
    "measures._format": "measures.file_format",
    "measures.protection": "model.security.policies",
    "mkdocs_plugins": "engines.mkdocs",
    "mkdocs_plugins.assistants": "engines.mkdocs.assistants",
    "mkdocs_plugins.gate": "engines.mkdocs.gate",
    "mkdocs_plugins.generated": "engines.mkdocs.generated",
    "mkdocs_plugins.languages": "engines.mkdocs.languages",
    "mkdocs_plugins.log": "engines.mkdocs.log",
    "mkdocs_plugins.plugin": "engines.mkdocs.plugin",
    "mkdocs_plugins.run": "engines.mkdocs.run",
    "mkdocs_plugins.theme": "engines.mkdocs.theme",
    "model._gateway_software": "model.software",
    "model._purpose": "model.applications",
    "model._runs": "model.selection",
    "model._switched_off": "model.applications",
    "model.callbacks": "model.grouping.sign_in_hosts",
    "model.failure.ceph": "compat.ceph",
    "model.namespaces": "compat.namespaces",
    "model.protection": "model.security.workload_security",
    "owner_file": "core.owner_file",
    "pages": "rendering.pages",
    "pages.application": "rendering.pages.application",
    "pages.application.slice": "rendering.pages.application.slice",
    "pages.application.view": "rendering.pages.application.view",
    "pages.applications": "rendering.pages.applications",
    "pages.applications.view": "rendering.pages.applications.view",
    "pages.architecture": "rendering.pages.architecture",
    "pages.architecture.view": "rendering.pages.architecture.view",
    "pages.badges": "rendering.pages.badges",
    "pages.badges.files": "rendering.pages.badges.files",
    "pages.base": "rendering.pages.base",
    "pages.checks": "rendering.pages.checks",
    "pages.checks.statements": "rendering.pages.checks.statements",
    "pages.checks.view": "rendering.pages.checks.view",
    "pages.clusters": "rendering.pages.clusters",
    "pages.clusters.view": "rendering.pages.clusters.view",
    "pages.data": "rendering.pages.data",
    "pages.data.view": "rendering.pages.data.view",
    "pages.delivery": "rendering.pages.delivery",
    "pages.delivery.view": "rendering.pages.delivery.view",
    "pages.environments": "rendering.pages.environments",
    "pages.environments.view": "rendering.pages.environments.view",
    "pages.evidence": "rendering.pages.evidence",
    "pages.evidence.view": "rendering.pages.evidence.view",
    "pages.layout": "rendering.pages.layout",
    "pages.map": "rendering.pages.map",
    "pages.measures": "rendering.pages.measures",
    "pages.measures.view": "rendering.pages.measures.view",
    "pages.reliability": "rendering.pages.reliability",
    "pages.reliability.findings": "rendering.pages.reliability.findings",
    "pages.reliability.view": "rendering.pages.reliability.view",
    "pipeline._volume": "pipeline.reading.last_data",
    "pipeline.own_pages.private_moves": "compat.private_moves",
    "pipeline.memory": "pipeline.recording.recall",
    "portfolio": "rendering.portfolio",
    "portfolio.blocks": "rendering.portfolio.blocks",
    "portfolio.cv": "rendering.portfolio.cv",
    "portfolio.home": "rendering.portfolio.home",
    "portfolio.incidents": "rendering.portfolio.incidents",
    "portfolio.picture": "rendering.portfolio.picture",
    "portfolio.profile": "rendering.portfolio.profile",
    "portfolio.projects": "rendering.portfolio.projects",
    "portfolio.seo": "rendering.portfolio.seo",
    "portfolio.states": "pipeline.recording.states",
    "portfolio.written": "rendering.portfolio.written",
    "problems": "facts.problems",
    "pipeline.publish.forks": "compat.forks",
    "publish": "pipeline.publish",
    "publish.files": "pipeline.publish.files",
    "publish.folders": "pipeline.publish.folders",
    "publish.loop": "pipeline.publish.loop",
    "rendering.pages._kubernetes": "rendering.pages.base",
    "rendering.pages.lookup": "rendering.pages.search_terms",
    "rendering.pages.map.steps": "rendering.pages.map.request_path",
    "rendering.portfolio._blank": "rendering.portfolio.written",
    "scaffold._pipelines": "scaffold.existing_pipelines",
    "scaffold.blocked": "privacy.blocked",
    "scaffold.key_passing": "compat.key_passing",
    "scaffold.missing": "scaffold.missing_packages",
    "settings": "config.settings",
    "site_files": "pipeline.own_pages.written",
    "sources.kubernetes.kinds": "integrations",
    "sources.kubernetes.kinds.cluster": "integrations.kubernetes.cluster",
    "sources.kubernetes.kinds.common": "integrations.common",
    "sources.kubernetes.kinds.decode": "integrations.decode",
    "sources.kubernetes.kinds.gitops": "integrations.argocd",
    "sources.kubernetes.kinds.network": "integrations.kubernetes.network",
    "sources.kubernetes.kinds.security": "integrations.kubernetes.security",
    "sources.kubernetes.kinds.storage": "integrations.longhorn",
    "sources.kubernetes.kinds.workloads": "integrations.kubernetes.workloads",
    "sources.urls": "facts.urls",
    "starter": "scaffold.starter",
    "templates": "rendering.templates",
    "terminal": "core.terminal",
    "views": "rendering.components",
    "views.condition": "rendering.components.condition",
    "views.drift": "rendering.components.drift",
    "views.encode": "rendering.components.encode",
    "views.icons": "rendering.components.icons",
    "views.links": "rendering.components.links",
    "views.notice": "rendering.components.notice",
    "views.prose": "rendering.components.prose",
    "views.sparkline": "rendering.components.sparkline",
    "views.stack": "model.stack",
    "views.storage": "model.data.storage",
    "views.tone": "rendering.components.tone",
    "views.usage": "rendering.components.usage",
    "views.verdict": "rendering.components.verdict",
    "zensical": "engines.zensical.site",
}
"""A module that's gone → the one that has its names, apart from those below."""

MOVED_NAMES = {
    "engines.zensical.preview": {
        "compat.zensical_preview": "catch_up",
    },
    "integrations.shared.schedules": {
        "compat.schedules": "read_counts",
    },
    "model.reference.cron": {
        "integrations.shared.cron": "split_zone",
    },
    "scaffold.pipelines": {
        "compat.unused": "needs_history",
    },
    "cli.advice.exposure": {
        "cli.setup.exposure_list": "ask_exposure can_ask",
        "cli.setup.tried": "forget_answer",
        "compat.cli.tried": "recall_answer remember_answer",
    },
    "model.reach.suggestions": {
        "compat.zones": "looks_private",
    },
    "cli.check": {
        "cli.claim_findings": "REFERENCE WORDS",
        "cli.reviewing.named_lines": "find_private_names",
    },
    "pipeline.reading.last_data": {
        "compat.last_data": "complete_from_last_data recall_other_data",
    },
    "pipeline.reading.losses": {
        "compat.last_data": "refuse_empty_deploy",
    },
    "rendering.pages.application.whereabouts": {
        "model.data.storage": "name_class",
    },
    "pipeline.own_pages.application_measures": {
        "compat.lookups": "find_unknown_applications",
    },
    "pipeline.own_pages.application_names": {
        "compat.lookups": "spell_choices",
    },
    "pipeline.steps": {
        "compat.lookups": "refer",
    },
    "privacy.applications.spellings": {
        "compat.lookups": "Spellings",
    },
    "rendering.diagram.views": {
        "compat.lookups": "list_unknown_names",
    },
    "rendering.portfolio.projects": {
        "compat.lookups": "list_unknown",
    },
    "integrations.shared.backends": {
        "compat.backends": "drop_wrong_ports",
    },
    "integrations.shared.meters": {
        "compat.unused": "list_branches",
    },
    "privacy.review": {
        "compat.unused": "drop_derived",
    },
    "core.processes": {
        "compat.unused": "read_cpu_clock",
    },
    "model.dependencies.start": {
        "compat.unused": "find_wave",
    },
    "cli.deploy": {
        "cli.deploy.push": "COMMIT",
    },
    "cli.deploy.files": {
        "cli.deploy.push": "COMMIT check_pushed",
        "cli.deploy.snapshots": "check_encryption check_snapshots has_plain_snapshot",
    },
    "cli.deploy.own_pipeline": {
        "compat.own_build": "describe_line_changes",
    },
    "cli.options": {
        "compat.environment": "put",
        "compat.variables": "environment",
    },
    "cli.review": {
        "compat.gate": "refuse_other_key",
    },
    "cli.serve": {
        "cli.terminal.port": "PORT",
    },
    "cli.terminal.output": {
        "compat.unused": "is_uvx",
    },
    "sources.gitops.files.checkout": {
        "compat.constants": "SCP",
    },
    "cli.try_": {
        "compat.constants": "COLUMNS",
    },
    "config.environment": {
        "config.overrides": "EDITION ENGINE FROM PROMETHEUS PULL_CHARTS",
        "compat.environment": "apply_environment",
    },
    "content": {
        "pipeline.own_pages.stories": "POSTS",
    },
    "core.mermaid": {
        "compat.diagram": "has_generated_diagram",
    },
    "core.owner_file": {
        "compat.owner_file": "invalid_option",
    },
    "deploy": {
        "scaffold.cluster": "PORT find_prometheus",
        "scaffold.entrances": "find_open_routes suggest_address",
        "scaffold.repository": "REGISTRIES find_remote",
        "scaffold.vendor": "pack_wheel",
        "compat.constants": "ARGOCD",
    },
    "facts.history": {
        "facts.past.history_file": "decode_lines encode_lines",
    },
    "facts.snapshot": {
        "compat.constants": "NO_OPENSHIFT OPENSHIFT",
    },
    "gitops.documents": {
        "sources.gitops.kustomize": "MAX_DEPTH",
        "core.bounded_yaml": "MAX_VALUES",
    },
    "gitops.functions": {
        "compat.constants": "NESTED_REPEAT",
    },
    "gitops.globs": {
        "compat.constants": "MAX_STARS",
    },
    "gitops.gotemplate": {
        "compat.constants": "MAX_STEPS",
    },
    "gitops.kustomize": {
        "sources.gitops.images": (
            "CONTAINERS POD_PARENTS REFERENCE change compose is_reference of_objects of_values pod_specs replaced "
            "split_image with_image"
        ),
    },
    "gitops.network": {
        "integrations.cloudflare_tunnel": "TARGET",
        "compat.sources": "FACTORS HOSTS SIZE TUNNEL",
    },
    "gitops.roots": {
        "sources.gitops.folders": "RETIRED",
    },
    "integrations.kubernetes.workloads": {
        "integrations.kubernetes.statuses": "TerminatedWire WaitingWire",
    },
    "integrations.traefik": {
        "integrations.traefik.assumed": "attach_ingress may_add_tls",
        "integrations.traefik.middlewares": "split_middlewares",
    },
    "measures.cluster": {
        "model.etcd": "ONE_ON_EACH etcd_pods",
    },
    "measures.coverage": {
        "measures.availability.beginning": "find_beginning",
    },
    "measures.promql": {
        "measures.queries": "CLAIM HOUR_S NODE STEP_OF_USE_S WEEK_S WORKLOAD",
        "compat.constants": "AVAILABLE BY_WORKLOAD FIRING FREE IDLE LOCAL MEMORY MUTUAL_TLS NODE_NAME OF_WORKLOAD SIZE",
    },
    "measures.protection": {
        "model.mesh": "Encryption MESHES Mesh ROOT_NAMESPACE runs",  # its old path also has the names that it lost
        "model.security.workload_security": "NO_OPERATOR Protection T",
        "integrations.istio": "ISTIOD ZTUNNEL",
    },
    "mkdocs_plugins.plugin": {
        "engines.mkdocs.problems": "warn_and_go_on",
    },
    "model.applications": {
        "model.version": "CHART MOVING",
        "model.status.workload_health": "STARTING TIME_TO_START",
    },
    "model.declared": {
        "compat.declared": "list_declared_applications",
    },
    "model.dependencies.roles": {
        "facts.dependencies": "STORAGE_DRIVERS",
    },
    "model.failure.volumes": {
        "compat.constants": "UNLOCATED_DRIVERS",
    },
    "model.gathering": {
        "facts.software": "PARTS",
        "compat.namespaces": "ALIASED SHARED",
        "model.draft": "ENGINES",
    },
    "model.mesh": {
        "compat.protections": "MESHES runs",
        "integrations.istio": "ISTIOD ROOT_NAMESPACE ZTUNNEL",
    },
    "model.platform": {
        "model.cni": "ENFORCERS FLANNEL IGNORANT NETWORKS OWN_NETWORKS",
    },
    "model.reach.survey": {
        "model.reach.routes": "MAY_BE_FORWARDED UNCLEAR_HOST UNCLEAR_TARGET",
    },
    "sources.kubernetes.dump": {
        "integrations.shared.common": "CUSTOM_KUBERNETES_GROUPS",
    },
    "model.reference.secrets": {
        "compat.secrets": "list_kept_by list_unmade",
    },
    "model.verdict": {
        "compat.gaps": "find_unread",
    },
    "model.zones": {
        "compat.zones": "find_tunnels locate_declared most_open",
    },
    "pages.application.slice": {
        "rendering.pages.application.floors": "MAX_FLOORS MAX_NAME MAX_PARTS Part",
        "rendering.pages.application.storage": "Volume last_failure",
    },
    "pages.application.view": {
        "rendering.pages.application.delivery": "MAX_CHANGES describe_source short_revision",
        "rendering.pages.application.storage": "NEARLY_FULL",
        "rendering.pages.application.health": "MAX_CLUES",
    },
    "pages.applications.view": {
        "rendering.pages.applications.rows": "GIT STATES",
    },
    "pages.architecture.view": {
        "rendering.pages.architecture.nodes": "MAX_ROWS NO_TYPES",
        "rendering.pages.architecture.storage": "MAX_LISTED",
    },
    "pages.checks.statements": {
        "rendering.pages.checks.credentials": "find_sealed_secrets",
        "rendering.pages.checks.proof": "EVIDENCE Found",
    },
    "pages.checks.view": {
        "rendering.pages.checks.gaps": "MAX_NAMES",
        "rendering.pages.checks.namespaces": (
            "POD_SECURITY Verdict describe_encryption describe_isolation describe_pod_security"
        ),
    },
    "pages.delivery.view": {
        "rendering.pages.delivery.changes": "MAX_LAST shorten",
        "rendering.pages.delivery.differences": "BY_HAND MAX_DIFFERENCES MAX_NAMES",
        "sources.gitops.environments": "Line",
        "rendering.pages.delivery.waves": "MAX_CHIPS MAX_ON_FLOOR MAX_ON_LOW_FLOOR",
        "compat.constants": "Chip",
    },
    "pages.environments.view": {
        "rendering.pages.environments.comparison": "MAX_COLUMNS",
    },
    "pages.map": {
        "rendering.pages.map.doors": "MAX_DOORS",
        "rendering.pages.map.entries": "Entry SQUARES",
        "rendering.pages.map.storage": "BLOCK_WIDTH Block DATA_WIDTH MAX_BLOCKS",
        "rendering.pages.map.drawing": "MAX_CARDS MAX_LINES",
        "rendering.pages.map.machines": "MAX_NAMED_NODES MAX_NODES",
        "rendering.pages.map.areas": "COLUMNS MIN_COLUMNS",
        "compat.constants": "Step",
    },
    "pages.reliability.findings": {
        "compat.constants": "Finding",
    },
    "pages.reliability.view": {
        "rendering.pages.reliability.budgets": "ROOM",
        "rendering.pages.reliability.days": "describe_day",
        "rendering.pages.reliability.machines": "FULLEST MAX_NODES USES",
    },
    "pipeline": {
        "pipeline.reading.live": "GITOPS_FIELDS MAX_TEXT",
        "pipeline.read": "NO_SNAPSHOT",
    },
    "pipeline.content": {
        "pipeline.own_pages.menus": "translate_titles walk_nav",
        "rendering.components.notice": "BANNER NO_INDEX",
    },
    "pipeline.inputs": {
        "core.files": "read_if_there",
    },
    "pipeline.read": {
        "pipeline.recording.recorder": "is_worth_recording may_record record_state",
    },
    "portfolio.incidents": {
        "rendering.portfolio.incident_charts": "AROUND draw_bars",
        "rendering.portfolio.incident_events": "BEFORE LEAST MINUTE MOST_DELIVERIES MOST_VERSIONS NEAR",
    },
    "privacy.commits": {
        "compat.concealing": "compile_concealer",
    },
    "privacy.names": {
        "privacy.columns": "LONGEST_PRIVATE",
        "privacy.naming.vocabulary": "LONGEST is_well_known publishers",
        "privacy.text_groups": "GROUPS PLACES WORKLOADS group_of in_repository",
    },
    "privacy.redact": {
        "compat.concealing": "Texts",
        "privacy.redact_text": "Find ON_PAGE ROUNDS TAGGED URL_IN_TEXT WRAPPED",
        "privacy.spans": "Span",
    },
    "privacy.gate": {
        "compat.gate": "scan_site",
    },
    "privacy.scripts": {
        "compat.gate": "check_scripts",
    },
    "privacy.unapproved": {
        "compat.constants": "THEMES",
    },
    "rendering.components.usage": {
        "measures.pod_usage": "index_current_usage",
        "model.usage.nodes": "is_current",
        "model.usage.pods": "CurrentUsage list_running",
        "model.usage.workloads": "KINDS",
    },
    "rendering.diagram.text": {
        "compat.diagram": "list_lines",
    },
    "rendering.pages.checks.proof": {
        "compat.protections": "judge_share",
    },
    "rendering.pages.exposure": {
        "compat.zones": "locate_gateways",
    },
    "rendering.pages.map": {
        "compat.zones": "locate_gateways",
    },
    "rendering.pages.metrics.rankings": {
        "rendering.pages.metrics.volumes": "VolumeRow rank_volumes",
    },
    "rendering.pages.reliability.machines": {
        "compat.week": "trace_week",
    },
    "rendering.templates": {
        "compat.templates": "Sandbox",
    },
    "scaffold.cluster": {
        "compat.deploy": "PORT find_prometheus",
    },
    "scaffold.deploy": {
        "compat.deploy": "APPLICATION FILES GITHUB_PAGES GITLAB_CI PAGES VALUES build_deploy write_deploy",
        "scaffold.packages": "read_own_requirements",
    },
    "scaffold.own_build": {
        "compat.own_build": "LineChange list_line_changes read_build_stages",
    },
    "scaffold.packages": {
        "compat.requirements": "copy_own_requirements",
    },
    "scaffold.values": {
        "compat.deploy": "APPLICATION VALUES",
    },
    "settings": {
        "config.environment": "ENGINE ONE_URL_ONLY OVERRIDES SHORT_FORM apply_environment find_source list_contexts",
        "config.load": "FILES load_settings parse_settings",
        "config.mkdocs_yml": "GATE_PLUGIN LANGUAGES_PLUGIN PLUGIN list_plugins read_config read_options",
        "config.overrides": "EDITION FROM PROMETHEUS",
    },
    "site_files": {
        "pipeline.recording.history": "MAX_HISTORY_BYTES Show read_example_history read_history write_history",
    },
    "sources.gitops.delivery": {
        "sources.gitops.describe.declaration": (
            "HOOK WAVE application_set argocd_fields declared find_home flux_fields"
        ),
        "sources.gitops.describe.waves": "Identity LAST MAX_CHAIN PHASES depth rolling_sync steps",
    },
    "sources.gitops.documents": {
        "core.go_yaml": "BOOLEANS CONTROL ENDS INTEGER NULLS TYPES mapping resolve",
    },
    "sources.gitops.flux": {
        "sources.gitops.flux_variables": "DISABLED fill",
        "compat.templates": "VARIABLE",
    },
    "sources.gitops.folders": {
        "facts.kinship": "is_store",
    },
    "sources.gitops.grouping": {
        "facts.grouping.members": "WORKLOADS",
        "facts.kinship": "is_product",
        "sources.gitops.members": "is_workload",
    },
    "sources.gitops.history": {
        "compat.git_log": "Change read_log",
    },
    "sources.gitops.images": {
        "compat.sources": "of_values with_image",
    },
    "sources.gitops.main_images": {
        "sources.gitops.container_choice": "MAIN_CONTAINERS",
        "sources.gitops.value_images": "MAIN_SECTIONS",
    },
    "sources.gitops.mentions": {
        "sources.gitops.offers": "list_offers",
    },
    "sources.gitops.network": {
        "sources.gitops.volumes": "claims",
    },
    "sources.gitops.patches": {
        "facts.selector": "EQUAL_TERM SET_TERM TERM",
        "compat.templates": "holds",
    },
    "sources.gitops.repository": {
        "facts.values": "Body MAX_TEXT dotted mapping mappings nested sequence string strings text",
        "compat.sources": "VERSION",
    },
    "sources.gitops.revisions": {
        "compat.templates": "RANGE",
    },
    "sources.gitops.template_functions": {
        "compat.templates": "CONSTRAINT PLAIN VERSION parse_version satisfies",
    },
    "sources.kubernetes.client": {
        "facts.quantity": "parse_quantity",
    },
    "sources.kubernetes.dump_files": {
        "sources.kubernetes.dump_limits": "MAX_FILE_BYTES UNREADABLE",
    },
    "sources.kubernetes.kinds.gitops": {
        "integrations.flux": (
            "Conditions FLUX INVENTORY_SEPARATORS ReleaseWire Releases folder health inventory latest_release "
            "namespace reconciled release releases synced"
        ),
        "compat.constants": "RECONCILED",
        "compat.sources": "KINDS",
    },
    "sources.kubernetes.kinds.network": {
        "integrations.gateway_api": "GATEWAY GATEWAY_ROUTE gateways",
        "integrations.prometheus_operator": "MONITOR",
        "integrations.routes": "NamedWire backends is_there",
        "integrations.traefik": "TRAEFIK TRAEFIK_HOST TRAEFIK_NAME TRAEFIK_ROUTE traefik_hosts",
    },
    "sources.kubernetes.kinds.security": {
        "integrations.cilium": (
            "CILIUM CiliumEgressWire CiliumIngressWire CiliumRuleWire CiliumSpecWire DenyWire cilium_rules"
        ),
        "integrations.istio": "ISTIO",
    },
    "sources.kubernetes.kinds.storage": {
        "integrations.cloudnative_pg_backups": "PluginWire Ways archives",
        "integrations.kubernetes.storage": "stored_bytes",
        "integrations.velero": "VELERO",
        "integrations.cloudnative_pg": "CNPG",
        "compat.constants": "KINDS",
    },
    "engines.mkdocs.assistants": {
        "compat.copies": "add_markdown",
    },
    "engines.mkdocs.generated": {
        "compat.notes": "take_notes",
    },
    "pipeline.own_pages.todos": {
        "core.page_text": "blank_todos list_todos remove_todos",
    },
    "sources.kubernetes.lists": {
        "compat.sources": "list_kind",
        "sources.kubernetes.objects": "ListMetaWire",
    },
    "sources.prometheus": {
        "sources.prometheus.wire": "Sample",
    },
    "views.storage": {
        "integrations.longhorn": "COPIES DEFAULT_GROUP",
        "integrations.velero": "includes list_complete",
    },
    "zensical": {
        "engines.zensical.callbacks": "define_env makeExtension",
        "engines.zensical.configuration": "HEAD THEME WORDS",
        "engines.zensical.source": "Source",
        "engines.zensical.pages": "BLOG",
        "engines.zensical.command": "COLOUR MACRO WARNING",
    },
}
"""A module, gone or not → another module → the names that moved there."""

OLD_METHODS = {
    "engines.mkdocs.plugin": {"KubefolioPlugin": "compat.content.PluginMethods"},
    "engines.zensical.language": {"Language": "compat.content.ContentMethods"},
    "measures.availability.objective": {"Objective": "measures.availability.summaries.SummaryQueries"},
    "model.failure.daemons": {"StorageDaemons": "compat.unused.DaemonMethods"},
    "model.failure.losses": {"Loss": "compat.unused.LossMethods"},
    "model.reach.routes": {"RouteJudge": "compat.unused.RouteJudgeMethods"},
    "model.reach.survey": {"Survey": "compat.unused.SurveyMethods"},
    "pipeline.content": {"Content": "compat.results._ResultMethods"},
    "pipeline.own_pages.application_names": {"ApplicationNames": "compat.lookups.ApplicationNamesMethods"},
    "pipeline.own_pages.cross_links": {"CrossLinks": "compat.results._LinkMethods"},
    "pipeline.own_pages.file_uses": {"FileUses": "compat.results._UseMethods"},
    "pipeline.stated.name_filter": {"NameFilter": "compat.lookups.NameFilterMethods"},
    "privacy.nodes": {"NodeWords": "compat.unused.NodeWordsMethods"},
    "privacy.names": {"Names": "compat.lookups.NamesMethods"},
    "rendering.portfolio.blocks": {"Portfolio": "compat.lookups.PortfolioMethods"},
    "privacy.gate": {"Scanner": "compat.unused.ScannerMethods"},
    "rendering.pages.base": {"World": "compat.world.WorldMethods"},
}
"""A module → one of its classes → the class with the released methods that it no longer has itself."""
