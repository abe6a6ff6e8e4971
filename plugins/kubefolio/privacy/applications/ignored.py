"""Keep the hidden ones among the applications that Argo CD or Flux ignores out of public facts."""

from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import IgnoredApplication
from kubefolio.model.ignored import list_ignored, with_ignored
from kubefolio.privacy.applications.discreet import names_unchosen
from kubefolio.privacy.names import Names


def withhold_ignored(facts: FactSet, names: Names) -> FactSet:
    """Return the facts without those that would be hidden if they were deployed."""
    return with_ignored(facts, [each for each in list_ignored(facts) if not _is_hidden(each, names)])


def is_public(application: IgnoredApplication, names: Names) -> bool:
    """Return whether public facts have an ignored application under its real namespace and name."""
    has_alias = any(names.show(name) != name for name in (application.namespace, application.name))
    return not (has_alias or _is_hidden(application, names))


def _is_hidden(application: IgnoredApplication, names: Names) -> bool:
    if names.hides(application.namespace, application.name) or any(map(names.is_hidden, application.other_names)):
        return True
    # Its images aren't in the facts, so nothing else tells that it would run discreet software.
    return any(names_unchosen(name, names.decisions, names.discreet) for name in application.other_names)
