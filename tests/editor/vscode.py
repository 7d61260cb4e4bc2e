#!/usr/bin/env python3
"""The extension of build/cairn.vsix in code-server, through Chromium, with keys and a mouse.

CODE_SERVER names the program, if it is not on the PATH. Screenshots go to the folder PICTURES, if that is set.
"""

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

from clients import main

import browser

SECONDS = 90
CONTROL = 2


class Workbench(browser.Browser):
    def open(self, page):
        self.do("Page.navigate", url=page)

    def first_value(self, expression):
        """Waits until the expression gives something that is not false."""
        end = time.monotonic() + SECONDS
        while not (value := self.value(f"(() => {{ try {{ return {expression}; }} catch {{ return false; }} }})()")):
            if time.monotonic() > end:
                self.keep("failure")
                raise TimeoutError(expression)
            time.sleep(0.1)
        return value

    def until(self, expression):
        self.first_value(f"!!({expression})")

    def click(self, element):
        """An element that was found may be gone for a moment, since the editor draws it anew."""
        self.click_at(self.first_value(browser.middle_of(element)))

    def find(self, selector, text=""):
        """Waits for a visible element with this text, and returns the expression for it."""
        element = (
            f"[...document.querySelectorAll({json.dumps(selector)})].find(e => e.offsetWidth > 0 && "
            f"e.textContent.replaceAll('\\u00a0', ' ').includes({json.dumps(text)}))"
        )
        self.until(element)
        return element

    def press(self, key, code, modifiers=0):
        for kind in "rawKeyDown", "keyUp":
            self.do(
                "Input.dispatchKeyEvent",
                type=kind,
                key=key,
                code=key if len(key) > 1 else "Key" + key.upper(),
                windowsVirtualKeyCode=code,
                modifiers=modifiers,
            )

    def pick(self, typed, entry):
        """Chooses a file, a line or a command in the quick input."""
        self.press("F1", 112)
        self.until("document.activeElement.closest('.quick-input-widget')")
        self.press("a", 65, CONTROL)
        self.type(typed)
        self.find(".quick-input-list .monaco-list-row.focused", entry)
        self.press("Enter", 13)

    def keep(self, name):
        if "PICTURES" in os.environ:
            self.picture(Path(os.environ["PICTURES"], name + ".png"))


@contextlib.contextmanager
def workbench(t, model, is_trusted=True, program=None):
    server = os.environ.get("CODE_SERVER") or shutil.which("code-server")
    package = Path(t.source, "build/cairn.vsix").resolve()
    browser.need(t)
    if server is None or not package.exists():
        t.skip("code-server is not installed" if server is None else "there is no build/cairn.vsix")
    for name in "data/User", "data/Machine", "models":
        (t.folder / name).mkdir(parents=True)
    t.file("data/Machine/settings.json", json.dumps({"cairn.path": program or t.cairn}))
    t.file("models/lock.pml", model)
    t.file(
        "data/User/settings.json",
        json.dumps(
            {
                "workbench.startupEditor": "none",
                "files.autoSave": "off",
                "editor.minimap.enabled": False,
                "security.workspace.trust.startupPrompt": "never",
                "workbench.secondarySideBar.defaultVisibility": "hidden",
                "chat.disableAIFeatures": True,
                "extensions.autoUpdate": False,
                "extensions.autoCheckUpdates": False,
                "telemetry.telemetryLevel": "off",
            }
        ),
    )
    words = [server, "--user-data-dir", "data", "--extensions-dir", "extensions"]
    more = {"cwd": t.folder, "env": dict(t.environment, HOME=str(t.folder), EXTENSIONS_GALLERY="{}"), "text": True}
    # conda-forge's code-server takes Node.js from the PATH, and needs the version that is installed beside it.
    more["env"]["PATH"] = f"{Path(server).parent}{os.pathsep}{more['env']['PATH']}"
    subprocess.run([*words, "--install-extension", package], check=True, capture_output=True, **more)
    words += ["--auth", "none", "--bind-addr", "127.0.0.1:0", "--disable-telemetry", "--disable-update-check"]
    process = subprocess.Popen(
        words + ["--disable-workspace-trust"] * is_trusted,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
        **more,
    )
    try:
        address = next(m[0] for line in process.stdout if (m := re.search(r"http://127\.0\.0\.1:\d+", line)))
        with Workbench(f"{address}/?folder={t.folder}/models", 1280, 760) as w:
            w.click(w.find(".explorer-item", "lock.pml"))
            w.find(".view-line", "bool busy")
            yield w
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def lock(t):
    text = Path(t.source, "models/lock.pml").read_text()
    return re.sub(r"#ifdef FIXED.*#else\n|#endif\n", "", text[text.index("bool busy"):], flags=re.S)


