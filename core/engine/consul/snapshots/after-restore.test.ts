import { describe, expect, it } from "vitest";
import { estimateMaxApplyMs } from "./after-restore.ts";

describe("how long Consul may still be applying the archive", () => {
  it("is the configured time for an empty state, and a second more for each 10 MB", () => {
    expect(estimateMaxApplyMs(30_000, 0)).toBe(30_000);
    expect(estimateMaxApplyMs(30_000, 10_000_000)).toBe(31_000);
    expect(estimateMaxApplyMs(300, 1_000_000_000)).toBe(100_300);
  });
});
