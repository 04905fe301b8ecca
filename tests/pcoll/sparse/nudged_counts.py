"""The kinds that nudge a threshold count among a few large elements. A plain loop counts all."""
import random
import unittest
from statistics import NormalDist, fmean, pstdev

from commands import Case, read

ELEMENTS, K, STEPS = 6000, 60, 10
# The range of gaussiank, its goal, its factor and its most corrections.
FITS = {"vgg": (3 / 4, 5 / 4, 3 / 4, 1.02, 20), "bert": (3 / 4, float("inf"), 5 / 6, 1.012, 20)}
LAWS = {"normal": lambda draws: draws.gauss(0, 1), "uniform": lambda draws: draws.uniform(-1, 1),
        "heavy": lambda draws: draws.gauss(0, 1) ** 3}


def reaching(residual, threshold):
    return [i for i, value in enumerate(residual) if abs(value) >= threshold]


def gaussiank(residual, nudging):
    low, high, goal, factor, most = FITS[nudging]
    z = NormalDist().inv_cdf(1 - K / ELEMENTS / 2)
    threshold = abs(fmean(residual)) + z * pstdev(residual)
    for _ in range(most):
        count = len(reaching(residual, threshold))
        if count < low * K:
            threshold, low = threshold / factor, goal
        elif count > high * K:
            threshold *= factor
    return reaching(residual, threshold)


class Counts(Case):
    def selected(self, gradients, **collective):
        rows = (f"{step},0,{index},{value}\n" for step, gradient in enumerate(gradients)
                for index, value in enumerate(gradient) if value)
        self.write_text("gradients.csv", "step,rank,index,value\n" + "".join(rows))
        job = {"format": 2, "ranks": 2, "steps": len(gradients), "warmup": 0,
               "gradients": {"file": "gradients.csv"}, "workload": {"compute": "1ms"},
               "collective": {"elements": ELEMENTS, "density": K / ELEMENTS, **collective}}
        self.pcollsim("run", self.write("job.yaml", job), "-o", "out", "--force")
        counts = {row["step"]: int(row["selected"]) for row in read("out/sparse.csv")
                  if row["rank"] == "0"}
        return list(counts.values())

    def test_gaussiank(self):
        for number, (law, nudging, share) in enumerate(
                (law, nudging, share) for law in LAWS for nudging in FITS for share in (1, 0.1)):
            draws = random.Random(number)
            gradients = [[round(4096 * LAWS[law](draws)) * (draws.random() < share)
                          for _ in range(ELEMENTS)] for _ in range(STEPS)]
            residual, expected = [0.0] * ELEMENTS, []
            for gradient in gradients:
                residual = [old + new for old, new in zip(residual, gradient)]
                selection = gaussiank(residual, nudging)
                expected.append(len(selection))
                for index in selection:
                    residual[index] = 0.0
            with self.subTest(law=law, nudging=nudging, share=share):
                self.assertEqual(self.selected(gradients, kind="gaussiank", nudging=nudging),
                                 expected)

    def test_oktopk_raises_its_threshold_at_most_five_times(self):
        first = [1000] * K + [0] * (ELEMENTS - K)
        for spacing in 0.3, 1, 4:
            second = [1000.05 + spacing * i for i in range(3 * K)] + [0] * (ELEMENTS - 3 * K)
            counts = [len(reaching(second, 1000 * 1.03 ** raises)) for raises in range(6)]
            expected = next((count for count in counts if count <= 4 / 3 * K), counts[-1])
            self.assertEqual(self.selected([first, second], kind="oktopk"), [K, expected])


unittest.main()
