"""Every kind, cluster preset and key that the program knows has a row in rows.py."""
import unittest

from exceptions import is_excepted
from outcome import fault
from product import Catalogue
from rows import KINDS, PRESETS, ROWS


class Rows(unittest.TestCase):
    def test_kinds(self):
        self.assertCountEqual(Catalogue().kinds, [kind.name for kind in KINDS])

    def test_presets(self):
        self.assertCountEqual(Catalogue().presets, [preset.name for preset in PRESETS])

    def test_keys(self):
        keys = [key for key in Catalogue().keys if not is_excepted(fault("no row", key, {}))]
        self.assertCountEqual(keys, [row.key for row in ROWS])


if __name__ == "__main__":
    unittest.main()
