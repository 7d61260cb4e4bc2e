"""Minimal clients of `cairn lsp` and `cairn dap`, for the tests of the protocols."""

import json
import os
import select
import subprocess
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "cli"))
from harness import large, main  # noqa: E402,F401

SECONDS = 100


def frame(message):
    body = json.dumps(message, ensure_ascii=False).encode()
    return b"Content-Length: %d\r\n\r\n%s" % (len(body), body)


class Peer:
    """A server, and the messages from it that no test has asked for yet."""

    def __init__(self, t, command):
        self.t, self.rest, self.unread, self.number = t, b"", [], 0
        self.process = t.start(command, stdin=subprocess.PIPE, stderr=None)

    def write(self, data):
        self.process.stdin.write(data)
        self.process.stdin.flush()

    def read(self):
        end = time.monotonic() + SECONDS
        while True:
            head, gap, body = self.rest.partition(b"\r\n\r\n")
            length = int(head.removeprefix(b"Content-Length: ")) if gap else None
            if gap and len(body) >= length:
                self.rest = body[length:]
                return json.loads(body[:length].decode())
            assert select.select([self.process.stdout], [], [], max(0, end - time.monotonic()))[
                0
            ], "the server is silent"
            more = os.read(self.process.stdout.fileno(), 1 << 20)
            assert more, f"the server has ended with status {self.process.wait()}"
            self.rest += more

    def wait(self, wanted):
        while not any(map(wanted, self.unread)):
            self.unread.append(self.read())
        return self.unread.pop(next(i for i, message in enumerate(self.unread) if wanted(message)))


class Editor(Peer):
    def __init__(self, t, capabilities=None, **settings):
        super().__init__(t, "lsp")
        self.diagnostics, self.version = {}, 0
        if capabilities is not False:
            self.ask("initialize", capabilities=capabilities or {}, initializationOptions=settings)
            self.tell("initialized")

    def read(self):
        message = super().read()
        if message.get("method") == "textDocument/publishDiagnostics":
            self.diagnostics[message["params"]["uri"]] = message["params"]["diagnostics"]
        return message

    def tell(self, method, **params):
        self.write(frame({"jsonrpc": "2.0", "method": method, "params": params}))

    def begin(self, method, **params):
        self.number += 1
        self.write(frame({"jsonrpc": "2.0", "id": self.number, "method": method, "params": params}))
        return self.number

    def response(self, number):
        return self.wait(lambda m: "method" not in m and m["id"] == number)

    def ask(self, method, **params):
        response = self.response(self.begin(method, **params))
        assert "error" not in response, response
        return response["result"]

    def uri(self, name):
        return (self.t.folder / name).as_uri()

    def settle(self):
        """A request makes the server publish what is due."""
        self.response(self.begin("$/nothing"))
        self.unread = [m for m in self.unread if m.get("method") != "textDocument/publishDiagnostics"]

    def shown(self, name):
        """The diagnostics of a file as (line from 1, severity, message)."""
        self.settle()
        return [
            (d["range"]["start"]["line"] + 1, d["severity"], d["message"])
            for d in self.diagnostics.get(self.uri(name), [])
        ]

    def open(self, name, text):
        self.tell(
            "textDocument/didOpen",
            textDocument={"uri": self.uri(name), "languageId": "promela", "version": 0, "text": text},
        )
        return self.shown(name)

    def change(self, name, text):
        self.version += 1
        self.tell(
            "textDocument/didChange",
            textDocument={"uri": self.uri(name), "version": self.version},
            contentChanges=[{"text": text}],
        )
        return self.shown(name)

    def close(self, name):
        self.tell("textDocument/didClose", textDocument={"uri": self.uri(name)})

    def at(self, method, name, line=1, character=0, **more):
        return self.ask(
            "textDocument/" + method,
            textDocument={"uri": self.uri(name)},
            position={"line": line - 1, "character": character},
            **more,
        )

    def check(self, name, *claim):
        return self.ask("workspace/executeCommand", command="cairn.check", arguments=[self.uri(name), *claim])[
            "verdict"
        ]

    def end(self):
        self.ask("shutdown")
        self.tell("exit")
        assert self.process.wait(SECONDS) == 0


class Debugger(Peer):
    def __init__(self, t, **initial):
        super().__init__(t, "dap")
        self.stop = None
        assert self.ask("initialize", adapterID="cairn", **initial)["supportsStepBack"]

    def respond(self, command, **arguments):
        self.number += 1
        self.write(frame({"seq": self.number, "type": "request", "command": command, "arguments": arguments}))
        return self.wait(lambda m: m.get("request_seq") == self.number)

    def ask(self, command, **arguments):
        response = self.respond(command, **arguments)
        assert response["success"], response
        return response.get("body")

    def launch(self, breakpoints=(), **arguments):
        self.ask("launch", **arguments)
        self.wait(lambda m: m.get("event") == "initialized")
        self.breakpoints = self.ask(
            "setBreakpoints",
            source={"path": str(self.t.folder / arguments["model"])},
            breakpoints=[{"line": line} for line in breakpoints],
        )["breakpoints"]
        return self.go("configurationDone")

    def go(self, command, **arguments):
        """Returns the reason of the stop, and the name and line of the frame in focus."""
        self.ask(command, **arguments)
        self.stop = self.wait(lambda m: m.get("event") == "stopped")["body"]
        self.frame = self.ask("stackTrace", threadId=self.stop["threadId"])["stackFrames"][0]
        return self.stop["reason"], self.frame["name"], self.frame["line"]

    def scope(self, name):
        scope = next(s for s in self.ask("scopes", frameId=self.frame["id"])["scopes"] if s["name"].startswith(name))
        return {
            v["name"]: v["value"]
            for v in self.ask("variables", variablesReference=scope["variablesReference"])["variables"]
        }

    def value(self, expression):
        response = self.respond("evaluate", expression=expression, frameId=self.frame["id"])
        return response["body"]["result"] if response["success"] else "error: " + response["message"]

    def output(self):
        text = "".join(m["body"]["output"] for m in self.unread if m.get("event") == "output")
        self.unread = []
        return text

    def end(self):
        self.ask("disconnect")
        assert self.process.wait(SECONDS) == 0
