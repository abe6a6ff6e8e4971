"""Builders that share a history lose none of its days, though their volume hangs or fails."""

import errno
import os
from datetime import UTC, datetime

import pytest

from kubefolio.collect.recording.history import read_history, write_history
from kubefolio.support.errors import SnapshotError
from tests.collect.clones import read_cluster


def record(file, days):
    for day in days:
        write_history(file, read_cluster(datetime(2026, 3, day, tzinfo=UTC), (3, day, "1.0")))


@pytest.mark.parametrize(
    ("before", "own", "meanwhile", "expected"),
    [([1], 2, [2, 3, 4], [1, 2, 3, 4]), ([1], 3, [2], [1, 2, 3]), ([], 2, [1], [1, 2])],
)
def test_a_builder_whose_write_hung_keeps_the_days_of_the_other(before, own, meanwhile, expected, tmp_path):
    file = tmp_path / "history.jsonl"
    record(file, before)

    def hang(_descriptor):
        patch.undo()
        record(file, meanwhile)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "fsync", hang)
        record(file, [own])
    assert [state.at.day for state in read_history(file)] == expected


@pytest.mark.parametrize("number", [errno.EIO, errno.ESTALE, errno.ETIMEDOUT, errno.EBADF])
def test_a_history_that_cant_be_read_isnt_begun_again(number, tmp_path):
    file = tmp_path / "history.jsonl"
    record(file, [1])
    stat = os.stat

    def fail(path, **options):
        if path == file:
            raise OSError(number, os.strerror(number))
        return stat(path, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "stat", fail)
        with pytest.raises(SnapshotError, match="can't be read"):
            record(file, [2])
    assert [state.at.day for state in read_history(file)] == [1]
