import { cpSync, existsSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import {
  acquireAndKeepLease,
  copyToPostgresql,
  lockInstance,
  openDatabase,
  readDatabaseUrl,
  saveDatabaseUrl,
} from "#core/engine/db/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { layFreshRecords, migrationsFolder } from "#testing/fresh-records.ts";
import { refusal } from "#testing/refusal.ts";
import { askPostgres } from "#testing/servers/postgres.ts";
import { createTestDatabase, databaseUrlOf, withRecordsFile } from "#testing/test-records.ts";
import { loadServerKeyring } from "../keyring/master-key.ts";
import { createPlatformServices } from "../services/platform.ts";
import { moveDatabaseToPostgresql } from "./move-to-postgresql.ts";

const log = createLogger("silent");

/** A stopped installation on SQLite with three audit entries, and an empty PostgreSQL database. */
async function install() {
  const dataFolder = folderWith({});
  const env = readEnv({ SNAPKEEP_DATA: dataFolder });
  const file = path.join(dataFolder, "snapkeep.db");
  layFreshRecords(file);
  const db = await openDatabase({ file, migrationsFolder });
  const box = await loadServerKeyring({ env, dataFolder, db, log });
  const { audit } = createPlatformServices({
    env,
    db,
    box,
    clock: systemClock,
    log,
    dataFolder,
    version: "test",
  });
  await audit.prepareChainAndSearchIndex();
  for (const by of ["first", "second", "third"])
    await audit.write(
      createSystemSubject({ action: "person.grants", by, target: { id: null, label: "ada" } }),
      "ok",
    );
  await db.close();
  createTestDatabase(dataFolder);
  const url = databaseUrlOf(dataFolder);
  return {
    dataFolder,
    env,
    file,
    url,
    move: () => moveDatabaseToPostgresql({ env, to: url, migrationsFolder, log }),
  };
}

type Preparation = (installation: Awaited<ReturnType<typeof install>>) => unknown;
const inTarget =
  (text: string): Preparation =>
  ({ url }) =>
    askPostgres(url, text);
const beforeInsert = (table: string, body: string) =>
  inTarget(`CREATE FUNCTION "fault"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN ${body}; END $$;
    CREATE TRIGGER "fault" BEFORE INSERT ON "${table}" FOR EACH ROW EXECUTE FUNCTION "fault"()`);
const loseRows = beforeInsert("Setting", "RETURN NULL");
const changeEntries = beforeInsert("AuditEntry", `NEW."actorName" = 'other'; RETURN NEW`);
const repairTarget = inTarget(`DROP FUNCTION "fault" CASCADE`);
const addSetting = inTarget(`INSERT INTO "Setting" ("key", "value") VALUES ('a', 'b')`);
const addSnapshot =
  inTarget(`INSERT INTO "Snapshot" ("id", "state", "takenAt", "clusterName", "source", "mode", "byName", "correlationId", "startedAt")
  VALUES ('', '', now(), '', '', '', '', '', now())`);
const breakLog: Preparation = ({ dataFolder }) =>
  withRecordsFile(dataFolder, (db) =>
    db.exec(`DROP TRIGGER "AuditEntry_stays_as_written";
      UPDATE "AuditEntry" SET "actorName" = 'other' WHERE "actorName" = 'third'`),
  );
const tryMove: Preparation = ({ move }) => refusal(move());
const goBack: Preparation = ({ dataFolder }) => rmSync(path.join(dataFolder, "database.url"));
const interruptMove: Preparation = ({ file, url }) => copyToPostgresql(file, { url });
const runOnFile: Preparation = ({ dataFolder }) =>
  onTestFinished(lockInstance(path.join(dataFolder, "instance.lock")));
const replaceKey: Preparation = ({ dataFolder }) =>
  writeFileSync(path.join(dataFolder, "secret.key"), "other".repeat(8));
const runOnTarget: Preparation = async ({ url }) => {
  const lease = await acquireAndKeepLease({ url, address: "server", log, onLost: () => undefined });
  await lease.release();
};

it.each<[string, Preparation[]]>([
  ["the target is empty", []],
  ["an earlier move was interrupted", [interruptMove]],
  ["an earlier move lost rows", [loseRows, tryMove, repairTarget]],
  ["its audit log was already broken", [breakLog]],
])("an installation moves if %s", async (_, steps) => {
  const installation = await install();
  for (const step of steps) await step(installation);
  await installation.move();
  expect(readDatabaseUrl(installation.env)).toBe(installation.url);
  expect(existsSync(path.join(installation.dataFolder, "postgresql.used"))).toBe(true);
});

it.each<[string, string, Preparation[]]>([
  ["it uses PostgreSQL", "already uses", [({ env, url }) => saveDatabaseUrl(env, `${url}_other`)]],
  ["it has no database", "No Snapkeep data", [({ file }) => rmSync(file)]],
  ["its server is running", "Stop it first", [runOnFile]],
  ["its key is wrong", "another key", [replaceKey]],
  ["the target has a setting", "already contains", [addSetting]],
  ["the target has a snapshot", "already contains", [addSnapshot]],
  ["the target has audit entries", "already contains", [interruptMove, inTarget(`DELETE FROM "Setting"`)]],
  ["the target has a finished move", "already contains", [tryMove, goBack]],
  ["a server has used the target of an interrupted move", "already contains", [interruptMove, runOnTarget]],
  ["rows don't arrive", "but 0 arrived", [loseRows]],
  ["audit entries arrive changed", "doesn't verify", [changeEntries]],
  ["a broken audit log arrives with an earlier break", "doesn't verify", [breakLog, changeEntries]],
])("an installation stays where it is if %s", async (_, reason, steps) => {
  const installation = await install();
  for (const step of steps) await step(installation);
  expect(await refusal(installation.move())).toMatch(reason);
  expect(readDatabaseUrl(installation.env)).not.toBe(installation.url);
});

it("a move with the wrong key doesn't upgrade the SQLite file", async () => {
  const installation = await install();
  const { env, url, dataFolder } = installation;
  replaceKey(installation);
  const newer = folderWith({ "29990101000000_newer/migration.sql": `CREATE TABLE "Newer" ("id" TEXT);` });
  cpSync(migrationsFolder, newer, { recursive: true });
  expect(await refusal(moveDatabaseToPostgresql({ env, to: url, migrationsFolder: newer, log }))).toMatch(
    "another key",
  );
  expect(await withRecordsFile(dataFolder, (db) => db.pragma("table_info(Newer)"))).toEqual([]);
});
