// The rules for one loss. They are pure functions.
import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import { dayMs, minuteMs } from "#core/kernel/durations.ts";
import { newLossId } from "#core/kernel/ids.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { MissingPart } from "../contract.ts";
import { type LossKind, type LossLevel, lossLevels } from "../names.ts";
import { fewerLeast, isLargeFall, type Lost, type Reason } from "../rule.ts";
import type { LossRecord } from "../store.ts";
import { overlap, toFolder } from "./missing-parts.ts";

/** A row of `Loss`, which describes its fields, without the exact records. */
export type StoredLoss = Omit<LossRecord, `${string}Json`> & {
  parts: MissingPart[];
  falls: Lost[];
  counts: RecordCounts;
};

/** A deploy has this long to write again what it has deleted. */
export const secondLookMs = 2 * minuteMs;
/** How long a notice makes the headline. A loss of Friday evening is still there on Monday morning. */
export const headlineMs = 3 * dayMs;
export const keptMs = 30 * dayMs;

export const newLoss = (
  { clusterId, clusterName, datacenter }: Datacenter & { clusterName: string },
  { at, seenAt }: { at: Date; seenAt: Date },
): StoredLoss => ({
  id: newLossId(),
  clusterId,
  clusterName,
  datacenter,
  level: "small",
  startedAt: at,
  isSeenTwice: false,
  grewAt: at,
  seenAt,
  snapshotId: null,
  snapshotAt: null,
  missingInId: null,
  missingInAt: null,
  parts: [],
  falls: [],
  counts: {},
  endedAt: null,
  markedBy: null,
  reason: null,
  formerId: null,
  alertKey: null,
  keepsUpTo: null,
});

export const isLarge = ({ falls }: Pick<StoredLoss, "falls">): boolean => falls.length > 0;
export const rankOf = (level: LossLevel): number => lossLevels.indexOf(level);
export const isNotice = ({ level }: Pick<StoredLoss, "level">): boolean => rankOf(level) <= rankOf("notice");
export const countOfParts = (parts: readonly { count: number }[]): number =>
  parts.reduce((sum, { count }) => sum + count, 0);

/** The distance counts in both directions, because the clock may have been set back. */
export const isLater = (now: Date, then: Date): boolean =>
  Math.abs(now.getTime() - then.getTime()) >= secondLookMs;

/** Under which name `countRecords` counts a record type. */
export function countedAs(kind: LossKind): string {
  if (kind.startsWith("acl-")) return "acl";
  if (kind === "config-entry" || kind === "intention") return "config";
  return kind === "kv" ? "keys" : `${kind}s`;
}

/** The folder whose keys are counted under a name, or null for other records. */
export const countedFolder = (name: string): string | null =>
  name === "keys" ? "" : (/^folder:(.*)$/s.exec(name)?.[1] ?? null);

/** The parts that are counted under a name. */
export function partsUnder(name: string, parts: readonly MissingPart[]): MissingPart[] {
  const folder = countedFolder(name);
  return parts.filter((part) =>
    folder === null ? countedAs(part.kind) === name : overlap(toFolder(folder), part.place),
  );
}

/** Whether these parts are as large as a fall. Otherwise the fall is the sum of several removals. */
export function explains(parts: readonly MissingPart[], { name, left }: Lost, percent: number): boolean {
  return isLargeFall(left + countOfParts(partsUnder(name, parts)), left, percent);
}

/** `isWatched`: it has a key of a watched folder. `isNeeded`: it has a record that applications depend on. */
type Effect = Pick<StoredLoss, "falls" | "parts"> & { isWatched: boolean; isNeeded: boolean };

export function levelOf(effect: Effect): LossLevel {
  if (isLarge(effect) || effect.isWatched) return "critical";
  if (effect.isNeeded) return "warning";
  return countOfParts(effect.parts) >= fewerLeast ? "notice" : "small";
}

const areaOf = (part: MissingPart): string => `${part.kind} ${/^[^/]*\//.exec(part.place?.text ?? "") ?? ""}`;

/**
 * Whether newly missing records belong to a loss: its deletion is still running, or a folder goes on losing a few. What
 * was sent takes in nothing worse and nothing of another folder or record type, because no channel would get that.
 */
export function continues(loss: StoredLoss, next: StoredLoss): boolean {
  if (loss.endedAt !== null || loss.snapshotId !== next.snapshotId) return false;
  const isRunning = !isLater(next.startedAt, loss.grewAt);
  if (isRunning && !loss.isSeenTwice) return true;
  if (!next.parts.every((part) => loss.parts.some((one) => areaOf(one) === areaOf(part)))) return false;
  if (next.level === "small" && isNotice(loss)) return true;
  return isRunning && rankOf(next.level) <= rankOf(loss.level) && (isLarge(loss) || !isLarge(next));
}

/** The snapshot of a critical loss stays for 30 days from its end. */
export const endedAt = (loss: StoredLoss, { at, seenAt }: { at: Date; seenAt: Date }) => ({
  endedAt: at,
  seenAt: loss.level === "critical" ? seenAt : loss.seenAt,
});

/** A large or intended loss explains the counts that it left, so that only a further fall is another large one. */
export const reasonOf = ({ grewAt, markedBy, counts, falls }: StoredLoss): Reason => ({
  atMs: grewAt.getTime(),
  most: {
    ...(markedBy === null ? {} : counts),
    ...Object.fromEntries(falls.map(({ name, left }) => [name, left])),
  },
});
