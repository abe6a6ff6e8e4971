"""`kubefolio review --labels`: which private node, application or namespace is behind each label."""

from __future__ import annotations

from kubefolio.cli.site import open_site
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.config.overrides import override
from kubefolio.privacy.aliases import ALIAS, read_table
from kubefolio.support.language import tr_known, use_language


def explain_labels() -> list[ResultLine]:
    """Return a line for each label of the public site, with the name behind it, if the owner's table has that."""
    with override(edition="public"):
        site = open_site()
    table = read_table(site.settings.aliases)
    lines = []
    with use_language(site.build.site.language):
        for cluster in site.edition.clusters:
            prefix = f"{cluster.name}: " if cluster.name else ""
            labels = site.build.site.labels.about(cluster.name)
            for alias, label in dict.fromkeys((*labels.by_alias.items(), *labels.by_namespace.items())):
                name = ALIAS.sub(lambda part: table.get(part[0], "?"), alias)
                lines.append(f"{prefix}{tr_known(label)} is {name} ({alias})")
    warnings = [ResultLine.of(problem, "warning") for problem in site.problems]
    return [*warnings, ResultLine("ok", "\n".join(lines) or "No node or application has a private name")]
