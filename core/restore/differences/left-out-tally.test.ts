import { expect, it } from "vitest";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import type { LeftOutReason } from "./contract.ts";
import { createLeftOutTally } from "./left-out-tally.ts";

function tallyOf(reason: LeftOutReason, kind: DifferenceLine["kind"], name: string) {
  const id = kind === "kv" ? Buffer.from(name).toString("base64url") : name;
  const rest = { typeName: "", ns: "", churn: false, parts: [], before: null, after: null };
  const tally = createLeftOutTally(() => name);
  tally.add({ reason, lostLine: { kind, id, change: "changed", ...rest } });
  return tally.result().leftOut;
}

it.each([
  ["vault", "kv", "vault/logical/db-password"],
  ["catalog", "service", "external/billing"],
] as const)("names a lost write that it leaves out: %s, %s, %s", (reason, kind, name) => {
  expect(tallyOf(reason, kind, name)).toEqual([{ reason, count: 1, lost: { count: 1, names: [name] } }]);
});

it.each([
  ["vault", "kv", "vault/core/lock"],
  ["vault", "kv", "vault/core/leader/1f0c"],
  ["locks", "kv", "jobs/lock"],
  ["catalog", "service", "server-2/consul"],
  ["catalog", "check", "server-2/serfHealth"],
] as const)("only counts a record that its owner writes again: %s, %s, %s", (reason, kind, name) => {
  expect(tallyOf(reason, kind, name)).toEqual([{ reason, count: 1 }]);
});
