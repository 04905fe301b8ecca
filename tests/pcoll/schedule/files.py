"""Schedule files as users write and save them: faults, limits and equivalent forms."""
import gzip
import unittest
from pathlib import Path

from tables import HEADER, TableCase, stragglar

# Rank 1 hands its vector to rank 0, which returns the sum.
PAIR = ["0,,,,1,0,2,reduce", "0,1,0,2,,,,", "1,0,0,2,,,,", "1,,,,0,0,2,copy"]


def changed(index, *rows):
    return PAIR[:index] + list(rows) + PAIR[index + 1:]


class Faults(TableCase):
    def refuses(self, rows, pattern, ranks=2):
        table = self.table("\n".join([HEADER, *rows, ""]))
        self.assert_refused("^table.csv" + pattern, "schedule", table, "--ranks", str(ranks))
        job = self.write("job.yaml", {"ranks": ranks, "collective": {
            "kind": "solo", "bytes": 64, "schedule_file": table}})
        self.assert_refused("/table.csv" + pattern, "run", job, "-o", "result")
        self.assertFalse(Path("result").exists())

    def test_cells(self):
        self.refuses(changed(0, "2,,,,1,0,2,reduce"), ':2:1: rank is "2", .* from 0 to 1')
        self.refuses(changed(0, "0,-1,,,1,0,2,reduce"), ':2:3: send_to is "-1", .*empty cells')
        self.refuses(changed(0, "0,,0,2,1,0,2,reduce"), ":2:3: send_to is empty")
        self.refuses(changed(0, "0,,,,0,0,2,reduce"), ':2:6: receive_from is "0", .*another rank')
        self.refuses(changed(0, "0,,,,1,0.5,2,reduce"), ':2:8: receive_first is "0.5"')
        self.refuses(changed(0, "0,,,,1,2,2,reduce"), ":2:10: receive_end .*excludes its end")
        self.refuses(changed(0, "0,,,,1,0,2,sum"), ':2:12: op is "sum", expected reduce or copy')
        self.refuses(changed(0, "0,,,,1,0,2"), ":2:.*op is empty")

    def test_the_whole_file(self):
        self.refuses([], ":2:1: no rows")
        self.refuses(PAIR, ":6:1: the table has 2 ranks, but the job has 4", ranks=4)
        self.assert_refused("empty file", "schedule", self.table(""))
        self.assert_refused("no column op", "schedule", self.table(HEADER[:-3] + "\n0,1,0,1,1,0,1"))
        self.assert_refused("no such file; .* or swing", "schedule", "swong", "--ranks", "4")
        self.assert_refused("--ranks is missing", "schedule", "ring")

    def test_unmatched_messages(self):
        self.refuses(changed(2), ":2:1: unmatched message: rank 0 receives from rank 1")
        self.refuses(changed(3), ":3:1: unmatched message: rank 0 sends to rank 1")
        self.refuses(changed(2, "1,0,0,1,,,,"), r":2:1: unmatched .*\[0, 2\).*\[0, 1\) in line 4")

    def test_deadlock(self):
        self.refuses(PAIR[:2] + PAIR[:1:-1],
                     ":2:1: deadlock: rank 0 waits in line 2 until rank 1 sends to it; rank 1 "
                     "waits in line 4 until rank 0 sends")
        sends = [f"{rank},{1 - rank},{b},{b + 1},,,," for rank in (0, 1) for b in (0, 1)]
        receives = [f"{rank},,,,{1 - rank},{b},{b + 1},reduce" for rank in (0, 1) for b in (0, 1)]
        self.refuses(sends + receives, ":3:1: deadlock: .* receives its previous message")

    def test_contributions(self):
        self.refuses(changed(3, "1,,,,0,0,2,reduce"),
                     ":5:1: doubled contribution: rank 1 adds block 0 .* of rank 1;")
        self.refuses(changed(0, "0,,,,1,0,2,copy"),
                     ":2:1: missing contribution: this copy overwrites the contribution of rank 0")
        self.refuses([PAIR[0], PAIR[2]], ":3:1: missing .* rank 1 ends here and never receives")
        self.refuses(["0,1,1,2,1,1,2,reduce", "1,0,1,2,0,1,2,reduce"], ":2:1: missing .* block 0")

    def test_a_doubled_and_a_missing_contribution_do_not_cancel(self):
        self.refuses(["1,0,0,1,,,,", "1,0,0,1,,,,", "0,,,,1,0,1,reduce", "0,,,,1,0,1,reduce",
                      "0,1,0,1,,,,", "0,2,0,1,,,,", "1,,,,0,0,1,copy", "2,,,,0,0,1,copy"],
                     ":5:1: doubled contribution", ranks=3)

    def test_limits(self):
        self.refuses(["0,1,0,1e9,,,,"], ":2:7: send_end .* to 16777216")
        self.refuses(["0,1,0,9000000,,,,"], ":2:1: 9000000 blocks .* at most 8388608 with 2 ranks")
        self.refuses(["0,,,,1,0,8000000,copy"] * 9, ":10:1: .* at most 67108864 in all")
        self.assert_refused(":2097154:1: too many rows, expected at most 2097152", "schedule",
                            self.table(HEADER + "\n0,1,0,1" * (2 ** 21 + 1)))
        job = {"ranks": 5000,
               "collective": {"kind": "sync", "bytes": 64, "schedule_file": "table.csv"}}
        self.assert_refused("5000 ranks are too many", "run", self.write("job.yaml", job))


