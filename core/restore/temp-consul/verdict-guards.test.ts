import { expect, it } from "vitest";
import { AppError } from "#core/kernel/errors.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import type { TempConsulReport } from "./contract.ts";
import { isEndedByHost } from "./failure.ts";
import type { TempConsulProcess } from "./process.ts";
import { judgeDrillReport, runDrillInTempConsul } from "./run.ts";
import { assertConsulNotTooOld } from "./too-old.ts";

it.each([
  [2, "passed"],
  [1, "differs"],
])("if all records match and %i of two keys read back equal, the result is %s", (sampledEqual, outcome) => {
  const report: Partial<TempConsulReport> = {
    matches: true,
    equal: 2,
    lost: 0,
    byConsul: [],
    kinds: [],
    sampledKeys: 2,
    sampledEqual,
  };
  expect(judgeDrillReport(report as TempConsulReport, "1.21.0").outcome).toBe(outcome);
});

it.each([
  ["panic: failed to restore snapshot", null, false],
  ["panic: no space left on device", null, true],
  ["", "SIGKILL", true],
])(
  "if Consul ends with the log %j and the signal %s, the host is the reason, and not the archive: %s",
  (log, signal, isOfHost) => {
    const consul = { getKillSignal: () => signal, getLog: () => log } as TempConsulProcess;
    expect(isEndedByHost(consul)).toBe(isOfHost);
  },
);

it.each<[string, boolean, Partial<Parameters<typeof assertConsulNotTooOld>[0]>, string?]>([
  ["fails with a snapshot of a later release", false, {}],
  ["finds differences in it", false, { outcome: "differs" }],
  ["fails while the servers are upgraded", false, { archiveVersions: ["1.20.5", "1.21.4"] }],
  ["fails, and only the records show the release", false, { archiveVersions: ["1.8.7"] }, "1.21.0"],
  ["passes", true, { outcome: "passed" }],
  ["fails because of the host", true, { isProof: false }],
  ["fails with a later patch", true, { archiveVersions: ["1.20.6"] }],
  ["fails with an earlier release", true, { archiveVersions: ["1.8.7"] }],
  ["fails with an unknown version", true, { archiveVersions: [] }],
])("a drill on Consul 1.20.5 that %s has a result: %s", (_, hasResult, change, minimumVersion = "1.5.0") => {
  const result = { outcome: "failed", isProof: true, archiveVersions: ["1.21.4"], ...change } as const;
  const assert = () => assertConsulNotTooOld(result, "1.20.5", minimumVersion);
  if (hasResult) expect(assert).not.toThrow();
  else
    expect(assert).toThrow("Consul 1.20.5 is too old for this snapshot, which is from Consul 1.21 or later.");
});

it.each([
  ["storage_failed", { outcome: "failed", isProof: false }],
  ["storage_full", { code: "storage_full" }],
] as const)("if opening the archive fails with %s, the drill ends with %j", async (code, end) => {
  const parent = folderWith({});
  const ended = await runDrillInTempConsul({
    binary: { file: `${parent}/never-started`, version: "1.21.0" },
    open: () => Promise.reject(new AppError(code, "The disk failed.")),
    parent,
    name: "drill",
    datacenter: null,
    timeLimitMs: 60_000,
    signal: new AbortController().signal,
    inThread: false,
    onPhase: () => undefined,
  }).catch((error: unknown) => error);
  expect(ended).toMatchObject(end);
});
