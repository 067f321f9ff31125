import { describe, expect, it } from "vitest";
import { createTimeFormatters } from "#app/_ui/text/times.ts";
import type { RestoreDetail, RestoreStepView } from "#core/restore/full/contract.ts";
import { findAppliedTime, listRestorePhases } from "./step-phases.tsx";

const now = Date.parse("2026-07-23T03:20:00Z");
const times = createTimeFormatters("UTC", now);
const step = (
  name: RestoreStepView["step"],
  state: RestoreStepView["state"],
  at: string,
): RestoreStepView => ({
  step: name,
  state,
  title: name,
  text: "",
  at: `2026-07-23T${at}Z`,
  tookMs: state === "running" ? null : 9_000,
});
const row = (change: Partial<RestoreDetail>): RestoreDetail =>
  ({
    state: "running",
    phase: "sending",
    bytesSent: 84e6,
    bytesTotal: 209.9e6,
    watchUntil: null,
    startedAt: "2026-07-23T03:17:44Z",
    finishedAt: null,
    consulStatus: null,
    steps: [],
    ...change,
  }) as RestoreDetail;
const summarizePhases = (detail: RestoreDetail) =>
  listRestorePhases(detail, times).map((phase) => `${phase.key} ${phase.state} ${phase.when ?? ""}`.trim());

describe("the steps of a restore", () => {
  it("show completed steps, the progress of the current one, and the remaining steps", () => {
    const steps = [step("safety", "done", "03:17:53"), step("sent", "running", "03:17:54")];
    expect(summarizePhases(row({ steps }))).toEqual([
      "safety 0 done 03:17:53 UTC, took 9 s",
      "sent 1 run 84.0 MB of 209.9 MB",
      "to come applied wait",
      "to come leader wait",
      "to come compared wait",
      "to come watch wait",
    ]);
  });
  it("list no remaining steps after a failure", () => {
    const steps = [step("safety", "failed", "03:17:53")];
    expect(summarizePhases(row({ state: "failed", phase: "done", steps }))).toEqual([
      "safety 0 bad 03:17:53 UTC, took 9 s",
    ]);
  });
  it("include the current monitoring, even without a recorded step", () => {
    const watching = row({
      state: "succeeded",
      phase: "watching",
      finishedAt: "2026-07-23T03:18:20Z",
      watchUntil: "2026-07-23T03:28:20Z",
    });
    expect(summarizePhases(watching)).toEqual(["watch 0 run 1 min 40 s of 10 min"]);
    const own = { ...watching, steps: [step("watch", "running", "03:18:20")] };
    expect(summarizePhases(own)).toEqual(["watch 0 run 1 min 40 s of 10 min"]);
  });
  it("take the time of the restore from its own step, or else from the response to the upload", () => {
    const sent = step("sent", "done", "03:17:58");
    expect(findAppliedTime(row({ steps: [sent, step("applied", "done", "03:18:09")] }))).toContain(
      "03:18:09",
    );
    expect(findAppliedTime(row({ steps: [sent], consulStatus: 200 }))).toContain("03:17:58");
    expect(findAppliedTime(row({ steps: [sent], consulStatus: 500 }))).toBeNull();
  });
});
