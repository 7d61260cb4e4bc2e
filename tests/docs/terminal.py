"""The transcripts of the manual that show a terminal: blocks that are fenced as ```terminal."""

import fcntl
import os
import pty
import re
import struct
import subprocess
import termios

COLUMNS, ROWS = 80, 24


def is_terminal_block(text, number):
    """Of the block whose first line has this number."""
    return text.split("\n")[number - 2] == "```terminal"


def shown_by(command, **more):
    """The status of a shell command, and the text that it leaves on a terminal."""
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", ROWS, COLUMNS, 0, 0))
    more["env"] = {name: value for name, value in more["env"].items() if name not in ("COLUMNS", "LINES")}
    shown = b""
    with subprocess.Popen(["bash", "-c", command], stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs,
                          **more) as process:
        os.close(theirs)
        try:
            while part := os.read(ours, 65536):
                shown += part
        except OSError:  # the command has closed the terminal
            pass
    os.close(ours)
    lines = re.sub(r"\x1b\[[0-9;]*[A-Za-z]", "", shown.decode()).split("\r\n")
    return process.returncode, "\n".join(line.rsplit("\r", 1)[-1] for line in lines)


def restore_omitted(real, printed):
    """The lines of the page, in which each "..." is replaced by the real lines that it stands for. The next line of the
    page must be exact."""
    restored = []
    for i, line in enumerate(printed):
        if line.strip() != "...":
            restored.append(line)
        elif i + 1 == len(printed) or printed[i + 1] in real[len(restored):]:
            restored += real[len(restored):None if i + 1 == len(printed) else real.index(printed[i + 1], len(restored))]
    return restored
