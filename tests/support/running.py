"""``govern run`` as a process of its own."""

import os
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

from tests.support.ports import free_port

ROOT = Path(__file__).resolve().parents[2]
LONGEST_WAIT = 180


class Running:
    """Context: the command, started in ``folder``. ``before``: Python that runs first in its process."""

    def __init__(self, folder, before=""):
        port = free_port()
        self.address = f"http://127.0.0.1:{port}"
        self.output = folder / f"run-{port}.log"
        env = {name: value for name, value in os.environ.items() if not name.startswith("GOVERN_")}
        env |= {"HOME": str(folder), "PYTHONPATH": str(ROOT)}
        program = f"{before}\nfrom govern.cli import main\nmain()"
        command = [sys.executable, "-P", "-c", program, "run", "--port", str(port), "--workers", "2"]
        with self.output.open("w") as output:
            self.process = subprocess.Popen(command, cwd=folder, env=env, stdout=output, stderr=subprocess.STDOUT)

    def __enter__(self):
        return self

    def __exit__(self, *_error):
        self.process.kill()
        self.process.wait()

    def wait_for(self, pattern):
        """What it has printed that matches, as soon as it has."""
        end = time.monotonic() + LONGEST_WAIT
        while not (found := re.search(pattern, self.output.read_text())):
            assert self.process.poll() is None, self.output.read_text()
            assert time.monotonic() < end, self.output.read_text()
            time.sleep(0.1)
        return found[0]

    def stop(self):
        """Stop it as a supervisor does; it must end well, and have had no failure."""
        self.process.send_signal(signal.SIGTERM)
        status = self.process.wait(LONGEST_WAIT)
        printed = self.output.read_text()
        assert status == 0, printed
        assert printed.endswith("Stopped.\n"), printed
        assert "Traceback" not in printed, printed
