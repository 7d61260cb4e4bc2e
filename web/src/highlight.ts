// Highlights Promela and DVE with the patterns of the extension for VS Code, which are TextMate grammars.
import { StreamLanguage, type StringStream } from "@codemirror/language";
import dve from "../../editors/vscode/syntaxes/dve.json";
import promela from "../../editors/vscode/syntaxes/promela.json";

interface Pattern {
  match?: string;
  name?: string;
  include?: string;
}

/** By the start of a scope's name. */
const TOKENS = Object.entries({
  "comment": "comment", "string": "string", "constant": "number", "storage": "typeName", "entity": "labelName",
  "keyword.control.directive": "meta", "keyword": "keyword", "support": "keyword", "variable": "keyword",
});

function define(patterns: Pattern[]): StreamLanguage<{ isInComment: boolean }> {
  const rules = [...promela.repository.common.patterns, ...patterns].flatMap(({ match, name }: Pattern) =>
    match && name ? [{ pattern: new RegExp(match, "y"), token: TOKENS.find(([start]) => name.startsWith(start))?.[1] }] : []);

  function token(stream: StringStream, state: { isInComment: boolean }): string | null {
    if (state.isInComment || stream.match("/*")) {
      state.isInComment = !stream.match(/^.*?\*\//);
      if (state.isInComment) stream.skipToEnd();
      return "comment";
    }
    for (const rule of rules) {
      rule.pattern.lastIndex = stream.pos;
      if (rule.pattern.test(stream.string)) {
        stream.pos = rule.pattern.lastIndex;
        return rule.token ?? null;
      }
    }
    if (!stream.eatWhile(/\w/)) stream.next();
    return null;
  }

  return StreamLanguage.define({ token, startState: () => ({ isInComment: false }), languageData: { commentTokens: { line: "//" } } });
}

const PROMELA = define(promela.patterns), DVE = define([{ match: "\\bprocess\\b", name: "storage" }, ...dve.patterns]);

export function languageOf(model: string): typeof PROMELA {
  return /\.dve$/i.test(model) ? DVE : PROMELA;
}
