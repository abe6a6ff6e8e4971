"""Find home-made backups: CronJobs and sidecars that dump a database or copy a volume."""

import posixpath
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import chain, filterfalse
from pathlib import PurePosixPath
from typing import Any, NamedTuple

from msgspec.structs import replace

from kubefolio.facts.backups import EXPORT_JOB, CopyMethod, DeclaredBackup, Store
from kubefolio.facts.image import parse_image
from kubefolio.facts.stores import STORES
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string, strings, text
from kubefolio.integrations.other_backups import JOB_NAME
from kubefolio.integrations.shared.destinations import add_logins, read_store
from kubefolio.integrations.shared.evidence import Manifest
from kubefolio.sources.gitops.describe.guesses import app_template
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.budget import spend_on_text, spend_on_values
from kubefolio.sources.gitops.files.repository import Obj
from kubefolio.sources.gitops.render.operated import find_operator

_MAX_PATH = 256
_LONG_RUNNING = ("Deployment", "StatefulSet", "DaemonSet", "Rollout")
_DUMP_COMMANDS = "|".join(store.dump_command for store in STORES if store.dump_command)
_DUMP = re.compile(rf"(?<![\w.-])({_DUMP_COMMANDS}|(?:gitea|forgejo) dump|document_exporter)\s")
_RAFT_DOWNLOAD = re.compile(
    r"\bcurl(?!.{0,500}(?:[ X=](?:POST|PUT) |--data|--upload|--head | -[a-zA-Z]{0,5}[dIT]\b))"
    r" .{0,500}/storage/raft/snapshot\s"
)
_RAFT_SNAPSHOT = "raft/snapshot"
_NEUTRAL_NAMES = {
    _RAFT_SNAPSHOT: re.compile(r"\w+ operator raft snapshot"),
    EXPORT_JOB: re.compile(r"document_exporter|(?:forgejo|gitea) dump|vaultwarden-backup"),
}
"""Generic names for backup commands like `gitea dump`, which would reveal an aliased application's software."""
_BACKUP_NAMES = "|".join(store.backup_name for store in STORES if store.backup_name)
_DUMPING_IMAGE = re.compile(rf"(?:docker-)?((?:{_BACKUP_NAMES}|db|vaultwarden)-backup)(?:-local|-s3|-cron)?")
"""Matches the names of images that are made for backups, such as `postgres-backup-local`."""
_DUMPING_COMMAND = re.compile(r"(?:\S*sh (?:-c )?)?(?:\S*/)?backup(?:-now|\.sh)?|")
"""The commands with which a backup image makes a backup: none, or one like `/backup.sh`."""
_ARCHIVER = re.compile(
    r"(?<![\w.-])(restic|proxmox-backup-client|borg|kopia) (?:.{0,200}? )?"
    r"(?:backup|snap(?:shot)? create|(?<=borg )create) (?P<arguments>.*)"
)
_COPIER = re.compile(
    r"(?<![\w.-])(tar(?= -?[a-z]{0,5}c)|rsync|rclone(?= (?:sync|copy) )|aws s3(?= (?:sync|cp) )|mc(?= (?:mirror|cp) )"
    r"|cp(?= -\w{0,5}[arR])) (?P<arguments>.*)"
)
"""General copy commands, such as `tar c` or `rsync`. They only count in a job that's named like a backup."""
_REPOSITORY_VARIABLES = ("RESTIC_REPOSITORY", "BORG_REPO", "PBS_REPOSITORY")
_SECRET_REFERENCES = ("secretKeyRef.name", "secretRef.name", "secret.secretName", "secretRef", "secret")
"""Where a pod names a Secret. The last two are short forms of charts like app-template."""
_ARGUMENT = re.compile(r"(?<!\S)(?<!--repo )(?<!--exclude )(?:[\w.]+\.pxar:)?([/$]\S*|[\w.@-]+[:/]\S*)")
_TAR_FOLDER = re.compile(r"-C (\S+) (?:--\S+ )*")
_OTHER_TASK = re.compile(r"restore|verif|refresh|clone|\b(seed|from-(back-?up|dump|snapshot))\b")
"""Matches the name of a job that uses a backup tool for another task, and so makes no backup."""
_COMMENT = re.compile(r"(?:^|\s)#.*|\b(?:echo|printf|apk|apt-get|apt) [^|;&\n(`]*")
"""Parts of a shell script that may name a program without running it: comments, `echo` and package installs."""
_PATH_SETTING = re.compile(r"(?<!\S)(\w+)=((?:\w{1,30}\.pxar:)?/[\w./-]{0,100})(?!\S)")
_VARIABLE = re.compile(r"\$(\w+)|\$[{(](\w+)[)}]")
_EXPRESSION = re.compile(r"\{\{[^{}]{0,200}\}\}")
_END_OF_COMMAND = re.compile(
    r"&&|[;>]|\|(?!\s{0,20}(?:\w{1,40}=\S{0,200} ){0,5}(?:psql|pg_restore|mysql|mariadb|mongorestore)\s)"
)
_SAVES_NOTHING = re.compile(r"\|| --(?:help|version|dry-run|schema-only|globals-only|no-data)(?!\S)")
"""Marks a command that saves no data: it has a flag like `--dry-run`, or pipes a dump into another database."""


