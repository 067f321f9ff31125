import { describe, expect, it } from "vitest";
import { createTimeFormatters } from "#app/_ui/text/times.ts";
import type { RestoreSample } from "#core/restore/full/contract.ts";
import { buildChecksChart } from "./checks-chart.ts";
import { formatRestoreLog } from "./log-text.ts";

const times = createTimeFormatters("Europe/Berlin", Date.parse("2026-07-23T03:20:00Z"));

const sample = (second: number, checksPassing: number | null, checksTotal: number | null = 612) =>
  ({
    at: `2026-07-23T03:18:${String(second).padStart(2, "0")}Z`,
    checksPassing,
    checksTotal,
  }) as RestoreSample;

describe("the passing checks since a restore", () => {
  it("get a chart and a text, both with the lowest count", () => {
    const chart = buildChecksChart(
      [sample(0, 612), sample(10, 488), sample(20, 612)],
      "2026-07-23T03:18:09Z",
      times,
    );
    expect(chart?.text).toBe("612 of 612 service checks passing, lowest 488 at 05:18:10 CEST");
    expect(chart?.low).toEqual({ x: 162, value: 488, textX: 172 });
    expect(chart?.appliedX).toBeCloseTo(145.8);
    expect(chart?.path).toBe("M0.0 8.0L162.0 44.0L324.0 8.0");
  });
  it("have a label for the lowest count that doesn't overlap the restore's label", () => {
    const chart = buildChecksChart(
      [sample(0, 612), sample(4, 488), sample(59, 612)],
      "2026-07-23T03:18:03Z",
      times,
    );
    expect(chart?.appliedText.anchor).toBe("start");
    expect(chart?.low?.textX).toBeGreaterThanOrEqual((chart?.appliedX ?? 0) + 44);
  });
  it("stay at the top when nothing changed", () => {
    const chart = buildChecksChart([sample(0, 612), sample(10, 612)], null, times);
    expect(chart?.last.y).toBe(8);
    expect(chart?.low).toBeNull();
    expect(chart?.appliedX).toBeNull();
    expect(chart?.text).toBe("612 of 612 service checks passing, never lower since the restore");
  });
  it("get no chart unless Consul responded for at least two samples", () => {
    expect(buildChecksChart([sample(0, 612)], null, times)).toBeNull();
    expect(buildChecksChart([sample(0, 612), sample(10, null, null)], null, times)).toBeNull();
  });
});

describe("the log", () => {
  it("is copied as shown", () => {
    const log = [
      { at: "2026-07-23T03:18:19.412Z", text: "contents equal" },
      { at: "2026-07-23T05:18:20+02:00", text: "token checked" },
    ];
    expect(formatRestoreLog(log)).toBe("03:18:19.412 UTC  contents equal\n03:18:20.000 UTC  token checked");
  });
});
