import { expect, it } from "vitest";
import { toPlainText } from "../phrase.ts";
import { buildPartialRestoreRow } from "./timeline-rows.ts";

it("doesn't name a selected record as restored, because the plan may have skipped it", () => {
  const entry = { kind: "config-entry", identity: "service-defaults/web", onlyMissing: true };
  const { title } = buildPartialRestoreRow({
    approval: null,
    id: "v-1",
    state: "applied",
    appliedAt: new Date(0),
    byName: "ada",
    reason: "",
    selectionJson: JSON.stringify([{ prefix: "web/" }, entry]),
    countsJson: JSON.stringify({ create: 3, applied: 3 }),
  });
  expect(toPlainText(title)).toMatch(/^ada restored 3 records from web\/\*.*service-defaults\/web$/);
});
