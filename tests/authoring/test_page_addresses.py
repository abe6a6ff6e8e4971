"""The menu and links follow an application whose page has moved."""

from kubefolio.authoring.page_addresses import follow_moves_in_links, follow_moves_in_nav

OLD = "applications/old/index.md"
NEW = "applications/new/index.md"
MOVED = {OLD: [NEW]}


def test_the_menu_lists_a_successor_once(tmp_path):
    assert follow_moves_in_nav([{"Mine": OLD}], tmp_path, MOVED) == [{"Mine": NEW}]
    assert follow_moves_in_nav([NEW, {"Old": [OLD]}, "index.md"], tmp_path, MOVED) == [NEW, "index.md"]


def test_only_a_link_outside_code_follows(tmp_path):
    assert follow_moves_in_links(f"[a]({OLD}) `[b]({OLD})`", "index.md", tmp_path, MOVED) == f"[a]({NEW}) `[b]({OLD})`"


def test_a_link_to_the_owners_page_at_the_old_address_stays(tmp_path):
    (tmp_path / OLD).parent.mkdir(parents=True)
    (tmp_path / OLD).touch()
    assert follow_moves_in_links(f"[a]({OLD})", "index.md", tmp_path, MOVED) == f"[a]({OLD})"
