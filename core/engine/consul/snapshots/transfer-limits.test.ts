import { describe, expect, it } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import {
  describeHowToRaiseLimit,
  describeTransferLimit,
  formatTransferDuration,
  isPastLimit,
  parseGoDuration,
  readTransferLimits,
} from "./transfer-limits.ts";

const answering = (Version: string, DebugConfig: object) => ({
  getJson: async () => ({ Config: { Version }, DebugConfig }),
});
const at = { address: "10.0.3.11:8500" };

describe("the time limits of an agent", () => {
  it("are read from the agent", async () => {
    const client = answering("2.1.0", { HTTPReadTimeout: "1h30m0s", HTTPWriteTimeout: "20s" });
    expect(await readTransferLimits(client, at)).toEqual({ readMs: 90 * minuteMs, writeMs: 20_000 });
  });

  it.each([
    ["1.8.7", null],
    ["1.22.4", null],
    ["1.22.5", 15 * minuteMs],
    ["1.23.0+ent", 15 * minuteMs],
    ["2.0.0", 15 * minuteMs],
  ])("are the defaults of Consul %s if the agent reports none", async (version, limitMs) => {
    expect(await readTransferLimits(answering(version, {}), at)).toEqual({
      readMs: limitMs,
      writeMs: limitMs,
    });
  });

  it("are unknown if it can't be reached, or responds with something else", async () => {
    const denied = { getJson: () => Promise.reject(new Error("Permission denied")) };
    expect(await readTransferLimits(denied, at)).toBeNull();
    expect(await readTransferLimits({ getJson: async () => [] }, at)).toBeNull();
  });
});

it.each([
  ["15m0s", 15 * minuteMs],
  ["1h0m0s", 60 * minuteMs],
  ["1.5s", 1_500],
  ["250ms", 250],
  ["0s", null],
  ["-1s", null],
])("Go's %s is %s ms", (text, ms) => {
  expect(parseGoDuration(text)).toBe(ms);
});

it("a transfer is only blamed on the limit if it took that long", () => {
  expect(isPastLimit(15 * minuteMs + 40, 15 * minuteMs)).toBe(true);
  expect(isPastLimit(14 * minuteMs, 15 * minuteMs)).toBe(false);
  expect(isPastLimit(15 * minuteMs, null)).toBe(false);
});

it("is reported with its name, the agent and the setting to change", () => {
  expect(describeTransferLimit("write_timeout", "10.0.3.11:8500", 15 * minuteMs)).toBe(
    "http_config.write_timeout on 10.0.3.11:8500 limits each response to 15 min",
  );
  expect(describeHowToRaiseLimit("both", 90 * minuteMs)).toBe(
    'Set read_timeout and write_timeout to "6h" under http_config on that agent, restart it and try again.',
  );
  expect([2_540, 60_000, 90 * minuteMs].map(formatTransferDuration)).toEqual([
    "2.5 s",
    "1 min",
    "1 h 30 min",
  ]);
});
