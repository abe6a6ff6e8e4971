"""Software that could embarrass its owner, such as a torrent client. It's hidden until `public.yml` names it.

The catalogue's column `discreet` says which. To publish it, the owner lists the program, or an application that runs
it, under `names.publish`. Neither a pattern nor an answer for a whole kind does.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator
from functools import cache

from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.software import Software, list_discreet, plain
from kubefolio.model import ownership
from kubefolio.model.selection import index_pods
from kubefolio.model.software import our_software
from kubefolio.privacy.applications.belongings import list_applications, list_programs
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.known import MIN_LENGTH, Found
from kubefolio.privacy.names import WORD, Names, key_of, list_key_runs
from kubefolio.privacy.naming.entries import DiscreetProgram, NamespaceAndName


def find_discreet(shown: Collection[FactSet], found: Found, decisions: Decisions) -> tuple[DiscreetProgram, ...]:
    """Return the discreet programs that these clusters run. The demo is invented, so it hides none."""
    if any(facts.example for facts in shown) or not _may_have_any(found):
        return ()
    places = defaultdict[Software, set[NamespaceAndName]](set)
    running = defaultdict[Software, list[str]](list)
    for application in list_applications(shown):
        run_by_it = list_programs(application)
        for program in run_by_it:
            running[program].append(application.name)
        # An application such as `sonarr-external` may only be a route to a program on another computer.
        named = filter(None, map(our_software().of_certain_name, list_key_runs(application.name)))
        for program in run_by_it.union(named) & list_discreet():
            places[program].add((application.namespace, application.name))
    for (namespace, name), program in _list_outside_applications(shown):
        running[program].append(name)
        places[program].add((namespace, name))
    programs = []
    for program, used_in in sorted(places.items(), key=lambda item: item[0].id):
        # To publish a mere namesake isn't to publish the program that runs beside it.
        is_chosen = _is_published(program, decisions, running[program] or [name for _, name in used_in])
        programs.append(DiscreetProgram(program.id, program.aliases, frozenset(used_in), is_chosen))
    return tuple(programs)


def _list_outside_applications(shown: Collection[FactSet]) -> Iterator[tuple[NamespaceAndName, Software]]:
    """Yield the discreet programs of workloads that no application has. Pages name those too, as when they fail."""
    catalogue = our_software()
    for facts in shown:
        for place, images in _list_unlisted_images(facts):
            programs = set(map(catalogue.of_image, images))
            programs.update(map(catalogue.of_certain_name, list_key_runs(place[1])))
            yield from ((place, program) for program in list_discreet() & programs)


def _list_unlisted_images(facts: FactSet) -> Iterator[tuple[NamespaceAndName, list[str]]]:
    """Yield the images of each workload that no application has. A pod stands for an owner of another kind."""
    listed = {id(part) for each in list_applications([facts]) for part in (*each.workloads, *each.pods)}
    workloads = seen(*pick(facts, WORKLOAD_FIELDS))
    for workload in workloads:
        is_scheduled = workload.owner is not None and workload.owner.kind == "CronJob"
        if id(workload) not in listed and not is_scheduled:
            yield (workload.namespace, workload.name), [container.image for container in workload.containers]
    pods_by_owner = index_pods(facts)
    for key in pods_by_owner.keys() - map(ownership.key_of, workloads):
        kind, namespace, owner = key
        for pod in pods_by_owner[key]:
            if id(pod) not in listed:
                yield (namespace, pod.name if kind == "Node" else owner), [image for image, _ in pod.images]


def names_unchosen(recorded: str, decisions: Decisions, running: Collection[DiscreetProgram]) -> bool:
    """Return whether a name from the history has a discreet program that isn't published. It may be gone by now."""
    chosen = {program.id for program in running if program.is_chosen}
    for run in list_key_runs(recorded):
        program = our_software().of_certain_name(run)
        if (
            program in list_discreet()
            and program.id not in chosen
            and not _is_published(program, decisions, [recorded])
        ):
            return True
    return False


def list_unchosen_keys(names: Names) -> set[str]:
    """Return the keys of all discreet programs that aren't published, as a commit may name one that's gone."""
    chosen = {program.id for program in names.discreet if program.is_chosen}
    keys: set[str] = set()
    for program in list_discreet():
        if program.id not in chosen and not _is_published(program, names.decisions, ()):
            keys.update(map(key_of, (program.id, program.name, *program.aliases)))
    return {key for key in keys if len(key) >= MIN_LENGTH and our_software().of_certain_name(key)}


def _is_published(program: Software, decisions: Decisions, applications: Collection[str]) -> bool:
    listed = {plain(entry) for entry in decisions.names.publish if "*" not in entry}
    return not listed.isdisjoint(map(plain, (program.id, program.name, *program.aliases, *applications)))


def _may_have_any(found: Found) -> bool:
    """Return False if no text has the words of such a program. That's far quicker than listing the applications."""
    charts = (text for text, field in found["references"].items() if "chart" in field)
    texts = (*found["applications"], *found["names"], *found["workloads"], *found["objects"], *found["images"], *charts)
    words = set(WORD.findall(" ".join(texts).lower()))
    return any(map(words.issuperset, _list_spellings()))


@cache
def _list_spellings() -> list[list[str]]:
    """Return the words of each name that such a program or its image may have."""
    return [key_of(name).split("-") for program in list_discreet() for name in _list_names(program)]


def _list_names(program: Software) -> Iterator[str]:
    for name in (program.id, program.name, *program.aliases):
        yield from (name, plain(name))
    yield from (parse_image(image).name for image in program.images)
