import { describe, expect, it } from "vitest";
import type { PreflightCheckView, PreflightView } from "#core/restore/full/contract.ts";
import { startRestoreInput } from "#core/restore/full/contract.ts";
import {
  describeMissingConfirmation,
  describeMissingRestoreInput,
  emptyConfirmationDraft,
  explainPreflightBlocker,
  type RestoreConfirmationDraft,
  toRollbackInput,
  toStartRestoreInput,
} from "./confirm-draft.ts";
import {
  buildPreflightComparisonHref,
  countChecksWithResult,
  formatPreflightCounts,
  suggestCheckAction,
} from "./preflight-text.ts";

const now = Date.parse("2026-07-23T03:14:22Z");
const line = (
  name: PreflightCheckView["name"],
  result: PreflightCheckView["result"],
): PreflightCheckView => ({
  name,
  result,
  title: "",
  detail: "",
  todo: "",
  accept: "",
});
const preflight = {
  id: "p-1",
  state: "ready",
  validUntil: "2026-07-23T03:43:58Z",
  snapshot: { id: "s-1" },
  target: { clusterId: "c-1", datacenter: "dc1" },
  lines: [line("token", "warning"), line("age", "warning"), line("archive", "pass")],
} as unknown as PreflightView;
const typed: RestoreConfirmationDraft = { ...emptyConfirmationDraft, reason: " CHG-4821 ", typed: "dc1 " };

describe("confirming a restore", () => {
  it("needs a reason and the datacenter's name", () => {
    expect(describeMissingRestoreInput(emptyConfirmationDraft, "dc1")).toBe("Enter a reason");
    expect(describeMissingRestoreInput({ ...typed, typed: "dc2" }, "dc1")).toBe("Type dc1 to confirm");
    expect(describeMissingRestoreInput(typed, "dc1")).toBeNull();
  });
  it("needs a reason to continue without a safety snapshot", () => {
    expect(
      describeMissingRestoreInput({ ...typed, safety: false, withoutSafetyReason: "because" }, "dc1"),
    ).toBe("Enter a reason for skipping the safety snapshot (at least 10 characters)");
    expect(
      describeMissingRestoreInput(
        { ...typed, safety: false, withoutSafetyReason: "no leader for hours" },
        "dc1",
      ),
    ).toBeNull();
  });
  it("needs a finished, recent preflight without a blocker", () => {
    expect(explainPreflightBlocker(undefined, now)).toBe("The preflight is still running");
    expect(explainPreflightBlocker({ ...preflight, state: "running" }, now)).toBe(
      "The preflight is still running",
    );
    expect(explainPreflightBlocker({ ...preflight, state: "failed" }, now)).toBe(
      "The preflight failed. Run it again",
    );
    expect(explainPreflightBlocker({ ...preflight, lines: [line("target", "block")] }, now)).toBe(
      "Resolve blockers first",
    );
    expect(explainPreflightBlocker({ ...preflight, validUntil: "2026-07-23T03:14:22Z" }, now)).toBe(
      "The preflight is out of date. Run it again",
    );
    expect(explainPreflightBlocker(preflight, now)).toBeNull();
  });
  it("needs a new confirmation when the preflight runs again", () => {
    expect(describeMissingConfirmation(preflight, null)).toBe("Confirm the warnings above");
    expect(describeMissingConfirmation(preflight, "p-1")).toBeNull();
    expect(describeMissingConfirmation({ ...preflight, id: "p-2" }, "p-1")).toBe(
      "Confirm the warnings above",
    );
  });
  it("accepts expected warnings without asking, and has new nodes repaired", () => {
    const rebuilt = { ...preflight, lines: [{ ...line("node_ids", "warning"), isExpected: true }] };
    expect(describeMissingConfirmation(rebuilt, null)).toBeNull();
    expect(toStartRestoreInput(rebuilt, typed)).toMatchObject({ accepted: ["node_ids"], repair: true });
  });
  it("leaves the repairs of a copy to its checkbox, if there is one", () => {
    const sameNodes = { ...preflight, lines: [line("node_ids", "warning")] };
    expect(toStartRestoreInput(preflight, typed, true).repair).toBe(true);
    expect(toStartRestoreInput(sameNodes, { ...typed, savesSourceToken: false }, true).repair).toBe(false);
  });
  it("sends valid input, and no empty token", () => {
    const input = toStartRestoreInput(preflight, typed);
    expect(startRestoreInput.parse(input)).toEqual({
      snapshotId: "s-1",
      clusterId: "c-1",
      datacenter: "dc1",
      preflightId: "p-1",
      accepted: ["token", "age"],
      strict: true,
      repair: false,
      saveTokenAfter: false,
      confirmDatacenter: "dc1",
      reason: "CHG-4821",
    });
  });
  it("identifies the rollback only by its restore", () => {
    const draft = { ...typed, safety: false, withoutSafetyReason: "it has no leader", token: " t " };
    expect(toRollbackInput("r-1", draft)).toEqual({
      id: "r-1",
      repair: true,
      confirmDatacenter: "dc1",
      reason: "CHG-4821",
      withoutSafetyReason: "it has no leader",
      token: "t",
    });
  });
});

describe("the text of a preflight", () => {
  it("counts passed checks, warnings and blockers", () => {
    expect(formatPreflightCounts(preflight.lines)).toBe("2 warnings, no blockers");
    expect(countChecksWithResult(preflight.lines, "pass")).toBe(1);
    expect(formatPreflightCounts([line("target", "block")])).toBe("0 warnings, 1 blocker");
  });
  it("offers a solution", () => {
    expect(suggestCheckAction(line("token", "warning"))).toBe("check-token");
    expect(suggestCheckAction(line("target", "block"))).toBe("run-again");
    expect(suggestCheckAction(line("drill", "warning"))).toBe("run-drill");
    expect(suggestCheckAction(line("age", "warning"))).toBeNull();
    expect(suggestCheckAction(line("token", "pass"))).toBeNull();
  });
  it("links to the comparison that the preflight made", () => {
    const impact = { comparisonId: "x-1" } as Parameters<typeof buildPreflightComparisonHref>[1];
    expect(buildPreflightComparisonHref(preflight, impact)).toBe(
      "/comparisons?a=s-1&b=live&id=x-1&cluster=c-1&datacenter=dc1",
    );
  });
});
