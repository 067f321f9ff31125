import { expect, it } from "vitest";
import type { PreflightCheckName } from "../contract.ts";
import { createPreflightBlocker, createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import { markExpectedWarnings, type TargetAndSnapshot } from "./empty-target.ts";

const words = { detail: "", todo: "", accept: "" };
const warned = (name: PreflightCheckName, reason = "gone") =>
  createPreflightWarning(name, "", { ...words, reason });
const rebuilt = { isTargetEmpty: true, origin: "same" as const, hasOwnToken: true, hasNewerSnapshot: false };

it.each<[string, PreflightCheckResult, Partial<TargetAndSnapshot>, boolean]>([
  ["lost writes of an empty target", warned("age"), {}, false],
  ["lost writes of any other", warned("age"), { isTargetEmpty: false }, true],
  ["lost writes of a newer snapshot", warned("age"), { hasNewerSnapshot: true }, true],
  ["the new ID of its own cluster", warned("same_cluster"), {}, false],
  ["the ID of a file of unknown origin", warned("same_cluster"), { origin: "unknown" }, false],
  ["a snapshot of another datacenter", warned("same_cluster"), { origin: "other" }, true],
  ["the end of the bootstrap token", warned("token"), {}, false],
  ["the end of the only known token", warned("token"), { hasOwnToken: false }, true],
  ["the tokens of another datacenter", warned("token"), { origin: "other" }, true],
  ["unknown permissions", warned("token", "unknown"), {}, true],
  ["nodes that haven't joined", warned("nodes"), {}, false],
  ["unknown members", warned("nodes", "unknown"), {}, true],
  ["Vault", warned("vault"), {}, true],
  ["another version", warned("version"), {}, true],
  ["a blocker", createPreflightBlocker("age", "", words), {}, true],
])("decides whether to ask about %s", (_, line, about, isAsked) => {
  expect(markExpectedWarnings([line], { ...rebuilt, ...about })).toEqual([
    isAsked ? line : { ...line, isExpected: true },
  ]);
});
