"""What `model.declared` had in 1.1.0."""

from collections.abc import Iterator

from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.declared import Declared, list_declared


def list_declared_applications(facts: FactSet) -> Iterator[tuple[Declared, list[DeclaredApplication]]]:
    """Yield each application without the steps that only apply others, and what declares its routes and volumes."""
    for declared in list_declared(facts):
        if declared.application.is_application:
            yield declared, [declared.application]
