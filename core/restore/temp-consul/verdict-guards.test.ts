import { expect, it } from "vitest";
import type { TempConsulReport } from "./contract.ts";
import { isEndedByMachine } from "./failure.ts";
import type { TempConsulProcess } from "./process.ts";
import { verdictOn } from "./run.ts";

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
  expect(verdictOn(report as TempConsulReport, "1.21.0").outcome).toBe(outcome);
});

it.each([
  ["panic: failed to restore snapshot", null, false],
  ["panic: no space left on device", null, true],
  ["", "SIGKILL", true],
])(
  "if Consul ends with the log %j and the signal %s, the host is the reason, and not the archive: %s",
  (log, signal, isOfHost) => {
    const consul = { killedBy: () => signal, log: () => log } as TempConsulProcess;
    expect(isEndedByMachine(consul)).toBe(isOfHost);
  },
);