class _Job(NamedTuple):
    """A CronJob, an Argo CronWorkflow or a chart's cron job, which may make a backup."""

    kind: str
    name: str
    namespace: str
    sections: list[Body]
    """Every mapping nested in the job's spec or Helm values."""
    mounts: list[tuple[str, Body]]
    """The job's volume mounts, each with the name of its PVC."""
    purpose: str
    """The job's name as written in Git, in which words like `backup` or `restore` are looked for."""


def list_job_backups(objects: Sequence[Obj], values: Sequence[Any], place: ReleaseName) -> Iterator[DeclaredBackup]:
    """Yield the backups that scheduled jobs make, going by commands like `pg_dump` and the scripts that jobs run.

    If the application has no long-running workload, the backup is marked as being of another application's data.
    """
    has_program = any(map(_runs_program, values)) or any(
        obj.kind in _LONG_RUNNING or find_operator(obj) for obj in objects
    )
    scripts = _index_scripts(objects)
    for job in chain(_list_jobs(objects, place), _list_chart_jobs(values, place)):
        if _OTHER_TASK.search(job.purpose):
            continue
        code = _split_commands(spend_on_text(_read_code(job, scripts)), job)
        declare = partial(
            DeclaredBackup,
            kind=text(job.kind),
            name=text(job.name),
            namespace=text(job.namespace),
            is_limited=True,
            store=_read_store(job, place),
        )
        is_named_as_backup = JOB_NAME.search(job.purpose) or "snapshot" in job.purpose or _ARCHIVER.search(code)
        for program in _list_dumps(code) or _list_dumping_images(job.sections):
            if has_program or is_named_as_backup:  # else it may fill the database that it connects to
                yield declare(program, is_remote=not has_program)
        for program, paths in _list_sources(job, code).items():
            copied = set(_list_copied(job, paths))
            if whole := sorted(copied - {""}):
                claims = tuple(text(place.fill(claim)) for claim in whole)
                yield declare(program, claims=claims, is_remote=not has_program)
            if "" in copied and has_program:
                yield declare(program)


def _read_store(job: _Job, place: ReleaseName) -> Store | None:
    """Return the repository that a job's variables name, with the Secrets that the job takes."""
    variables: Body = {}
    secrets: list[str] = []
    for section in job.sections:
        variables |= mapping(section.get("env"))
        if "value" in section:
            variables[string(section.get("name"))] = section["value"]
        secrets += strings([dotted(section, path) for path in _SECRET_REFERENCES])
    addresses = strings([variables.get(name) for name in _REPOSITORY_VARIABLES])
    store = read_store(text(addresses[0])) if addresses else None
    return add_logins(store or Store(), (text(place.fill(secret)) for secret in secrets))


def list_generated_backups(policy: Manifest) -> Iterator[DeclaredBackup]:
    """Yield the backups of a Kyverno policy that generates a backup CronJob for every PVC with certain labels."""
    if not policy.is_a("kyverno.io", "ClusterPolicy") or _OTHER_TASK.search(policy.name):
        return
    for rule in policy.parts("rules"):
        is_conditional = rule.get("exclude") or rule.get("preconditions") or rule.get("generate.data.spec.suspend")
        if rule.get("generate.kind") != "CronJob" or is_conditional:
            continue
        sections = list(nested(rule.get("generate.data")))
        mounts = [
            (claim, {**mount, "mountPath": _EXPRESSION.sub("_", string(mount.get("mountPath")))})
            for claim, mount in _list_mounts(sections)
        ]
        job = _Job(policy.kind, policy.name, "", sections, mounts, policy.name)
        code = _split_commands(_EXPRESSION.sub("_", spend_on_text(_read_code(job, {}))), job)
        for program, paths in _list_sources(job, code).items():
            if any(map(_EXPRESSION.fullmatch, _list_copied(job, paths))):
                yield from _select_claims(DeclaredBackup(program, policy.kind, policy.name), rule)


