import { readFile, stat, writeFile } from "node:fs/promises";
import path from "node:path";
import { z } from "zod";
import type { OldDatabase, OldDatabaseCause } from "#core/backup/retention/index.ts";
import { readPostgresqlIdentity, readSetting, writeSetting } from "#core/engine/db/index.ts";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { Base } from "../base.ts";
import { startCounterFileName } from "./missing-database.ts";
import { resolveSqlitePath } from "./open-server-database.ts";

const settingKey = "database.origin";

const origin = z.object({
  count: z.number(),
  kind: z.enum(["sqlite", "postgresql"]),
  /** Identifiers that survive a restart or a remount, but not a copy. File systems differ, so one match is enough. */
  marks: z.array(z.string()),
});
const storedOrigin = defineStoredJson("the origin of its database", origin);
type Origin = z.infer<typeof origin>;
type Deps = Pick<Base, "dataFolder" | "db" | "env" | "images" | "isRestored" | "log"> & {
  oldDatabase: Pick<OldDatabase, "markDatabaseOutdated">;
};

/**
 * Finds out at the start whether the database is the one that Snapkeep left. It can't tell a clone of a whole disk from
 * the original. The markers of destinations reveal that.
 */
export async function detectOldDatabaseAndCountStart(deps: Deps): Promise<{ stop: () => Promise<void> }> {
  const { db, log } = deps;
  const file = path.join(deps.dataFolder, startCounterFileName);
  const stored = await readSetting(db.prisma, settingKey);
  const before = storedOrigin.readOr(stored, null);
  const [counter] = await Promise.allSettled([readFile(file, "utf8").catch(nullIfMissing)]);
  const counted = counter.status === "fulfilled" ? Number(counter.value) || 0 : 0;
  const now: Origin = { count: counted, ...(await readDatabaseIdentity(deps)) };
  const isUnreadable = stored !== null && (before === null || counter.status === "rejected");
  const doubt = isUnreadable ? "unreadable" : detectOldDatabaseCause(before, now);
  const cause = deps.isRestored ? "restored" : doubt;
  if (cause !== null) await deps.oldDatabase.markDatabaseOutdated(cause);

  let count = Math.max(counted, before?.count ?? 0);
  async function incrementCounter(): Promise<void> {
    count += 1;
    try {
      // The database first, so that it is never behind after a crash.
      await writeSetting(db.prisma, settingKey, JSON.stringify({ ...now, count }));
      await writeFile(file, `${count}\n`, { mode: 0o600 });
    } catch (error) {
      log.warn({ err: error }, "number of starts could not be saved");
    }
  }
  await incrementCounter();
  return { stop: incrementCounter };
}

function detectOldDatabaseCause(before: Origin | null, now: Origin): OldDatabaseCause | null {
  if (now.count > (before?.count ?? 0)) return "rolled back";
  // `snapkeep records` moves the database on purpose.
  if (before === null || before.kind !== now.kind) return null;
  return before.marks.some((mark) => now.marks.includes(mark)) ? null : "copied";
}

async function readDatabaseIdentity({ db, env, images }: Deps): Promise<Omit<Origin, "count">> {
  if (images === null) return { kind: "postgresql", marks: [await readPostgresqlIdentity(db)] };
  const { ino, birthtimeMs } = await stat(resolveSqlitePath(env));
  return { kind: "sqlite", marks: [`inode ${ino}`, ...(birthtimeMs > 0 ? [`born ${birthtimeMs}`] : [])] };
}
