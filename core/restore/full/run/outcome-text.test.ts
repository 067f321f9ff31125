import { expect, it } from "vitest";
import { identityReport } from "#testing/identity-report.ts";
import type { RestoreRecord } from "../store.ts";
import { toComparedOutcome } from "./outcome-text.ts";

it("lists the changes made by Consul itself beside the matches", () => {
  const row = {
    datacenter: "dc1",
    consulStatus: 200,
    safetySnapshotId: null,
    cutBy: null,
    verdictJson: null,
  } as RestoreRecord;
  const snapshot = identityReport({ wanted: 2_009, equal: 1_999, moved: 10 });
  expect(toComparedOutcome(row, { verdict: "snapshot", snapshot, safety: null }, new Date(0))).toEqual({
    state: "succeeded",
    text: "Consul responded with 200, and a new snapshot confirms that dc1 has the restored data: 1,999 of 2,009 records match, 10 changed by Consul itself.",
    consulStatus: 200,
  });
});
