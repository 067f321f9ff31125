import { z } from "zod";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

const settingKey = "schedules.objectiveHistory";
const rpoRecord = z.object({ sinceMs: z.number(), minutes: z.number() });
export type RpoRecord = z.infer<typeof rpoRecord>;
/** By `toScopeKey`, in the order of writing. Removed datacenters stay, because reports still cover them. */
type RpoHistory = Readonly<Record<string, readonly RpoRecord[]>>;
export const storedRpoHistory = defineStoredJson(
  "the history of RPOs",
  z.record(z.string(), z.array(rpoRecord)),
);

/** The RPOs that alerts have used, so that a report can judge the past by them. */
export function createRpoHistory(db: Database) {
  // Every page reads it, and it rarely changes.
  let parsed: { text: string | null; history: RpoHistory } = { text: null, history: {} };
  return {
    async read(): Promise<RpoHistory> {
      const text = await readSetting(db.prisma, settingKey);
      if (text !== parsed.text) parsed = { text, history: storedRpoHistory.readOr(text, {}) };
      return parsed.history;
    },

    /** Adds the RPOs that differ from the last record of their datacenter, or are its first. */
    async appendChangedRpos(history: RpoHistory, current: ReadonlyMap<string, RpoRecord[]>): Promise<void> {
      const changed = [...current]
        .filter(([key, records]) => history[key]?.at(-1)?.minutes !== records.at(-1)?.minutes)
        .map(([key, records]) => [key, [...(history[key] ?? []), ...records]]);
      if (changed.length > 0)
        await writeSetting(
          db.prisma,
          settingKey,
          JSON.stringify({ ...history, ...Object.fromEntries(changed) }),
        );
    },
  };
}
