import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import * as ts from "typescript/ast";
import { toRepoPath } from "../paths.ts";
import { createFailedResult, createPassedResult, type TestResult } from "../tests/test-reports.ts";
import { findUnclearNames } from "./ordinary-names.ts";
import { parseSource } from "./parse-source.ts";

type Rule = { phrase: RegExp; use: string };

/** Phrases that readers have to decode, and the usual words. Only phrases that mean nothing else in this product. */
const glossary = [
  ["(?:the|a|this|each|last|other) take|the takes", "snapshot"],
  ["by (?:itself|themselves)", "automatically"],
  ["by hand", "manually"],
  ["alarms?", "alert"],
  ["who is told|nobody is told", "notification channel"],
  ["dead man's switch", "heartbeat"],
  ["away from here", "off-host, destination"],
  ["recover(?:ed|ing)? a part|part recovered", "partial restore"],
  ["way back|returns? to the safety snapshot", "roll back, rollback"],
  ["(?:take|takes|taken|taking|took) back", "undo"],
  ["drill it|proven restore|prove it", "run drill, restore proven"],
  ["second person|somebody else", "approval, someone else"],
  ["(?:its|their|the) makers?", "creator"],
  ["second factor|sign-in codes?", "two-factor authentication"],
  // "failed to read snapshot hashes" is Consul's own sentence.
  ["(?<!scrypt |snapshot )hashes", "checksums"],
  ["too old to rely on", "expired, out of date"],
  ["in (?:the )?clear", "not encrypted"],
  ["newest(?! first)", "latest"],
  ["custody", "activity"],
  ["the watch", "monitoring"],
  ["this machine", "the Snapkeep host"],
  ["least age", "minimum age"],
  ["under way", "in progress"],
  ["snapkeep's (?:own )?records", "database"],
  ["(?<!recovery\\s+point\\s+)objectives?", "RPO"],
  ["would be lost with|only from this host", "off-host copy"],
  ["a leader needs", "quorum"],
  ["freshness", "staleness"],
  ["restore (?:only a )?part(?=…)", "Restore selected…"],
  ["full diff", "Compare with now"],
].map(toRule);

/** The code's names for things. The manual and the log can use them, but pages and messages say what happened. */
const jargon = [
  ['(?<![."])verdicts?|headlines?', "status, result"],
  ["live checks?", "the check for deleted keys"],
  ["young(?:er|est)?", "new, recent"],
  ["routine", "expected, normal"],
  ["usual number", "the count itself"],
  ["read back", "verified"],
].map(toRule);

/** Words in comments that hide who acts. */
const commentGlossary = [
  ["somebody|anybody|everybody|whoever|whomever", "the user, the caller, another program"],
  ["by (?:itself|themselves)", "automatically, on its own"],
  ["under way", "in progress"],
].map(toRule);

/** Words that no exported name contains. Fields, tables and addresses keep theirs, because programs read them. */
const nameGlossary = [
  ["places?", "what it is: scope, datacenter, driver, path, range"],
  ["alarms?", "alert"],
  ["person|people", "user"],
  ["agree", "approve"],
  ["sealed", "encrypted"],
  ["recover(?:y|ies)(?! (?:codes?|key|kit|text))", "partial restore"],
  ["custody", "activity"],
  ["throwaway", "temp Consul"],
  ["away", "off-host, remote only"],
  ["doors?", "entry point"],
  ["rooms?", "disk space, fixture"],
].map(toRule);

function toRule([phrase = "", use = ""]: string[]): Rule {
  return { phrase: new RegExp(`\\b(?:${phrase.replaceAll(" ", "[\\s*/]+")})\\b`, "gi"), use };
}

const comments = /^\s*(?:\/\*[\s\S]*?\*\/|\/\/.*$)/gm;
/** `snapshot.take` or `GET /api/v1/custody`: a name for programs keeps its words. */
const isName = (text: string): boolean => /^["'`]?(?:[A-Z]+ \/)?[^\sA-Z]*$/.test(text);
/** Outside of `app`, a text that begins in lower case is usually a log message or the name of a worker. */
const isLogText = (text: string): boolean => /^["'`][a-z]/.test(text);
const isText = (node: ts.Node): boolean =>
  ts.isStringLiteralLikeNode(node) ||
  ts.isTemplateHead(node) ||
  ts.isTemplateMiddleOrTemplateTail(node) ||
  ts.isJsxText(node);

/** Every phrase of the glossary in the string literals and the JSX text of a file: where it is, and what to write. */
export function findOldWordsInCode(file: string, source: string): string[] {
  // Parsing takes most of the time, and few files need it.
  const code = source.replaceAll(comments, "");
  const rules = file.startsWith("scripts") ? glossary : [...glossary, ...jargon];
  const near = rules.filter(({ phrase }) => code.search(phrase) !== -1);
  if (near.length === 0) return [];
  const parsed = parseSource(file, source);
  const faults: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) || ts.isImportDeclaration(node)) return;
    if (isText(node)) {
      const start = node.getStart(parsed);
      const text = source.slice(start, node.end);
      const applies = (rule: Rule) => !jargon.includes(rule) || file.startsWith("app") || !isLogText(text);
      for (const { phrase, use } of isName(text) ? [] : near.filter(applies))
        for (const { 0: old, index } of text.matchAll(phrase)) {
          const { line } = parsed.getLineAndCharacterOfPosition(start + index);
          faults.push(`${file}:${line + 1} "${old.replaceAll(/\s+/g, " ")}": use ${use}`);
        }
    }
    node.forEachChild(visit);
  };
  visit(parsed);
  return faults;
}

