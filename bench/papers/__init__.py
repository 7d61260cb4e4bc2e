"""The experiments of the five papers: a module for each paper, `runs` to measure and `report` to show."""
