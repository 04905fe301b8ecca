"""The user's locale chooses the characters of the output, and changes no answer."""
import os
import random
import string
import subprocess
import sys
import unittest
from unittest import mock

import commands

# In Turkish, the small letter of I is a dotless i, and the capital of i has a dot.
LETTERS = [(small, small - 32) for small in range(ord("a"), ord("z") + 1) if small != ord("i")]
LETTERS += [(ord("i"), 0x130), (0x131, ord("I"))]


def pairs(items):
    return ";".join(f"(<U{one:04X}>,<U{other:04X}>)" for one, other in items)


class Turkish(commands.Case):
    def setUp(self):
        super().setUp()
        self.write_text("characters", "<code_set_name> UTF-8\n<mb_cur_max> 6\nCHARMAP\n" + "".join(
            f"<U{code:04X}> " + "".join(f"\\x{byte:02x}" for byte in chr(code).encode()) + "\n"
            for code in [*range(128), 0x130, 0x131]) + "END CHARMAP\n")
        classes = {"upper": string.ascii_uppercase + "İ", "lower": string.ascii_lowercase + "ı",
                   "digit": string.digits, "xdigit": string.hexdigits, "space": string.whitespace,
                   "blank": " \t", "punct": string.punctuation}
        self.write_text("letters", "\n".join([
            "LC_CTYPE", *(f"{name} {';'.join(f'<U{ord(one):04X}>' for one in members)}"
                          for name, members in classes.items()),
            f"toupper {pairs(LETTERS)}", f"tolower {pairs(pair[::-1] for pair in LETTERS)}",
            "END LC_CTYPE", ""]))
        subprocess.run(["localedef", "-c", "-f", "./characters", "-i", "./letters", "./tr"],
                       capture_output=True)

    def in_locale(self, name, *arguments):
        with mock.patch.dict(os.environ, LOCPATH=f"{os.getcwd()}:/usr/lib/locale", LC_ALL="",
                             LC_CTYPE=name):
            return self.told(*arguments)

    def test_a_capital_i_in_a_log_is_an_i(self):
        probe = ("import ctypes, locale; locale.setlocale(locale.LC_CTYPE, 'tr'); "
                 "print(ctypes.CDLL(None).towlower(ord('I')))")
        self.assertEqual(subprocess.check_output([sys.executable, "-c", probe],
                                                 env={"LOCPATH": os.getcwd()}), b"%d\n" % 0x131)
        draw = random.Random(1)
        self.write_text("log.csv", "Rank,Step,Input time (ms),Compute time (ms)\n" + "".join(
            f"{rank},{step},{draw.expovariate(1 / 30):.2f},{draw.gauss(50, 1):.2f}\n"
            for step in range(60) for rank in range(4)))
        command = ["compare", "log.csv", "--gradient=10MB", "--rules=solo", "--seeds=1"]
        expected = self.in_locale("C.UTF-8", *command)
        self.assertIn("█", expected)
        self.assertEqual(self.in_locale("tr", *command), expected)


if __name__ == "__main__":
    unittest.main()
