"""A read that fails is reported with its own cause, and only a damaged file is called damaged."""
import gzip
import os
import socket
import subprocess
import unittest
from pathlib import Path

from importing import ImportCase, make_job

LOG = "rank,step,compute_ms\n" + "".join(f"{r.rank},{r.step},{r.own}\n" for r in make_job())


class ReadErrors(ImportCase):
    def test_a_failed_read_names_its_cause(self):
        for content in LOG.encode(), gzip.compress(LOG.encode()), LOG.encode("utf-16"):
            # A socket that is closed with unread data makes the next read of its peer fail.
            writer, reader = socket.socketpair()
            with reader:
                with writer:
                    writer.sendall(content)
                    reader.sendall(b"unread")
                result = subprocess.run(
                    [os.environ["PCS_BUILD"] + "/pcollsim", "workload", "import", "-"],
                    stdin=reader, capture_output=True, text=True)
            self.assertEqual((result.returncode, result.stdout), (2, ""))
            self.assertRegex(result.stderr, r"^.*: Connection reset by peer\n$")

    def test_a_cut_file_is_called_damaged(self):
        for name, content in [("log.csv.gz", gzip.compress(LOG.encode())),
                              ("log.csv", LOG.encode("utf-16"))]:
            Path(name).write_bytes(content[:-1])
            self.refuses(f"^{name}: damaged or cut off", name)


if __name__ == "__main__":
    unittest.main()
