"""Each shape of code that `pcollsim compare` prints runs on real ranks."""
import json

from launch import pcollsim, run_checks

JOB = ["compare", "{distribution: lognormal, median: 400ms, sigma: 0.35}", "--ranks", "4"]
SHAPES = {
    "plain": (["--gradient", "1MB"], '(model, "quorum 75%")'),
    "holding": (["--gradient", "100MB"], '"quorum 75% overlap=false", backend="nccl")'),
    "bounded": (["--gradient", "1GB"], '"quorum 75% sync_period=32 max_staleness=2'),
    "local": (["--rules", "local-sgd"], "PeriodicModelAverager(period=8"),
    "hierarchical": (["--rules", "hierarchical-sgd levels=2x2/4x4"], "[(2, 2), (4, 4)]"),
}


def test_printed_code(tmp_path):
    lines = {}
    for name, (options, expected) in SHAPES.items():
        answer = pcollsim(*JOB, *options, cwd=tmp_path).splitlines()
        start = next(i for i, line in enumerate(answer)
                     if line.startswith(("pcoll_torch.", "from ")))
        lines[name] = "\n".join(answer[start:])
        assert expected in lines[name]
    (tmp_path / "lines.json").write_text(json.dumps(lines))
    run_checks("on_ranks_lines.py", 4, tmp_path)
