"""The last line and the exit status of a test that may leave some of its cases out."""


def conclude(passed, failed, left_out, share, slack=0):
    """The test fails unless it compared at least `share` of its cases, and at least one.

    A random sample may fall short by `slack` cases, so that a small one does not fail by chance.
    A case is left out by design, as for its size. "Skipped" is only for lack of a tool or of the shared folder.
    """
    compared, total = passed + failed, passed + failed + left_out
    if compared < max(1, share * total - slack):
        print(f"FAIL: only {compared} of {total} cases were compared; {share:.0%} are required")
        failed += 1
    print(f"{passed} passed, {failed} failed" + (f", {left_out} left out" if left_out else ""))
    return int(failed > 0)
