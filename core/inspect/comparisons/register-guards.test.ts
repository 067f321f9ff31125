import { expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { ComparisonSide } from "./contract.ts";
import { type ComparisonEntry, createComparisonRegister } from "./register.ts";

const side = { snapshotId: "s" } as ComparisonSide;
const log = createLogger("silent");
const inputOf = (snapshotId: string) => ({ a: { snapshotId }, b: { snapshotId } });

function registerWith(state: ComparisonEntry["state"], phase: ComparisonEntry["phase"] = "done") {
  const time = { ms: 0 };
  const clock = { nowMs: () => time.ms, monotonicMs: () => time.ms };
  const removed: string[] = [];
  const register = createComparisonRegister({ clock, log }, async ({ id }) => void removed.push(id));
  const add = (id: string) => register.add({ id, input: inputOf(id), a: side, b: side });
  Object.assign(add("first"), { state, phase });
  return { register, add, time, removed };
}

it.each([
  ["ready", "done", 61, true],
  ["ready", "done", 60, false],
  ["running", "comparing", 61, false],
  ["ready", "comparing", 61, false],
] as const)(
  "a %s comparison in the phase %s that was used %i minutes ago loses its files: %s",
  (state, phase, minutes, isRemoved) => {
    const { register, add, time, removed } = registerWith(state, phase);
    time.ms += minuteMs;
    register.get("first");
    time.ms += minutes * minuteMs;
    add("second");
    expect(removed).toEqual(isRemoved ? ["first"] : []);
  },
);

it.each([
  ["ready", true],
  ["failed", false],
] as const)("a %s comparison is reused: %s", (state, isReused) => {
  expect(registerWith(state).register.find(inputOf("first")) !== null).toBe(isReused);
});
