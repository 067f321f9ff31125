import { expect, it } from "vitest";
import { type PreflightCheckName, preflightNames } from "../names.ts";
import { findStoppingWarnings, type WarningAcceptance } from "./acceptance.ts";
import { createPassedCheck, createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";

const warned = (name: PreflightCheckName, reason = "gone") =>
  createPreflightWarning(name, "", { detail: "", todo: "", accept: "", reason });
const usual = { accepted: [], isStrict: false, isTargetEmpty: false, hasTokenAfter: false };
const rebuilt = { isTargetEmpty: true, hasTokenAfter: true };

it("only six warnings stop nothing", () => {
  const passing = preflightNames.filter((name) => findStoppingWarnings([warned(name)], usual).length === 0);
  expect(passing).toEqual(["servers", "age", "sessions", "nodes", "others", "node_ids"]);
});

it.each<[string, PreflightCheckResult, Partial<WarningAcceptance>, boolean]>([
  ["a check that has passed", createPassedCheck("fewer", ""), { isStrict: true }, false],
  ["an accepted warning", warned("fewer"), { accepted: ["fewer"], isStrict: true }, false],
  ["a warning beside an accepted one", warned("fewer"), { accepted: ["age"] }, true],
  ["a routine warning of a strict caller", warned("age"), { isStrict: true }, true],
  ["a warning that empty servers always have", { ...warned("origin"), isExpected: true }, {}, false],
  ["the same for a strict caller", { ...warned("origin"), isExpected: true }, { isStrict: true }, true],
  ["a bootstrap token that another token follows", warned("token"), rebuilt, false],
  ["a bootstrap token that none follows", warned("token"), { isTargetEmpty: true }, true],
  [
    "a token that the primary datacenter sends again",
    warned("token", "replicated"),
    { isTargetEmpty: true },
    false,
  ],
  ["the token of servers with data", warned("token"), { hasTokenAfter: true }, true],
  ["a token with unknown permissions", warned("token", "unknown"), rebuilt, true],
  ["another warning on empty servers", warned("vault"), rebuilt, true],
])("decides whether a restore stops for %s", (_, line, acceptance, isStopped) => {
  expect(findStoppingWarnings([line], { ...usual, ...acceptance })).toEqual(isStopped ? [line] : []);
});
