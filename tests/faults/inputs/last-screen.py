"""Runs a command on a terminal of 80 by 24, and prints the lines that remain above the prompt."""
import fcntl
import os
import pty
import struct
import subprocess
import sys
import termios

ours, theirs = pty.openpty()
fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 24, 80, 0, 0))
env = dict(os.environ, NO_COLOR="1", TERM="xterm", COLUMNS="80", LINES="24")
child = subprocess.Popen(sys.argv[1:], stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs, env=env)
os.close(theirs)
shown = b""
try:
    while part := os.read(ours, 4096):
        shown += part
except OSError:  # the command has closed the terminal
    pass
print("\n".join(shown.decode().replace("\r\n", "\n").rstrip("\n").split("\n")[-23:]))
sys.exit(child.wait())
