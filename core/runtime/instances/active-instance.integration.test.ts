import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { computeKeyMark, openPostgresql, writeKeyMark } from "#core/engine/db/index.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { askPostgres, type Postgres, startPostgres } from "#testing/servers/postgres.ts";
import { getPostgresqlMigrationsFolder } from "../database/open-server-database.ts";
import { waitForActiveLease } from "./active-instance.ts";

const secret = "a secret that all instances share";
const log = createLogger("silent");
describe("an instance on PostgreSQL", () => {
  let postgres: Postgres;
  let url: string;

  const start = (SNAPKEEP_SECRET: string, signal?: AbortSignal) => {
    const env = readEnv({ SNAPKEEP_DATA: makeTempFolder("snapkeep-data-"), SNAPKEEP_SECRET });
    return waitForActiveLease({
      env,
      log,
      url,
      migrationsFolder,
      ...(signal === undefined ? {} : { signal }),
    });
  };

  beforeAll(async () => {
    postgres = await startPostgres();
    url = await postgres.createDatabase();
  });
  afterAll(() => postgres?.stop());

  it("an instance that could never take over fails instead of standing by", async () => {
    const lease = await start(secret);
    const db = await openPostgresql({
      url,
      migrationsFolder: getPostgresqlMigrationsFolder(migrationsFolder),
      lease,
    });
    await writeKeyMark(db, computeKeyMark(createSecretBox(secret)));
    await expect(start("another secret that doesn't fit here")).rejects.toThrow(/encrypted with another key/);

    const stopping = new AbortController();
    const waiting = start(secret, stopping.signal);
    stopping.abort(new Error("it was still waiting"));
    await expect(waiting).rejects.toThrow("it was still waiting");

    await askPostgres(
      url,
      `INSERT INTO "_prisma_migrations" ("id", "checksum", "migration_name") VALUES ('x', 'x', '29991231000000_next')`,
    );
    await expect(start(secret)).rejects.toThrow(/created by a newer version/);
    await db.close();
    await lease.release();
  });

  it("names the setting if the database refuses it", async () => {
    const { href } = Object.assign(new URL(url), { password: "wrong" });
    const env = readEnv({});
    await expect(waitForActiveLease({ env, log, url: href, migrationsFolder })).rejects.toThrow(
      /Check the user and the password in SNAPKEEP_DATABASE_URL/,
    );
  });
});
