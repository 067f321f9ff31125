import { z } from "zod";
import type { Tx } from "#core/engine/db/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { OldDatabaseView } from "./contract.ts";
import type { RetentionStore } from "./store.ts";

const causeTexts = {
  restored: "Snapkeep's database was restored from a backup.",
  copied: "Snapkeep's database is a copy of another database.",
  "rolled back": "Snapkeep's database was replaced by an older one.",
  "used elsewhere": "Another instance has used a destination with a copy of Snapkeep's database.",
  "newer copies": "A destination has snapshots that are newer than Snapkeep's database.",
  "newer archives": "The archive folder had snapshots that Snapkeep's database didn't know.",
  unreadable: "Snapkeep can't tell whether its database was restored or copied.",
} as const;
export type OldDatabaseCause = keyof typeof causeTexts;

const finding = z.object({
  text: z.string(),
  /** When Snapkeep found it, by the wall clock and by core/engine/db/seen-time.ts. */
  atMs: z.number(),
  seenMs: z.number(),
  /** The original may still be in use, and then keeps its destinations. */
  isCopy: z.boolean(),
  isReleased: z.boolean().default(false),
  /** The destinations that can still prove that a copied database was only moved. */
  witnesses: z.array(z.string()).default([]),
});
const storedFinding = defineStoredJson("the hold on earlier snapshots", finding);

type Finding = z.infer<typeof finding>;
export type OldDatabase = ReturnType<typeof createOutdatedDatabaseGuard>;

/**
 * Remembers that this database may lack changes: a pin, longer rules, or the fact that another instance needs a copy.
 * The snapshots from before then stay, with their copies, until an administrator releases them, or the
 * destinations prove that the database was only moved (core/runtime/database/moved-database.ts).
 */
export function createOutdatedDatabaseGuard(deps: {
  store: Pick<
    RetentionStore,
    | "countSnapshotsBefore"
    | "listDestinationIds"
    | "findDestinationUsedElsewhere"
    | "readOldDatabase"
    | "putOldDatabase"
  >;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, clock, log } = deps;
  /**
   * Used if the stored finding is unreadable. Findings are identified by their time, so this one has the time of the
   * start.
   */
  const unreadable = finding.parse({
    text: causeTexts.unreadable,
    atMs: clock.nowMs(),
    seenMs: clock.seenMs(),
    isCopy: true,
  });

  async function readLastFinding(tx?: Tx): Promise<Finding | null> {
    const text = await store.readOldDatabase(tx);
    return text === null ? null : storedFinding.readOr(text, unreadable);
  }
  async function readOpenFinding(tx?: Tx): Promise<Finding | null> {
    const lastFinding = await readLastFinding(tx);
    return lastFinding?.isReleased ? null : lastFinding;
  }

  async function markDatabaseOutdated(cause: OldDatabaseCause): Promise<void> {
    const before = await readOpenFinding();
    // If the database is a copy, that explains all later findings, so their causes don't replace it.
    const { text, isCopy } = before?.isCopy
      ? before
      : { text: causeTexts[cause], isCopy: cause === "restored" || cause === "copied" };
    const witnesses = cause === "copied" ? (before?.witnesses ?? (await store.listDestinationIds())) : [];
    // A command only knows the running time that the server has last saved.
    const seenMs = Math.max(clock.seenMs(), before?.seenMs ?? 0);
    await store.putOldDatabase(JSON.stringify({ text, isCopy, witnesses, atMs: clock.nowMs(), seenMs }));
    log.warn({ cause }, "database may be outdated, so earlier snapshots are kept");
  }

  /** Call it if a destination isn't as this database left it. Then only an administrator can end the hold. */
  async function ruleOutMove(destinationId: string): Promise<void> {
    const openFinding = await readOpenFinding();
    if (openFinding?.witnesses.includes(destinationId))
      await store.putOldDatabase(JSON.stringify({ ...openFinding, witnesses: [] }));
  }

  return {
    readOpenFinding,
    markDatabaseOutdated,
    ruleOutMove,
    /** Call it for a snapshot that this database should know. An earlier finding may already explain it. */
    async markOutdatedIfUnexplained(takenAt: Date): Promise<void> {
      const explainedMs = (await readLastFinding())?.atMs ?? Number.NEGATIVE_INFINITY;
      if (takenAt.getTime() > explainedMs && takenAt.getTime() <= clock.nowMs())
        await markDatabaseOutdated("newer copies");
    },
    /** Call it when an administrator has given a destination to this instance. The snapshots still stay. */
    async markDatabaseAsOriginal(): Promise<void> {
      const openFinding = await readOpenFinding();
      if (openFinding?.isCopy) await store.putOldDatabase(JSON.stringify({ ...openFinding, isCopy: false }));
    },
    /** @returns null if nothing waits for a release. */
    async readView(): Promise<OldDatabaseView | null> {
      const openFinding = await readOpenFinding();
      if (openFinding === null) return null;
      const since = new Date(openFinding.atMs);
      const snapshots = await store.countSnapshotsBefore(since, new Date(openFinding.seenMs));
      return snapshots === 0 ? null : { text: openFinding.text, since: since.toISOString(), snapshots };
    },
    /** @throws AppError `conflict` if nothing is kept, or if another instance needs the copies. */
    async releaseKeptSnapshots(tx: Tx): Promise<void> {
      const openFinding = await readOpenFinding(tx);
      if (openFinding === null) throw createConflictError("No snapshots are waiting to be released.");
      const name = await store.findDestinationUsedElsewhere(tx);
      if (name !== null)
        throw createConflictError(
          `Another instance is using ${name}, and needs its copies. In a test instance, remove that destination first. Otherwise, stop the other instance and confirm the location.`,
        );
      await store.putOldDatabase(JSON.stringify({ ...openFinding, isReleased: true }), tx);
    },
  };
}
