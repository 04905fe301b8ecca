"""Parameter servers train on stale weights, and like sync if they wait for all ranks."""
import unittest

from commands import constant, read
from jobs import RANKS, SERVER, ServerCase, job, training


class Training(ServerCase):
    def losses(self, kind, train, compute=None, **collective):
        self.simulate(job(kind, compute, train=train, collective={"type": "float64", **collective}))
        return [float(row["loss"]) for row in read("result/training.csv")]

    def test_waiting_for_all_ranks_trains_like_sync(self):
        train = training(epochs=4, eval_every=1, momentum=0.5, decay=0.5, decay_every=10)
        expected = self.losses("sync", train, flush=False)
        self.assertLess(expected[-1], expected[0] / 2)
        for ours, theirs in zip(self.losses(SERVER, train, arrivals=RANKS, servers=3), expected,
                                strict=True):
            self.assert_near(ours, theirs, 1e-12)

    def test_gradients_are_those_of_stale_weights(self):
        """With equal compute times, the first P updates use gradients of the first weights. They
        add up to the first step of sync. The next gradients have seen only some of them."""
        train = training(epochs=1, rate=0.1)
        expected = self.losses("sync", {**train, "eval_every": 1})
        losses = self.losses(SERVER, {**train, "eval_every": RANKS}, compute=constant("1s"))
        self.assert_near(losses[0], expected[0], 1e-12)
        self.assertGreater(abs(losses[1] / expected[1] - 1), 0.01)

    def test_the_rate_decays_with_the_gradients_applied(self):
        """Learning stops after one epoch, which is 8 steps of sync and 32 updates."""
        train = training(epochs=2, eval_every=1, decay=1e-30, decay_every=8)
        losses = self.losses(SERVER, train, arrivals=2)
        self.assertEqual(len(losses), 64)
        self.assertEqual(len(set(losses[:32])), 32)
        self.assertEqual(set(losses[31:]), {losses[31]})

    def test_the_run_ends_with_the_update_that_reaches_the_target(self):
        train = training(epochs=8, eval_every=4)
        losses = self.losses(SERVER, train, arrivals=2)
        target = 1.5 * losses[-1]
        reached = next(i for i, loss in enumerate(losses) if loss <= target)
        self.assertEqual(self.losses(SERVER, {**train, "target_loss": target}, arrivals=2),
                         losses[:reached + 1])
        [summary] = read("result/summary.csv")
        self.assertEqual(int(summary["steps"]), 4 * (reached + 1))
        self.assert_near(summary["time_to_target_s"],
                         float(read("result/training.csv")[-1]["time_s"]), 1e-9)


unittest.main()
