import { expect, it } from "vitest";
import type { KeyVersion, LiveKeyComparison } from "#core/monitoring/datacenters/contract.ts";
import { toVersionRows } from "./version-rows.ts";

const versions = (["removed", "added", "removed", "changed", "added"] as const).map(
  (change, index): KeyVersion => ({
    id: `v${index}`,
    change,
    snapshotId: `s${index}`,
    takenAt: "",
    before: null,
    valueBytes: 1,
    isLatest: false,
  }),
);

const toLive = (state: LiveKeyComparison["state"], versionId: string | null = null): LiveKeyComparison => ({
  state,
  versionId,
  text: "",
});

it("each deletion leads to the last value before it", () => {
  expect(
    toVersionRows(versions, toLive("missing")).map(({ id, label, earlierId }) => [id, label, earlierId]),
  ).toEqual([
    ["now", "Deleted", "v1"],
    ["v0", "Deleted", "v1"],
    ["v1", "Added again", "v3"],
    ["v2", "Deleted", "v3"],
    ["v3", "", "v4"],
    ["v4", "Added", null],
  ]);
});

it.each([
  [null, "Checking…"],
  [toLive("unknown"), "Snapkeep can't tell"],
])("without a response from Consul, a key is shown as neither deleted nor unchanged: %j", (live, label) => {
  const rows = toVersionRows(versions, live);
  expect(rows[0]).toMatchObject({ id: "now", label });
  expect(rows.filter(({ isLive }) => isLive)).toEqual([]);
});

it("only the version that Consul has is marked", () => {
  const rows = toVersionRows(versions, toLive("added", "v3"));
  expect(rows.filter(({ isLive }) => isLive).map(({ id }) => id)).toEqual(["v3"]);
});
