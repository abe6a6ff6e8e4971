"""Which DNS targets count for a host."""

from tests.model.manifests import thing
from tests.model.reach import HOME, HOST, PUBLIC, cluster, gateway, route, shop


def test_a_record_matches_in_any_case():
    record = {"dnsName": HOST.title(), "recordType": "A", "targets": [PUBLIC]}
    endpoint = thing("externaldns.k8s.io/v1alpha1", "DNSEndpoint", "shop/dns", {"endpoints": [record]})
    assert shop(cluster(gateway(address=HOME), route(), endpoint)).zone == "internet"
