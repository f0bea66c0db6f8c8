"""How many processes serve pages."""

import pytest

from govern.cli.web_server import count_workers

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("cores", "gigabytes", "workers"), [(1, 2, 1), (2, 2, 2), (2, 0.5, 1), (2, 1, 1), (8, 2, 4), (64, 256, 8)]
)
def test_a_worker_for_each_core_as_far_as_the_memory_allows(cores, gigabytes, workers):
    assert count_workers(cores, int(gigabytes * 2**30)) == workers
