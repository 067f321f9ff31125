import type { RetainedCopy } from "#core/backup/destinations/queries/retained-copies-sql.ts";

/** A good copy of a snapshot of dc1, as the rules for copies see it. */
export const copyOf = (takenAt: number, change: Partial<RetainedCopy> = {}): RetainedCopy => ({
  id: new Date(takenAt).toISOString(),
  snapshotId: "s",
  clusterId: "c",
  datacenter: "dc1",
  state: "good",
  hasFailed: false,
  hasFile: false,
  hasSource: true,
  isStale: false,
  isScripted: false,
  isUpload: false,
  isProven: false,
  isNeeded: false,
  takenAt,
  receivedAt: takenAt,
  startedAt: takenAt,
  seenAt: takenAt,
  leftAt: null,
  leftSeenAt: null,
  bytes: 1,
  lockedUntil: null,
  nextTryAt: null,
  ...change,
});
