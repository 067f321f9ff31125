import { describe, expect, it } from "vitest";
import { createRefusalEntryLimiter } from "./refusal-entry-limiter.ts";

const now = { ms: 0 };
const createLimiter = () => createRefusalEntryLimiter({ nowMs: () => 0, monotonicMs: () => now.ms });

describe("refused requests without a sign-in", () => {
  it("are recorded a hundred times per network; the last entry says that more follow, and counting restarts after five minutes", () => {
    const rows = createLimiter();
    const details = Array.from({ length: 150 }, (_, at) =>
      rows.countAndGetDetailToLog(`2001:db8::${at}`, "Wrong."),
    );
    expect(details.slice(0, 99)).toEqual(Array(99).fill("Wrong."));
    expect(details[99]).toBe(
      "Wrong. Further rejected requests from this address are not logged for 5 minutes.",
    );
    expect(new Set(details.slice(100))).toEqual(new Set([null]));
    expect(rows.countAndGetDetailToLog("2001:db8:0:1::1", "Wrong.")).toBe("Wrong.");
    now.ms += 5 * 60_000;
    expect(rows.countAndGetDetailToLog("2001:db8::1", "Wrong.")).toBe("Wrong.");
  });

  it("stay counted for an address while 10,000 other addresses are refused", () => {
    const rows = createLimiter();
    for (let count = 0; count < 100; count += 1) rows.countAndGetDetailToLog("10.0.0.1", "Wrong.");
    for (let count = 0; count < 10_000; count += 1)
      rows.countAndGetDetailToLog(`10.1.${count >> 8}.${count & 255}`, "Wrong.");
    expect(rows.countAndGetDetailToLog("10.0.0.1", "Wrong.")).toBeNull();
  });
});
