"""`kubefolio check --suggest`: which measure fits a row of results."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.claims.find_results import _MEASURES, find_rows
from kubefolio.cli.advice.scraping import advise_on_value
from kubefolio.cli.claim_edits import plan_links
from kubefolio.facts.metrics import NO_SERIES
from kubefolio.measures import MEASURES, Measurement, measure_all
from tests.claims.test_suggest import answer
from tests.engines.sites import SmallSite

HEAD = "| Métrica | Objetivo | Actual |\n|--|--|--|\n"


@pytest.mark.parametrize(
    ("page", "title", "measure"),
    [
        ("Backups", "**RPO**", "backups.longest_gap"),
        ("PostgreSQL", "**RPO**", ""),
        ("Backups", "RTO", ""),
        ("Backups", "RPO (Recovery Point Objective)", "backups.longest_gap"),
        ("Backups", "Off-site RPO", ""),
        ("Backups", "Backup Success Rate", "backups.success_rate"),
        ("Backups with Longhorn", "Longhorn backup success rate", ""),
        ("Backups", "Backup success rate (last year)", ""),
        ("PostgreSQL", "Database uptime", "databases.availability"),
        ("PostgreSQL", "Replication lag (ms)", "databases.replication_lag"),
        ("PostgreSQL", "MySQL replication lag", ""),
        ("PostgreSQL", "Average replication lag", ""),
        ("Forgejo", "Forgejo response time", "traffic.response_time"),
        ("Forgejo", "Max response time", ""),
        ("Forgejo", "Requests in a month", "traffic.requests"),
        ("Kubernetes", "Shop API uptime", ""),
        ("Backups", "Restore time", "restores.duration"),
        ("Backups", "Restore tests", ""),
        ("Prometheus, Loki and Tempo", "Query performance", ""),
        ("Monitoring", "Prometheus query time", "prometheus.query_time"),
        ("Prometheus", "Data completeness", ""),
        ("MySQL", "RPO", ""),
        ("Kubernetes", "Uptime", "api.availability.30d"),
        ("Kubernetes", "Cluster uptime", "api.availability.30d"),
        ("Kubernetes", "Node uptime", ""),
        ("Kubernetes", "API uptime", "api.availability.30d"),
        ("Redis on Kubernetes", "Uptime", ""),
        ("Mi blog", "Disponibilidad", "probes.availability.30d"),
        ("Chat", "Tiempo de respuesta", "traffic.response_time"),
        ("Chat", "Response time (p95)", ""),
        ("Asistente con RAG", "Avg Response Time", ""),
        ("DORA", "MTTR", ""),
        ("DORA", "Change Failure Rate", "delivery.failure_rate"),
        ("DORA", "Failure rate", ""),
        ("DORA", "Recovery time", "delivery.recovery_time"),
        ("Alerts", "MTTR", ""),
        ("Seguridad", "Amenazas bloqueadas al día", ""),
        ("Seguridad", "mTLS Coverage", "mesh.mutual_tls"),
        ("Seguridad", "TLS coverage", ""),
        ("Seguridad", "Namespaces con mTLS", ""),
    ],
)
def test_a_row_gets_the_measure_that_fits_its_title_and_its_page(page, title, measure):
    (row,) = find_rows(f"# {page}\n\n{HEAD}| {title} | < 1 | 2 |\n", "docs/a.md")

    assert (row.place.line, row.measure) == (5, measure)


@pytest.mark.parametrize(
    ("head", "title", "expected"),
    [
        ("| Metric | Target | Actual |\n|--|--|--|\n", "**Uptime**", "**Kubernetes API uptime**"),
        ("| Metric | Target | Actual |\n|--|--|--|\n", "mTLS Coverage", "mTLS in the mesh"),
        (HEAD, "Uptime", "Disponibilidad de la API"),
        (HEAD, "mTLS Coverage", "mTLS dentro de la malla"),
        (HEAD, "API uptime", "API uptime"),
        (HEAD, "Change Failure Rate", "Change Failure Rate"),
    ],
)
def test_a_title_that_says_more_than_its_measure_is_narrowed_with_the_link(tmp_path, head, title, expected):
    text = f"# Kubernetes\n\n{head}| {title} | > 99 % | 100 % |\n"
    (tmp_path / "a.md").write_text(text, "utf-8")
    (row,) = find_rows(text, "docs/a.md")
    (retitled,) = find_rows(text.replace(title, expected), "docs/a.md")

    plan_links(tmp_path / "a.md", text, (), [row]).save()

    assert (tmp_path / "a.md").read_text("utf-8").endswith(f"| {expected} | > 99 % | [100 %](result:{row.measure}) |\n")
    assert (retitled.measure, retitled.new_title) == (row.measure, "")


def test_every_offered_measure_exists():
    assert {measure for _, _, measure in _MEASURES if measure} <= {measure.id for measure in MEASURES}


def test_thresholds_and_settled_rows_are_left_alone():
    thresholds = "| Metric | Threshold | Alert |\n|--|--|--|\n| Replication lag | > 1 s | Page |\n\n"
    settled = "| Lead time | < 1h | [5 min](result:mine) |\n| Accuracy | > 85% | 87% |\n"

    assert not list(find_rows(thresholds + HEAD + settled, "docs/a.md"))


@pytest.mark.slow
def test_accepted_rows_are_linked_and_then_checked(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    rows = "| Deployment frequency | Daily | Often |\n| Last restore | Monthly | May |\n| Accuracy | > 95% | 99% |\n"
    site.write("docs/index.md", f"# GitOps\n\n{HEAD}{rows}")
    listed = " ".join(site.succeed("check", "--suggest").split())
    assert "delivery.deployments fits, but the target 'Daily' can't be compared" in listed
    assert "Measure it: [May](result:restores.age), with the target <= 31 d" in listed
    assert "Target <= 31 d. True today: " in listed
    assert "No measure fits. Mark it as your word: [99%](result:mine)" in listed

    answer(site, "\ny\n")

    assert site.read("docs/index.md").endswith(rows.replace("Monthly | May", "<= 31 d | [May](result:restores.age)"))
    assert "Results  1 met, 2 without a verdict" in site.succeed("check")


def write_chat_page(tmp_path, title, **options):
    site = SmallSite(tmp_path)
    site.configure(snapshot=None, **options)
    site.write("docs/index.md", f"# {title}\n\n{HEAD}| Response time | < 3s | 2.8s |\n")
    return site


@pytest.mark.slow
def test_a_response_time_is_offered_for_the_application_of_its_page(tmp_path):
    listed = write_chat_page(tmp_path, "Git with Forgejo").succeed("check", "--suggest")

    assert "Measure it: [2.8s](result:traffic.response_time@forgejo)" in listed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "value"),
    [
        ("\n", "2.8s"),
        ("nonsense\nforgejo\ny\n", "[2.8s](result:traffic.response_time@forgejo)"),
        ("all\ny\n", "[2.8s](result:traffic.response_time)"),
    ],
)
def test_the_owner_says_which_application_a_response_time_is_about(tmp_path, answers, value):
    site = write_chat_page(tmp_path, "My code")
    assert "Say which application it's about" in site.succeed("check", "--suggest")

    answer(site, answers)

    assert site.read("docs/index.md").endswith(f"| < 3s | {value} |\n")


@pytest.mark.slow
def test_a_row_without_a_value_stays_the_owners_word_and_gets_advice(tmp_path):
    (tmp_path / "dump.json").write_text('{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "chat"}}')
    site = write_chat_page(tmp_path, "Chat", sources={"kubernetes": {"dump": "dump.json"}})

    listed = " ".join(site.succeed("check", "--suggest").split())
    answer(site, "y\ny\n")

    assert "no value today: Prometheus isn't connected. To connect it, set sources.prometheus" in listed
    assert site.read("docs/index.md").endswith("| < 3s | 2.8s |\n")


def test_the_owner_learns_which_tool_a_row_needs():
    facts = read_objects([])
    taken = Measurement(measure_all(facts)["storage.latency"].measure, NO_SERIES, ())

    assert list(advise_on_value(facts, taken)) == ["It needs Longhorn, which wasn't found in the cluster."]
