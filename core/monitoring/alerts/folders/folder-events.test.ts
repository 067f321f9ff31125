import { expect, it } from "vitest";
import { listRestoreEvents } from "./folder-events.ts";

const scope = { clusterId: "c-1", datacenter: "dc1", label: "prod/dc1", folders: ["config/", "flags/"] };
const revert = {
  type: "restore",
  kind: "revert",
  id: null,
  at: "2027-03-01T10:00:00.000Z",
  snapshotTakenAt: null,
  keyCount: 2,
  byName: "maria",
  reason: null,
} as const;
const warning = "Some keys may differ, so check the folder's history.";

it.each([
  ["no folder", [], ""],
  ["only the first folder", ["config/"], warning],
  ["only the second folder", ["flags/"], warning],
])(
  "one message tells of a revert of two folders, of which %s may differ",
  (_, incomplete: string[], detail) => {
    const rows = scope.folders.map((folder) => ({
      ...revert,
      folder,
      isComplete: !incomplete.includes(folder),
    }));
    expect(listRestoreEvents(scope, rows)).toMatchObject([
      { title: expect.stringMatching(/^maria reverted 4 keys of config\/.* flags\/ in prod\/dc1/), detail },
    ]);
  },
);
