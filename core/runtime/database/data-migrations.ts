import { z } from "zod";
import { createSnapshotStore } from "#core/backup/snapshots/index.ts";
import { readSetting, writeSetting } from "#core/engine/db/index.ts";
import { recallRecordsOfEndedLosses, upgradeLosses } from "#core/inspect/changes/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { recordEarlierProofs } from "#core/monitoring/evidence/index.ts";
import { copyFactsFromAuditLog } from "./audit-facts-store.ts";
import { convertOldRequests, type OldRequestDeps } from "./old-requests.ts";
import { convertOldShapes } from "./old-shapes.ts";

type Deps = Parameters<typeof recallRecordsOfEndedLosses>[0] & OldRequestDeps;

export const dataMigrationsSettingKey = "migrations.data";
const storedNames = defineStoredJson("the finished migrations of stored data", z.array(z.string()));

/** The names are stored. Each step can be repeated, because a crash can come before its name is written. */
const steps: Record<string, (deps: Deps) => Promise<unknown>> = {
  "losses in rows": upgradeLosses,
  "old shapes": convertOldShapes,
  "safeguard records": recordEarlierProofs,
  "no pins without an archive": ({ db }) => createSnapshotStore(db).unpinWithoutArchive(),
  "records of ended losses": recallRecordsOfEndedLosses,
  "facts from the audit log": copyFactsFromAuditLog,
  "requests in rows": convertOldRequests,
};

/** Runs the migrations that SQL can't express, each once, so that reads only know today's shapes. */
export async function migrateStoredData(deps: Deps): Promise<void> {
  const { prisma } = deps.db;
  const finishedNames = storedNames.readOr(await readSetting(prisma, dataMigrationsSettingKey), []);
  for (const [name, migrate] of Object.entries(steps)) {
    if (finishedNames.includes(name)) continue;
    await migrate(deps);
    finishedNames.push(name);
    await writeSetting(prisma, dataMigrationsSettingKey, JSON.stringify(finishedNames));
  }
}