const codeInPage = /```[\s\S]*?```|`[^`\n]*`/g;

/** Every phrase of the glossary in the text of a page or a sample. Only pages explain real hashes. */
export function findOldWordsInPage(file: string, page: string): string[] {
  const text = page.replaceAll(codeInPage, (code) => code.replaceAll(/[^\n]/g, " "));
  return glossary.flatMap(({ phrase, use }) =>
    [...text.matchAll(phrase)]
      .filter(({ 0: old }) => old !== "hashes")
      .map(({ 0: old, index }) => `${file}:${text.slice(0, index).split("\n").length} "${old}": use ${use}`),
  );
}

/** Finds words in comments that don't say who acts. */
export function findVagueComments(file: string, source: string): string[] {
  return [...source.matchAll(comments)].flatMap(({ 0: comment, index: start }) =>
    commentGlossary.flatMap(({ phrase, use }) =>
      [...comment.matchAll(phrase)].map(({ 0: word, index }) => {
        const line = source.slice(0, start + index).split("\n").length;
        return `${file}:${line} "${word.replaceAll(/[\s*/]+/g, " ")}" in a comment: use ${use}`;
      }),
    ),
  );
}

const exportedNames = /^export (?:default )?(?:async )?(?:function\*?|const|class|type|interface) (\w+)/gm;

/** Finds exported names with a word that users don't read. */
export function findOldNames(file: string, source: string): string[] {
  return [...source.matchAll(exportedNames)].flatMap(({ 1: name = "", index }) => {
    const words = name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, " ");
    return nameGlossary
      .filter(({ phrase }) => words.search(phrase) !== -1)
      .map(({ use }) => `${file}:${source.slice(0, index).split("\n").length} the name ${name}: use ${use}`);
  });
}

/** Tests contain old texts, but their comments are checked, too. */
const isTest = (file: string): boolean => /\.(?:test|spec)\.\w+$/.test(file);
const hasCheckedNames = (file: string): boolean =>
  /^(?:app|core|server|scripts)\b/.test(file) && !isTest(file);
/** Has the released wording of texts that it converts. */
const releasedTexts = path.join("core", "runtime", "database", "old-requests.ts");
const isRead = (file: string): boolean =>
  /\.(?:tsx?|mjs)$/.test(file) &&
  !file.includes(path.join("db", "generated")) &&
  !path.basename(file).startsWith("plain-words.");

const listFiles = (folders: string[], isWanted: (file: string) => boolean): string[] =>
  folders.flatMap((folder) =>
    readdirSync(toRepoPath(folder), { recursive: true, encoding: "utf8" })
      .map((file) => path.join(folder, file))
      .filter(isWanted),
  );

/**
 * Checks the pages, the API, the command line, the server and the scripts, the comments and exported names of all code,
 * and the manual with its samples.
 */
export function checkWording(name: string): TestResult {
  const manual = [
    "README.md",
    "CONTRIBUTING.md",
    ...listFiles(["docs", "core", "testing"], (file) => file.endsWith(".md")),
    ...listFiles(["deploy"], (file) => statSync(toRepoPath(file)).isFile()),
  ];
  const inManual = manual.flatMap((file) => findOldWordsInPage(file, readFileSync(toRepoPath(file), "utf8")));
  const inCode = listFiles(["app", "core", "server", "scripts", "testing", "e2e"], isRead).flatMap((file) => {
    const source = readFileSync(toRepoPath(file), "utf8");
    const isShown = !isTest(file) && file !== releasedTexts && !/^(?:testing|e2e)/.test(file);
    return [
      ...(isShown ? findOldWordsInCode(file, source) : []),
      ...findVagueComments(file, source),
      ...findOldNames(file, source),
      ...(hasCheckedNames(file) ? findUnclearNames(file, source) : []),
    ];
  });
  const faults = [...inManual, ...inCode];
  return faults.length === 0 ? createPassedResult() : createFailedResult(name, faults.join("\n"));
}