def check_from_a_typing_mistake_to_stepping_backwards(t):
    with workbench(t, lock(t).replace("inside--", "insid--")) as w:
        w.find(".squiggly-error")
        w.pick(">Problems: Focus on Problems View", "Problems")
        w.find(".markers-panel .monaco-list-row", "undeclared name 'insid'")
        w.keep("mistake")
        w.pick(":10:11", "line 10")
        w.type("e")
        w.until("!document.querySelector('.squiggly-error')")
        w.click(w.find(".codelens-decoration a", "Check lock.pml"))
        w.find(".markers-panel .monaco-list-row", "violated: assertion: inside == 1")
        w.find(".codelens-decoration a", "Show as a page")
        w.keep("violation")
        w.click(w.find(".codelens-decoration a", "Debug counterexample"))
        w.find(".debug-call-stack .monaco-list-row", "after step 9 of 9")
        w.keep("error")
        for step in 8, 7, 6:
            w.click(w.find(".debug-toolbar .codicon-debug-step-back"))
            w.find(".debug-call-stack .monaco-list-row", f"after step {step} of 9")
        w.find(".debug-variables .monaco-list-row", "0 -> 1")  # the rows stop moving when they show this step
        w.click(w.find(".debug-variables .monaco-list-row", "Globals"))
        w.find(".debug-variables .monaco-list-row", "busy")
        w.pick(">Notifications: Clear All Notifications", "Clear All")
        w.until("!document.querySelector('.notification-toast')")
        w.keep("editor")
        w.click(w.find(".debug-toolbar .codicon-debug-stop"))
        w.click(w.find(".codelens-decoration a", "Show as a page"))
        w.find(".tab", "lock.trail")
        w.find("iframe.webview.ready")
        time.sleep(2 * ("PICTURES" in os.environ))
        w.keep("page")


def check_f5_replays_the_violation_that_leads(t):
    """The lasso is found first, so lock.trail is not the assertion's."""
    chain = Path(t.source, "tests/faults/inputs/chain-polling-master.pml").read_text()
    with workbench(t, "bool busy;\n#define BUG\n" + chain) as w:
        w.click(w.find(".codelens-decoration a", "Check lock.pml"))
        w.find(".notification-toast", "violated: assertion")
        assert (t.folder / "models/lock.safety.trail").exists()
        w.press("F5", 116)
        w.find(".debug-call-stack .monaco-list-row", "node[2] after step")
        w.find(".zone-widget", "assertion: v == applied")
        w.keep("leading")


def check_an_untrusted_workspace_runs_nothing(t):
    t.file("spy", '#!/bin/sh\ntouch "$0.ran"\n')
    os.chmod(t.folder / "spy", 0o755)
    with workbench(t, lock(t), is_trusted=False, program=str(t.folder / "spy")) as w:
        w.pick(">Cairn: Check the Model", "Check the Model")
        w.find(".monaco-dialog-box, .notification-toast", "runs nothing in an untrusted workspace")
        w.until("new Set([...document.querySelectorAll('.view-line span span')].map(e => e.className)).size > 4")
        assert not (t.folder / "spy.ran").exists()


def check_it_says_what_to_do_without_the_program(t):
    with workbench(t, lock(t), program="no-such-cairn") as w:
        w.find(".notification-toast", '"no-such-cairn" was not found')


if __name__ == "__main__":
    sys.exit(main(globals()))
