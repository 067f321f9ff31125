// The rules for one loss. They are pure functions.

import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { getDeepestFolder, getTopFolder } from "#core/kernel/consul/key-folders.ts";
import { newLossId } from "#core/kernel/ids.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { MissingPart } from "../contract.ts";
import { type LossKind, type LossLevel, lossLevels, selectAbsentParts } from "../names.ts";
import { type LostCount, lostRecordsMin } from "../rule/counts.ts";
import type { LossRecord } from "../store.ts";
import { sumPartCounts } from "./lost-counts.ts";
import { isPolicyOrRole, type MissingRecordSet } from "./missing.ts";
import { isLossConfirmedAsWarning, isLossOpen, isLossWaiting, type LossEvent } from "./state.ts";

/** A row of `Loss`, which describes its fields, without the exact records. */
export type StoredLoss = Omit<LossRecord, `${string}Json` | "currentLevel"> & {
  currentLevel: LossLevel;
  parts: MissingPart[];
  originalParts: MissingPart[] | null;
  /** The counts that make it large. */
  lostCounts: LostCount[];
  counts: LastingRecordCounts;
};

/** A loss with its exact records. They are unknown until the index of its snapshot was read. */
export type TrackedLoss = StoredLoss & { missing: MissingRecordSet | null };

/** A deploy has this long to write again what it has deleted. */
export const secondLookMs = 2 * minuteMs;
/** How long a loss that isn't critical stays in the status. A loss from Friday evening is still there on Monday morning. */
export const lossInStatusMs = 3 * dayMs;
export const lossKeptMs = 30 * dayMs;
/** How long the restore of a policy or role waits for the snapshot that shows their tokens. */
export const tokenCheckMs = minuteMs;

export const createStoredLoss = (
  { clusterId, clusterName, datacenter }: Datacenter & { clusterName: string },
  { at, seenAt }: { at: Date; seenAt: Date },
): StoredLoss => ({
  id: newLossId(),
  clusterId,
  clusterName,
  datacenter,
  level: "small",
  currentLevel: "small",
  alertedAt: null,
  isQuiet: false,
  partlyMarkedAt: null,
  largeUntil: null,
  restoredBy: null,
  originalParts: null,
  startedAt: at,
  isSeenTwice: false,
  grewAt: at,
  seenAt,
  snapshotId: null,
  snapshotAt: null,
  missingInId: null,
  missingInAt: null,
  parts: [],
  lostCounts: [],
  counts: {},
  endedAt: null,
  markedBy: null,
  reason: null,
  formerId: null,
  alertKey: null,
  keepsUpTo: null,
});

export const rankLossLevel = (level: LossLevel): number => lossLevels.indexOf(level);
export const isNoticeOrSmaller = (level: LossLevel): boolean =>
  rankLossLevel(level) <= rankLossLevel("notice");

export const wasLargeLoss = ({ lostCounts }: StoredLoss): boolean => lostCounts.length > 0;
export const isLargeLoss = (loss: StoredLoss): boolean => wasLargeLoss(loss) && loss.largeUntil === null;

/** Whether a snapshot of this time shows a large loss. */
export const wasLargeAtTime = (
  { startedAt, missingInAt, largeUntil, endedAt }: StoredLoss,
  atMs: number,
): boolean =>
  atMs >= Math.min(startedAt.getTime(), missingInAt?.getTime() ?? Infinity) &&
  atMs < ((largeUntil ?? endedAt)?.getTime() ?? Infinity);

/** The status shows a critical loss until it ends, and any other for three days. */
export const isShownInStatus = ({ currentLevel, alertedAt, startedAt }: StoredLoss, nowMs: number): boolean =>
  currentLevel === "critical" || Math.abs(nowMs - (alertedAt ?? startedAt).getTime()) < lossInStatusMs;

/** A confirmed warning stays one in the status until its last record is back, however few are missing. */
export const getLevelInStatus = (loss: StoredLoss, nowMs: number): LossLevel =>
  isLossConfirmedAsWarning(loss) && isNoticeOrSmaller(loss.currentLevel) && isShownInStatus(loss, nowMs)
    ? "warning"
    : loss.currentLevel;

/** If all names are back, the deletion may have been a deploy, which wakes nobody. A loss without parts only has counts. */
export const needsAlert = ({ currentLevel, parts }: StoredLoss): boolean =>
  !isNoticeOrSmaller(currentLevel) && (parts.length === 0 || selectAbsentParts(parts).length > 0);

/** What a second look makes of a loss. */
export function judgeSecondLook(loss: StoredLoss): LossEvent {
  if (isNoticeOrSmaller(loss.currentLevel)) return "seenAsNotice";
  return needsAlert(loss) ? "seenAsWarning" : "seenWithAllNames";
}

/** The parts of a loss at its largest. */
export const getLargestLossParts = ({
  parts,
  originalParts,
}: Pick<StoredLoss, "parts" | "originalParts">): MissingPart[] =>
  originalParts !== null && sumPartCounts(originalParts) > sumPartCounts(parts) ? originalParts : parts;

/** The distance counts in both directions, because the clock may have been set back. */
export const isSecondLookDue = (now: Date, then: Date): boolean =>
  Math.abs(now.getTime() - then.getTime()) >= secondLookMs;

/** Tokens often go with their policy or role, and only a snapshot shows that. */
export const mayHideTokens = ({ missingInId, parts }: StoredLoss): boolean =>
  missingInId === null && parts.some(({ kind }) => kind !== "kv" && isPolicyOrRole(kind));

const unlistedKinds: readonly LossKind[] = ["acl-token", "acl-auth-method", "acl-binding-rule"];

/**
 * Whether newly missing records belong to a loss: its deletion is still running, its second look finds what the deletion check
 * can't list, or a folder goes on losing a few. A confirmed loss doesn't grow by another folder or record type,
 * because no channel would be told. Nor does it grow by something more severe, which needs its own second look.
 * A notice only takes keys of its own folders, because a neighbour's deploy needs its own two minutes. Big keys add up in
 * a top folder, because each may be a whole application, as in `config/APP/data`.
 */
export function shouldMergeLosses(loss: StoredLoss, next: StoredLoss): boolean {
  if (!isLossOpen(loss) || loss.snapshotId !== next.snapshotId) return false;
  const isRunning = !isSecondLookDue(next.startedAt, loss.grewAt);
  const isNotice = isNoticeOrSmaller(loss.currentLevel);
  const isCompleted = !isNotice && next.parts.some(({ kind }) => unlistedKinds.includes(kind));
  if (isLossWaiting(loss) && (isRunning || isCompleted)) return true;
  const isFew = isNoticeOrSmaller(next.currentLevel) && sumPartCounts(next.parts) < lostRecordsMin;
  // Only a big key makes a few keys more than small.
  const addsBigKey = isFew && [loss, next].every(({ currentLevel }) => currentLevel === "notice");
  const toFolder = isNotice && !addsBigKey ? getDeepestFolder : getTopFolder;
  const toGroup = ({ kind, place }: MissingPart): string => `${kind} ${toFolder(place?.text ?? "")}`;
  if (!new Set(next.parts.map(toGroup)).isSubsetOf(new Set(loss.parts.map(toGroup)))) return false;
  if (isFew && isNotice) return true;
  return (
    isRunning &&
    rankLossLevel(next.currentLevel) <= rankLossLevel(loss.currentLevel) &&
    (isLargeLoss(loss) || !isLargeLoss(next))
  );
}
