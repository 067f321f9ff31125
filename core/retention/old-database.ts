import { z } from "zod";
import type { Tx } from "#core/db/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { conflict } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { OldDatabaseView } from "./contract.ts";
import type { RetentionStore } from "./store.ts";

const causeTexts = {
  restored: "Snapkeep's database was restored from a backup.",
  copied: "Snapkeep's database is a copy of another one.",
  "rolled back": "Snapkeep's database was replaced by an older one.",
  "used elsewhere": "Another instance has used a destination with a copy of Snapkeep's database.",
} as const;
export type OldDatabaseCause = keyof typeof causeTexts;

const finding = z.object({
  text: z.string(),
  /** When Snapkeep found it, by the wall clock and by core/db/seen-time.ts. */
  atMs: z.number(),
  seenMs: z.number(),
  /** The original may still be in use, and then keeps its destinations. */
  isCopy: z.boolean(),
});

export type OldDatabase = ReturnType<typeof createOldDatabase>;

/**
 * Remembers that this database may lack changes: a pin, longer rules, or the fact that another instance needs a copy.
 * The snapshots from before then stay, with their copies, until an administrator releases them.
 */
export function createOldDatabase(deps: {
  store: Pick<RetentionStore, "countBefore" | "oldDatabase" | "putOldDatabase">;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, clock, log } = deps;

  async function read(tx?: Tx): Promise<z.infer<typeof finding> | null> {
    const text = await store.oldDatabase(tx);
    return text === null ? null : finding.parse(JSON.parse(text));
  }

  return {
    read,
    async note(cause: OldDatabaseCause): Promise<void> {
      const isCopy = cause === "restored" || cause === "copied" || ((await read())?.isCopy ?? false);
      const found = { text: causeTexts[cause], atMs: clock.nowMs(), seenMs: clock.seenMs(), isCopy };
      await store.putOldDatabase(JSON.stringify(found));
      log.warn({ cause }, "database may be outdated, so earlier snapshots are kept");
    },
    /** Call it when an administrator has given a destination to this instance. The snapshots still stay. */
    async noteOriginal(): Promise<void> {
      const found = await read();
      if (found?.isCopy) await store.putOldDatabase(JSON.stringify({ ...found, isCopy: false }));
    },
    /** @returns null if nothing waits for a release. */
    async view(): Promise<OldDatabaseView | null> {
      const found = await read();
      if (found === null) return null;
      const since = new Date(found.atMs);
      const snapshots = await store.countBefore(since, new Date(found.seenMs));
      return snapshots === 0 ? null : { text: found.text, since: since.toISOString(), snapshots };
    },
    /** @throws AppError `conflict` if nothing is kept. */
    async release(tx: Tx): Promise<void> {
      if ((await read(tx)) === null) throw conflict("No snapshots are waiting to be released.");
      await store.putOldDatabase(null, tx);
    },
  };
}