def _select_claims(backup: DeclaredBackup, rule: Manifest) -> Iterator[DeclaredBackup]:
    for match in rule.parts("match.any") or rule.parts("match"):
        resources = mapping(match.get("resources"))
        selectors = match.selectors("resources.selector")
        is_for_some_users = any(map(match.get, ("subjects", "roles", "clusterRoles")))
        is_only_by_labels = selectors and resources.keys() == {"kinds", "selector"} and not is_for_some_users
        if is_only_by_labels and "PersistentVolumeClaim" in strings(resources["kinds"]):
            yield replace(
                backup, included=(text("*"),), selectors=selectors, methods=(CopyMethod(finds_by=("claim",)),)
            )


def list_sidecar_backups(objects: Sequence[Obj], values: Sequence[Any], place: ReleaseName) -> Iterator[DeclaredBackup]:
    """Yield the backups that sidecars make, such as a Litestream container beside the application's container."""
    pods = [(obj.kind, obj.name, mappings(dotted(obj.spec, "template.spec.containers"))) for obj in objects]
    for chart_values in values:
        for controller in map(mapping, mapping(chart_values.get("controllers")).values()):
            if controller.get("enabled") is not False:
                kind = next(
                    (kind for kind in _LONG_RUNNING if kind.lower() == controller.get("type", "deployment")), ""
                )
                pods.append((kind, place.name, list(map(mapping, mapping(controller.get("containers")).values()))))
    for kind, name, containers in pods:
        running = [container for container in containers if container.get("enabled") is not False]
        programs = _list_dumping_images(running)
        if kind in _LONG_RUNNING and len(programs) < len(running):
            yield from (DeclaredBackup(program, text(kind), text(name), is_limited=True) for program in programs)


def _list_dumps(code: str) -> list[str]:
    programs = list(map(_name_neutrally, _DUMP.findall(code)))
    return programs or ([_RAFT_SNAPSHOT] if _RAFT_DOWNLOAD.search(code) else [])


def _list_dumping_images(containers: Sequence[Body]) -> list[str]:
    programs = []
    for container in containers:
        image = parse_image(string(dotted(container, "image.repository") or container.get("image")))
        command = " ".join((*strings(container.get("command")), *strings(container.get("args"))))
        if image.name == "litestream" and "replicate" in command:
            programs.append("litestream")
        elif (match := _DUMPING_IMAGE.fullmatch(image.name)) and _DUMPING_COMMAND.fullmatch(command.strip()):
            programs.append(_name_neutrally(match[1]))
    return programs


def _name_neutrally(program: str) -> str:
    return next((name for name, programs in _NEUTRAL_NAMES.items() if programs.fullmatch(program)), program)


def _runs_program(values: Body) -> bool:
    controllers = list(map(mapping, mapping(values.get("controllers")).values()))
    return not controllers or any(controller.get("type") not in ("cronjob", "job") for controller in controllers)


def _list_jobs(objects: Sequence[Obj], place: ReleaseName) -> Iterator[_Job]:
    templates = {obj.name: obj.spec for obj in objects if obj.kind == "WorkflowTemplate"}
    for obj in objects:
        if obj.kind in ("CronJob", "CronWorkflow") and obj.spec.get("suspend") is not True:
            template = templates.get(string(dotted(obj.spec, "workflowSpec.workflowTemplateRef.name")))
            spend_on_values(template)
            sections = list(nested([obj.spec, template]))
            yield _Job(obj.kind, obj.name, place.of(obj).namespace, sections, list(_list_mounts(sections)), obj.name)


