import { expect, it } from "vitest";
import { createTimeFormatters } from "#app/_ui/text/times.ts";
import type { RestoreRow } from "#core/restore/full/contract.ts";
import type { PartialRestoreRow, PlanChanges } from "#core/restore/partial/contract.ts";
import { toFullRestoreLine } from "./full-line.ts";
import { toPartialRestoreLine } from "./partial-line.ts";
import type { RestoreLine } from "./restore-line.ts";

const at = "2026-07-23T13:21:00.000Z";
const times = createTimeFormatters("UTC", Date.parse(at));
const copy = { kind: "other", source: { clusterId: "c", clusterName: "prod", datacenter: "dc2" } } as const;

const readLine = ({ byName, action, path, ending, stateText }: RestoreLine): string =>
  `${byName} ${action}${path && ` ${path}`}${ending}${stateText && ` | ${stateText}`}`;

const noCounts = {
  create: 0,
  update: 0,
  delete: 0,
  unchanged: 0,
  applied: 0,
  matched: 0,
  undone: 0,
  undoConflict: 0,
};
const inShop: PlanChanges = {
  restoredKeys: 5,
  deletedKeys: 0,
  recordKind: null,
  path: "shop/",
  otherPaths: 0,
};
const done = { update: 5, applied: 5 };
const request = { byName: "bob", reason: "INC-1", at };

it.each<[string, object, Partial<PlanChanges> | null, object?]>([
  ["ada restored 5 keys in shop/", done, {}],
  ["ada restored 5 keys in shop/ and 2 more", done, { otherPaths: 2 }],
  ["ada restored 5 keys", done, { path: "" }],
  ["ada restored 5 keys in shop/ with data from dc2", done, {}, { origin: copy }],
  ["ada restored shop/a", { create: 1, applied: 1 }, { restoredKeys: 1, path: "shop/a" }],
  ["ada deleted shop/a", { delete: 1, applied: 1 }, { restoredKeys: 0, deletedKeys: 1, path: "shop/a" }],
  ["ada restored 5 keys and deleted 1 in shop/", { update: 5, delete: 1, applied: 6 }, { deletedKeys: 1 }],
  [
    "ada restored 5 keys and deleted 1 config entry",
    { update: 5, delete: 1, applied: 6 },
    { recordKind: "config-entry" },
  ],
  ["ada restored 5 keys and 1 record", { update: 6, applied: 6 }, { recordKind: "acl-policy" }],
  [
    "ada restored 1 ACL policy",
    { create: 1, applied: 1 },
    { restoredKeys: 0, path: "", recordKind: "acl-policy" },
  ],
  [
    "ada restored 3 of 5 keys in shop/ | Partly restored",
    { update: 5, applied: 3 },
    {},
    { state: "partial" },
  ],
  ["ada planned to restore 5 keys in shop/", { update: 5 }, {}, { state: "planned" }],
  [
    "ada is restoring 5 keys and deleting 1 in shop/",
    { update: 5, delete: 1 },
    { deletedKeys: 1 },
    { state: "applying" },
  ],
  [
    "ada tried to restore 5 keys in shop/ | Failed, nothing was written",
    { update: 5 },
    {},
    { state: "failed" },
  ],
  [
    "ada tried to restore 5 keys in shop/ | Interrupted",
    { update: 5, applied: 2 },
    {},
    { state: "interrupted" },
  ],
  [
    "ada restored 5 keys in shop/ | Undone by bob",
    { update: 5, undone: 5 },
    {},
    { state: "undone", undos: [request] },
  ],
  [
    "bob restored 5 keys in shop/ | Approved by ada",
    done,
    {},
    { requestedBy: "bob", requestState: "approved" },
  ],
  [
    "bob asked to restore 5 keys in shop/ | Declined",
    { update: 5 },
    {},
    { state: "planned", requestState: "declined", request },
  ],
  ["ada restored 5 keys: shop/", done, null],
  ["ada tried to restore shop/ | Failed, nothing was written", {}, null, { state: "failed" }],
  ["ada had nothing to restore in shop/", { unchanged: 5 }, { restoredKeys: 0, path: "" }],
])("%s", (text, counts, changes, more = {}) => {
  const row = {
    state: "applied",
    byName: "ada",
    counts: { ...noCounts, ...counts },
    changes: changes && { ...inShop, ...changes },
    selections: [{ differences: "shop/ (differences)" }, { differences: "shop/ (additions)" }],
    undos: [],
    request: null,
    ...more,
  } as unknown as PartialRestoreRow;
  expect(readLine(toPartialRestoreLine(row, times))).toBe(text);
});

it.each<[string, Partial<RestoreRow>]>([
  ["ada restored everything to 12:00", {}],
  ["ada restored everything to 21 Jul 08:00", { snapshotTakenAt: "2026-07-21T08:00:00.000Z" }],
  ["ada restored everything from dc2 at 12:00", { origin: copy }],
  ["ada restored everything to 12:00 | Rolled back", { isRolledBack: true }],
  [
    "ada restored everything to 12:00 | Monitoring, 8 min left",
    { phase: "watching", watchUntil: "2026-07-23T13:29:00.000Z" },
  ],
  [
    "ada rolled back to the 12:00 safety snapshot | Approved by bob",
    { returnOf: "r-1", approvedByName: "bob" },
  ],
  ["ada is restoring everything to 12:00", { state: "running" }],
  ["ada asked to restore everything to 12:00 | Expired", { state: "expired" }],
  ["ada asked to restore everything to 12:00 | Outdated", { state: "expired", requestState: "outdated" }],
  ["ada asked to restore everything to 12:00 | Withdrawn", { state: "cancelled", requestState: "withdrawn" }],
  ["ada tried to restore everything | Outcome unknown", { state: "unknown", snapshotTakenAt: null }],
])("%s", (text, more) => {
  const row = {
    state: "succeeded",
    byName: "ada",
    startedAt: at,
    finishedAt: null,
    snapshotTakenAt: "2026-07-23T12:00:00.000Z",
    returnOf: null,
    approvedByName: null,
    watchUntil: null,
    ...more,
  } as RestoreRow;
  expect(readLine(toFullRestoreLine(row, times, times.now))).toBe(text);
});
