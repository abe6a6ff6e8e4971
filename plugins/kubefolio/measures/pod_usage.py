"""Which answers of Prometheus say what pods and applications use now."""

from collections.abc import Collection, Mapping

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod
from kubefolio.measures.catalogue import Catalogue
from kubefolio.measures.promql import answer
from kubefolio.model.applications import Application
from kubefolio.model.ownership import Key
from kubefolio.model.usage.pods import CurrentUsage, PodMeter, prefer_complete
from kubefolio.model.usage.workloads import WorkloadMeter


def build_pod_meter(facts: FactSet, catalogue: Catalogue) -> PodMeter | None:
    """Return the meter for any pods; None if Prometheus's values are by workload, as those of an owner's query are."""
    if not seen(facts.queries):
        return PodMeter(facts)
    replaced = {query.id for query in catalogue.own_queries}
    is_by_workload = replaced & {"workload.cpu", "workload.memory"} and not replaced & {"pod.cpu", "pod.memory"}
    cpu = answer(facts, catalogue.by_id["pod.cpu"])
    memory = answer(facts, catalogue.by_id["pod.memory"])
    if is_by_workload or isinstance(memory, Missing) or memory.from_snapshot:
        return None
    if facts.queries.origin.from_snapshot and not facts.pods.origin.from_snapshot:  # a workload outlasts its pods
        return None
    return PodMeter(facts, None if isinstance(cpu, Missing) or cpu.from_snapshot else cpu, memory)


def index_current_usage(
    facts: FactSet, catalogue: Catalogue, applications: Collection[Application], pods: Mapping[Key, Collection[Pod]]
) -> Mapping[Application, CurrentUsage]:
    """Return the usage of each measured application: from Prometheus, unless metrics-server knows it better."""
    if by_pod := build_pod_meter(facts, catalogue):
        usage = {application: by_pod.measure(application.pods) for application in applications}
    else:
        names = ("workload.cpu", "workload.memory", "workload.measured_pods")
        by_workload = WorkloadMeter(facts, *(answer(facts, catalogue.by_id[name]) for name in names))
        reported = PodMeter(facts)
        usage = {
            application: prefer_complete(by_workload.measure(application, pods), reported.measure(application.pods))
            for application in applications
        }
    return {application: current for application, current in usage.items() if current}