def _list_chart_jobs(values: Sequence[Any], place: ReleaseName) -> Iterator[_Job]:
    """Yield the CronJobs of charts like app-template."""
    for chart_values in values:
        for key, controller in mapping(chart_values.get("controllers")).items():
            is_off = dotted(controller, "enabled") is False or dotted(controller, "cronjob.suspend") is True
            if dotted(controller, "type") == "cronjob" and not is_off:
                spend_on_values(chart_values.get("persistence"), chart_values["controllers"])
                name = place.fill(app_template.name_controller(chart_values, key, place.name))
                mounts = list(app_template.list_existing_mounts(chart_values, key))
                yield _Job("CronJob", name, place.namespace, list(nested(controller)), mounts, f"{place.name}-{key}")


def _index_scripts(objects: Sequence[Obj]) -> dict[str, dict[str, str]]:
    """Return the contents of the files in ConfigMaps, by file name and then by the ConfigMap's name."""
    scripts = defaultdict[str, dict[str, str]](dict)
    for obj in objects:
        if obj.kind == "ConfigMap":
            for name, script in mapping(obj.body.get("data")).items():
                scripts[name][obj.name] = string(script)
    return scripts


def _read_code(job: _Job, scripts: Mapping[str, Mapping[str, str]]) -> str:
    """Return a job's commands as one text, with the scripts from ConfigMaps that the commands name."""
    lines = []
    for section in job.sections:
        entrypoint = parse_image(string(section.get("image"))).name  # as in restic/restic
        words = (*(strings(section.get("command")) or [entrypoint]), *strings(section.get("args")))
        lines += [" ".join(words), string(section.get("source"))]
    mounted = {string(dotted(section, "configMap.name")) for section in job.sections} - {""}
    for word in dict.fromkeys(re.findall(r"[\w.-]+", "\n".join(lines))):
        lines += [script for owner, script in scripts.get(word, {}).items() if owner in mounted or not mounted]
    return "\n".join(lines)


def _split_commands(code: str, job: _Job) -> str:
    """Return the commands of a shell script that may save data, one per line, without comments and quotes."""
    code = _COMMENT.sub("", re.sub(r"\\\n\s*", "", code))
    code = _END_OF_COMMAND.sub("\n", re.sub("[\"']", "", code))
    commands = filterfalse(_SAVES_NOTHING.search, _fill_paths(code, job).splitlines())
    return "\n".join(commands) + "\n"


def _fill_paths(code: str, job: _Job) -> str:
    """Replace variables like `$DATA` in a script where the job's `env` or the script sets them to a path."""
    settings = [f"{string(section.get('name'))}={string(section.get('value'))}" for section in job.sections]
    paths = dict(_PATH_SETTING.findall("\n".join((*settings, code))))
    return _VARIABLE.sub(lambda match: paths.get(match[1] or match[2], match[0]), code)


def _list_copied(job: _Job, paths: set[str]) -> Iterator[str]:
    """Yield the name of each PVC that a job copies whole, given the `paths` it backs up; "" for one copied in part."""
    parents = {str(parent) for path in paths for parent in PurePosixPath(path).parents}
    for claim, mount in job.mounts:
        folder = posixpath.normpath(string(mount.get("mountPath")))
        if folder in paths and not mount.get("subPath"):
            yield claim
        elif folder in paths or folder in parents:
            yield ""


def _list_sources(job: _Job, code: str) -> dict[str, set[str]]:
    """Return the paths that each backup program in a script copies: `/data` for `restic backup /data`."""
    matches = list(_ARCHIVER.finditer(code))
    if JOB_NAME.search(job.purpose):
        matches += _COPIER.finditer(code)
    sources = defaultdict[str, set[str]](set)
    for match in matches:
        arguments = _TAR_FOLDER.sub(r"\1/", match["arguments"])
        if match[1] == "restic":
            arguments = arguments.replace("-r ", "--repo ")
        paths = _ARGUMENT.findall(arguments)
        if match.re.pattern == _COPIER.pattern and match[1] != "tar":
            paths = paths[:1] if len(paths) > 1 else []  # a path on its own may be the destination
        sources[match[1]].update(posixpath.normpath(path[:_MAX_PATH].removesuffix("*")) for path in paths)
    return sources


def _list_mounts(sections: Sequence[Body]) -> Iterator[tuple[str, Body]]:
    volumes = (section for section in sections if "persistentVolumeClaim" in section)
    claims = {string(one.get("name")): string(dotted(one, "persistentVolumeClaim.claimName")) for one in volumes}
    for section in sections:
        for mount in mappings(section.get("volumeMounts")):
            if claim := claims.get(string(mount.get("name"))):
                yield claim, mount
