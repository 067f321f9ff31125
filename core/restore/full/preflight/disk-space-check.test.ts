import { describe, expect, it } from "vitest";
import { checkRestoreDiskSpace } from "./disk-space-check.ts";

const reserveBytes = 16 * 1024 * 1024;
const mb = 1e6;

describe("disk space for a restore", () => {
  it("is counted for the safety snapshot and the check, each as the larger of the two archives", () => {
    const sizes = { liveBytes: 10 * mb, chosenBytes: 100 * mb };
    for (const swapped of [sizes, { liveBytes: sizes.chosenBytes, chosenBytes: sizes.liveBytes }]) {
      const of = (freeBytes: number) => checkRestoreDiskSpace({ ...swapped, freeBytes });
      expect(of(240 * mb + reserveBytes)).toMatchObject({ result: "pass" });
      expect(of(240 * mb + reserveBytes - 1)).toMatchObject({
        result: "warning",
        title: "The verification snapshot may not fit on the disk",
        extent: 1,
      });
      expect(of(120 * mb + reserveBytes - 1)).toMatchObject({
        result: "warning",
        title: "The safety snapshot may not fit on the disk",
        extent: 2,
      });
    }
  });

  it("is shown with its numbers", () => {
    const of = (freeBytes: number) =>
      checkRestoreDiskSpace({ liveBytes: 10 * mb, chosenBytes: 100 * mb, freeBytes }).detail;
    expect(of(500 * mb)).toBe("100.0 MB per snapshot, 500.0 MB free on the Snapkeep host");
    expect(of(100 * mb)).toBe(
      "Archive sizes: target 10.0 MB, selected snapshot 100.0 MB. The safety snapshot and the verification snapshot need up to 100.0 MB each, 256.8 MB including a reserve. 100.0 MB left.",
    );
  });

  it("warns if one of the three is unknown, and never counts it as zero", () => {
    const known = { freeBytes: 1e12, liveBytes: mb, chosenBytes: mb };
    expect(checkRestoreDiskSpace(known).result).toBe("pass");
    for (const name of ["freeBytes", "liveBytes", "chosenBytes"] as const)
      expect(checkRestoreDiskSpace({ ...known, [name]: null })).toMatchObject({
        result: "warning",
        reason: "unknown",
      });
  });
});
