import { expect, it } from "vitest";
import type { EvidenceReport } from "../contract.ts";
import { listFirstPageNotes } from "./notes.ts";

const from = "2027-01-10T01:00:00.000Z";

it.each<[string, string | null, number[], string | undefined]>([
  ["a new cluster's first schedule", from, [24, 2], undefined],
  ["a later change", from, [24, 2, 4], "from 2 h to 4 h"],
  ["a longer RPO than the default", from, [24, 48], "from 24 h to"],
  ["a chosen first RPO", from, [12, 2], "from 12 h to 2 h"],
  ["an older cluster", null, [24, 2], "from 24 h to 2 h"],
])("the note about RPOs after %s", (_, addedAt, hours, change) => {
  const objectives = hours.map((count) => ({ from, minutes: count * 60 }));
  const datacenters = [{ clusterName: "prod", datacenter: "dc1", addedAt, objectives }];
  const report = { datacenters, notNeeded: [], changes: [], gaps: [], accounts: [] };
  const note = listFirstPageNotes(report as unknown as EvidenceReport).find((text) => text.includes("RPO"));
  expect(note).toEqual(change && expect.stringContaining(`the RPO changed ${change}`));
});
