"""The installations that earlier releases wrote."""

import shutil
from pathlib import Path

from tests.support.commands import run
from tests.support.worlds import once_per_run

SAMPLES = Path(__file__).parents[1] / "samples"
RELEASES = sorted(sample.name for sample in SAMPLES.iterdir() if sample.is_dir())


def copy_upgraded(release, folder, tmp_path_factory):
    """Put a release's installation into ``folder``, as ``govern upgrade`` leaves it. That runs once for all tests."""

    def upgrade(home):
        instance = shutil.copytree(SAMPLES / release / "instance", home / "instance")
        for key in instance.glob("*.key"):
            key.chmod(0o600)
        settings = {"GOVERN_MODE": "test", "GOVERN_SECRET_KEY": "t" * 40, "GOVERN_DATABASE_URL": None}
        run(instance, "upgrade", HOME=str(home), **settings)

    upgraded = once_per_run(tmp_path_factory, f"release-{release}", upgrade)
    return shutil.copytree(upgraded / "instance", folder)
