"""What the evidence beside probes adds to a timeline, and what it must never take away."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.uptime import DAY_MIN, Span, Uptime, count_observed, time_of
from kubefolio.measures.availability import list_outages
from kubefolio.model.zones import locate, state_exposure
from kubefolio.sources.prometheus.catch_up import CountedRequests, close_gaps
from kubefolio.sources.prometheus.left_out import UnprobedHosts
from kubefolio.sources.prometheus.probes import PublicServices
from kubefolio.sources.prometheus.services import Roster
from tests.measures.test_timeline import PROBES, with_uptime
from tests.model.manifests import deployment, thing

START = 20_000 * DAY_MIN
MONTH = range(START, START + 30 * DAY_MIN)
GAP = range(START + 10 * DAY_MIN, START + 10 * DAY_MIN + 480)


def list_application(name, created=START):
    workload = deployment(f"{name}/{name}")
    workload["metadata"]["creationTimestamp"] = time_of(created).isoformat()
    paths = [{"backend": {"service": {"name": name, "port": {"number": 80}}}}]
    rules = [{"host": f"{name}.example.org", "http": {"paths": paths}}]
    service = thing("v1", "Service", f"{name}/{name}", {"selector": {"app": name}, "ports": [{"port": 80}]})
    return [workload, service, thing("networking.k8s.io/v1", "Ingress", f"{name}/{name}", {"rules": rules})]


def find_services(*applications, patterns=()):
    cluster = read_objects([manifest for application in applications for manifest in application])
    stated = StatedExposure(internet=("*.example.org",), network=("admin.example.org",))
    return PublicServices(locate(state_exposure(cluster, stated)), patterns)


@pytest.mark.parametrize(
    ("during", "usual", "up_min", "down_min"),
    [
        (CountedRequests(1000), CountedRequests(1000), 480, 0),
        (CountedRequests(500), CountedRequests(1000), 240, 0),
        (CountedRequests(1000, 500, 500), CountedRequests(1000), 240, 240),
        (CountedRequests(1000, 500, 0), CountedRequests(1000), 240, 0),  # clients gave up
        (CountedRequests(1000, 60, 60), CountedRequests(1000, 60, 60), 480, 0),
        (CountedRequests(100), CountedRequests(0), 5, 0),  # a burst
        (CountedRequests(20), CountedRequests(20), 100, 0),
        (CountedRequests(1000), CountedRequests(1480, checks=480), 480, 0),
        (CountedRequests(0), CountedRequests(1000), 0, 0),
        (None, CountedRequests(1000), 0, 0),  # the gateway restarted
    ],
)
def test_requests_close_a_gap_as_far_as_they_were_as_usual(during, usual, up_min, down_min):
    timeline = (Span(START, GAP.start, 1), Span(GAP.stop, MONTH.stop, 1))
    closed = close_gaps(timeline, MONTH, lambda start, _end: during if start == GAP.start - 1 else usual)
    down = sum(span.down_min for span in closed)
    assert (count_observed(closed) - count_observed(timeline) - down, down) == pytest.approx((up_min, down_min))


def test_errors_on_one_earlier_day_are_not_usual():
    timeline = (Span(START, GAP.start, 1), Span(GAP.stop, MONTH.stop, 1))
    by_age = [
        CountedRequests(1000, 400, 400),
        CountedRequests(900),
        CountedRequests(950, 400, 400),
        *[CountedRequests(1000)] * 3,
    ]
    closed = close_gaps(timeline, MONTH, lambda start, _end: by_age[(GAP.start - start) // DAY_MIN])
    assert sum(span.down_min for span in closed) == pytest.approx(192)


@pytest.mark.parametrize(
    ("second", "first", "is_down"), [("wiki", START, True), ("wiki", GAP.stop, False), ("blog", START, False)]
)
def test_a_host_without_a_probe_was_down_with_the_others_only_if_several_services_were_probed(second, first, is_down):
    left_out = UnprobedHosts(find_services(*map(list_application, ("blog", "wiki", "shop"))), Memory(), "probes", MONTH)
    left_out.select([(START, ["blog.example.org"]), (first, [f"{second}.example.org"])])
    left_out.add_general((Span(GAP.start, GAP.stop, 0),))
    assert any(host.host == "shop.example.org" for host in left_out.list_hosts()) is is_down


def lower(services):
    left_out = UnprobedHosts(services, Memory(), "probes", MONTH)
    left_out.select([(START, ["blog.example.org"])])
    down = dict.fromkeys(left_out.hosts.values(), ()) | {"shop.example.org": (Span(GAP.start, GAP.stop, 0),)}
    left_out.observe(down, {})
    return left_out.lower((Span(START, MONTH.stop, 1),))[1]


def test_services_that_are_added_later_do_not_dilute_an_outage():
    later = [list_application(f"new{number}", MONTH.stop - 60) for number in range(8)]
    services = find_services(list_application("blog"), list_application("shop"), *later)
    assert lower(services) == Span(GAP.start, GAP.stop, 0.5)


def test_the_outage_of_a_service_that_the_owner_left_out_is_not_known_to_be_up():
    services = find_services(list_application("blog"), list_application("shop"), patterns=("blog.*",))
    assert lower(services) == Span(GAP.start, GAP.stop, 1, coverage=0.5)


def test_an_outage_that_the_probe_missed_stays_when_its_minutes_are_read_again():
    memory = Memory({f"probes {time_of(START).date()} hosts": "blog.example.org: 100 up, 60 down"}, str)
    roster = Roster(find_services(list_application("blog")), memory, "probes", MONTH, is_unchanged=True)
    up = Span(START, MONTH.stop, 1)
    roster.observe({(("instance", "https://blog.example.org"),): (up,)})
    roster.complete(lambda _host, timeline: timeline)
    assert roster.average() == (
        replace(up, end=START + 100),
        Span(START + 100, START + 160, 0),
        replace(up, start=START + 160),
    )


def test_an_outage_of_public_services_does_not_name_a_private_host_that_was_down_too():
    services = find_services(*map(list_application, ("admin", "shop")))
    roster = Roster(services, Memory(), "probes", MONTH, is_unchanged=True)
    timeline = (Span(START, GAP.start, 1), Span(GAP.start, GAP.stop, 0), Span(GAP.stop, MONTH.stop, 1))
    roster.observe({(("instance", f"https://{host}"),): timeline for host in services.hosts})
    uptime = Uptime(time_of(MONTH.stop), roster.average(), hosts=tuple(roster.list_hosts()))
    assert [outage.places for outage in list_outages(with_uptime(uptime), PROBES)] == [("shop.example.org",)]