class Forms(TableCase):
    def digest(self, content):
        Path("table.csv").write_bytes(content)
        job = {"ranks": 8, "steps": 2, "collective": {"kind": "sync", "bytes": "1MiB"}}
        seconds = self.seconds(job, schedule_file="table.csv")
        [line] = [line for line in Path("result/manifest.yaml").read_text().splitlines()
                  if line.startswith("data_values:")]
        return seconds, line

    def test_saved_forms_are_equivalent(self):
        text = stragglar(8)
        head, *rows = [line.split(",") for line in text.splitlines()]

        def join(lines, separator=",", end="\n"):
            return "".join(separator.join(line) + end for line in lines)

        forms = {
            "excel": ("\ufeff" + join([head, *rows], ";", "\r\n") + ";;;;;;;\r\n").encode(),
            "utf-16": join([head, *rows], "\t", "\r\n").encode("utf-16"),
            "gzip": gzip.compress(text.encode()),
            "quoted": join([f'"{cell}"' for cell in row] for row in [head, *rows]).encode(),
            "pandas": join([["", *head]] + [
                [str(i), *(cell + ".0" if cell.isdigit() else cell for cell in row)]
                for i, row in enumerate(rows)]).encode(),
            "r": join([cell or "NA" for cell in row] for row in [head, *rows]).encode(),
            "short rows": "\n".join(line.rstrip(",") for line in text.splitlines()).encode(),
            "reversed columns": join(row[::-1] for row in [head, *rows]).encode(),
            "capitals": ("My algorithm\n# a comment\n" + text.upper()).encode(),
            "sorted by rank": join([head, *sorted(rows, key=lambda row: row[0])]).encode(),
            "idle rows": (text + "3,,,,,,,\n").encode(),
        }
        expected = self.digest(text.encode())
        for name, content in forms.items():
            with self.subTest(name):
                self.assertEqual(self.digest(content), expected)
        self.assertNotEqual(self.digest(stragglar(8, 0).encode())[1], expected[1])

    def test_the_load_of_each_rank_is_printed(self):
        ring = self.table(self.built_in("ring", 4))
        self.assertRegex(self.pcollsim("schedule", ring, "--ranks", "4", "--bytes", "4000"),
                         r"\n0 to 3 +6 +6000 +6000 +1.500\n$")
        self.assertRegex(self.pcollsim("schedule", self.table(stragglar(8)), "--bytes", "7000"),
                         r"\n7 +9 +9000 +7000 +1.286\n$")


unittest.main()
