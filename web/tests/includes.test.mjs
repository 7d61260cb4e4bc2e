// Which files a link holds. This needs neither the WebAssembly build nor a browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutUnused } from "../src/includes.ts";

const OTHERS = {
  "notes.txt": "#include \"n.h\"", "n.h": "#define NEXT \"lib/c.h\"", "lib/a.h": "#include \"../n.h\"\n#include \"a.h\"",
  "lib/c.h": "", "lib/n.h": "", "never.pml": "#include \"lib/c.h\"", "f.hoa": "",
};

test("a link holds the model and what it includes", () => {
  for (const [model, options, wanted] of [
    ["init { skip }", "", []],
    ["// #include \"n.h\"\n/*\n#include \"n.h\"\n*/ init { printf(\"notes.txt\") }", "-D F=notes.txt", []],
    ["#include \"lib/a.h\"", "", ["n.h", "lib/a.h"]],
    ["#ifdef X\r\n # include /* why */ \\\r\n \"./n.h\"\r\n#endif", "", ["n.h"]],
    ["init { printf(\"/*\") }\n#include \"n.h\"\n#include NEXT", "", ["n.h", "lib/c.h"]],
    ["#include F", "-D 'F=\"lib/n.h\"'", ["lib/n.h"]],
    ["#define F F\n#include F\n#include \"../n.h\"", "", []],
    ["#include <c.h>\n#include \"n.h\"", "-Ilib", ["n.h", "lib/c.h"]],
    ["", "--refines never.pml", ["lib/c.h", "never.pml"]],
    ["", "--claim-file never.pml --claim=f.hoa", ["lib/c.h", "never.pml", "f.hoa"]]]) {
    const files = Object.entries({ "m.pml": model, ...OTHERS }).map(([name, text]) => ({ name, text }));
    assert.deepEqual(withoutUnused({ files, settings: { options } }).files.map(file => file.name), ["m.pml", ...wanted], model);
  }
});
