#!/usr/bin/env python3
"""Runs the comparisons of activities.py on models in files. The arguments are those of engines_files.py."""
import sys
import zlib

import activities
import engines_files


class FileActivities(engines_files.FileEngines, activities.Activities):
    scales = [10000, 1000, 300]

    def compare(self):
        seed = zlib.crc32(self.model.text.encode())
        self.notes.add(self.plain(safety=True)["verdict"])
        self.compare_cores(seed, [], True)
        if self.model.suffix == ".pml":
            self.compare_cores(seed + 1, ["--no-deadlock"], not self.model.has_claims)


if __name__ == "__main__":
    sys.exit(engines_files.main(FileActivities))
