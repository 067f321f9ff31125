import { expect, it } from "vitest";
import type { KeyVersion } from "#core/monitoring/datacenters/contract.ts";
import { toVersionRows } from "./version-rows.ts";

const versions = (["removed", "added", "removed", "changed", "added"] as const).map(
  (change, at): KeyVersion => ({
    id: `v${at}`,
    change,
    snapshotId: `s${at}`,
    takenAt: "",
    before: null,
    valueBytes: 1,
    isLatest: false,
  }),
);

it("each deletion leads to the last value before it", () => {
  expect(toVersionRows(versions, false).map(({ id, label, earlierId }) => [id, label, earlierId])).toEqual([
    ["now", "Deleted", "v1"],
    ["v0", "Deleted", "v1"],
    ["v1", "Added again", "v3"],
    ["v2", "Deleted", "v3"],
    ["v3", "", "v4"],
    ["v4", "Added", null],
  ]);
});

it.each([true, null])("a key isn't called deleted now if existsNow is %s", (existsNow) => {
  expect(toVersionRows(versions, existsNow)[0]?.id).toBe("v0");
});
