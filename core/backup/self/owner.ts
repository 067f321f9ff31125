import { randomBytes, randomUUID } from "node:crypto";
import { z } from "zod";
import type { CopyStore } from "#core/backup/destinations/index.ts";
import type { DatabaseChoice } from "#core/backup/destinations/names.ts";
import type { OldDatabase } from "#core/backup/retention/index.ts";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type BackupSeries, type SeriesOwner, shortenInstallationId } from "./series.ts";

const settingKey = "backup.owner";
/** Stands for this installation under a version whose series had no owner. */
const earlierVersion = "";

const stored = z.object({
  instance: z.string(),
  /** The time of the finding that the database is old or a copy, after which this instance began. */
  findingMs: z.number().nullable(),
  /** The instances that had this database before. */
  before: z.array(z.string()),
});
const storedOwner = defineStoredJson("the owner of its database backups", stored);
type Stored = z.infer<typeof stored>;

/** `before`: the instances whose series this one has taken over. */
export type OwnSeries = SeriesOwner & { before: readonly string[] };

/**
 * Names the owner of new series. A database that was restored or copied becomes a new instance, because its original
 * may still need its series. They are taken over when an administrator releases the earlier snapshots.
 */
export async function readOrCreateSeriesOwner(deps: {
  db: Database;
  store: Pick<CopyStore, "readOrCreateInstallationId">;
  oldDatabase: Pick<OldDatabase, "readOpenFinding">;
  /** Whether any destination has had a backup of this database. */
  hasBackups: () => Promise<boolean>;
}): Promise<OwnSeries> {
  const { prisma } = deps.db;
  const text = await readSetting(prisma, settingKey);
  const findingMs = (await deps.oldDatabase.readOpenFinding())?.atMs ?? null;
  let savedOwner: Stored | null = storedOwner.readOr(text, null);
  if (savedOwner === null || (findingMs !== null && findingMs !== savedOwner.findingMs)) {
    const first = text === null && (await deps.hasBackups()) ? [earlierVersion] : [];
    const before = savedOwner === null ? first : [...savedOwner.before, savedOwner.instance];
    savedOwner = { instance: randomBytes(4).toString("hex"), findingMs, before };
    await writeSetting(prisma, settingKey, JSON.stringify(savedOwner));
  }
  return {
    installation: shortenInstallationId(await deps.store.readOrCreateInstallationId(randomUUID)),
    instance: savedOwner.instance,
    before: findingMs === null ? savedOwner.before : [],
  };
}

/** Whether this instance can delete a series in a destination. */
export function isOwnSeries(
  { owner, begunAt }: Pick<BackupSeries, "owner" | "begunAt">,
  ownSeries: OwnSeries,
  destination: { createdAt: Date; databaseChoice: DatabaseChoice | null },
): boolean {
  if (owner !== null)
    return (
      owner.installation === ownSeries.installation &&
      [ownSeries.instance, ...ownSeries.before].includes(owner.instance)
    );
  // Until an administrator has decided, these may have the only instance key outside this host.
  if (destination.databaseChoice === "inherited") return false;
  // The name of a series has whole seconds.
  return (
    ownSeries.before.includes(earlierVersion) && begunAt.getTime() + 1_000 > destination.createdAt.getTime()
  );
}
