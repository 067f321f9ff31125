import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { type PostgresqlSource, postgresqlMarkName } from "#core/engine/db/index.ts";
import { createSecretFileReader, type Env } from "#core/kernel/env.ts";
import { inheritFolderOwner } from "#core/kernel/files/owner.ts";

// What a data folder knows about its PostgreSQL database, for when the database itself can't be trusted.

const verifiedName = "postgresql.verified";
const earlierLine = "It was used by an earlier version, which ignored ?schema= in the URL.\n";
const hasDataFile = (env: Env, name: string): boolean => existsSync(path.resolve(env.SNAPKEEP_DATA, name));

/** Older data folders have no mark. Their traces are the URL saved by a move, or audit anchors without a SQLite file. */
const usedPostgresqlWithoutMarker = (env: Env): boolean =>
  !hasDataFile(env, postgresqlMarkName) &&
  (hasDataFile(env, "database.url") ||
    (hasDataFile(env, "audit/anchors.jsonl") && !hasDataFile(env, "snapkeep.db")));

export const hasUsedPostgresql = (env: Env): boolean =>
  hasDataFile(env, postgresqlMarkName) || usedPostgresqlWithoutMarker(env);

function wasUsedByEarlierVersion(env: Env): boolean {
  if (!hasDataFile(env, postgresqlMarkName)) return usedPostgresqlWithoutMarker(env);
  return readFileSync(path.resolve(env.SNAPKEEP_DATA, postgresqlMarkName), "utf8").includes(earlierLine);
}

export function markPostgresqlUsed(env: Env): void {
  if (hasDataFile(env, postgresqlMarkName)) return;
  const file = path.resolve(env.SNAPKEEP_DATA, postgresqlMarkName);
  try {
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    const text = "This data folder belongs to a PostgreSQL database. See docs/postgresql.md.\n";
    writeFileSync(file, usedPostgresqlWithoutMarker(env) ? `${text}${earlierLine}` : text, { mode: 0o600 });
    inheritFolderOwner(file);
  } catch {
    // A full disk must not stop the start. The next one tries again.
  }
}

/** The connection settings for a database, with the list of servers whose certificates were verified before. */
export function createPostgresqlSource(env: Env, url: string): PostgresqlSource {
  const file = path.resolve(env.SNAPKEEP_DATA, verifiedName);
  const wasServerVerified = (server: string) =>
    existsSync(file) && readFileSync(file, "utf8").split("\n").includes(server);
  function rememberVerifiedServer(server: string): void {
    try {
      if (wasServerVerified(server)) return;
      appendFileSync(file, `${server}\n`, { mode: 0o600 });
      inheritFolderOwner(file);
    } catch {
      // Before the first start, there is no folder. The next connection tries again.
    }
  }
  // A data folder without the mark has no list of verified servers, and relies on every certificate being verified.
  const verified = {
    has: (server: string) => wasServerVerified(server) || usedPostgresqlWithoutMarker(env),
    add: rememberVerifiedServer,
  };
  const renewedUrl =
    url === env.SNAPKEEP_DATABASE_URL ? createSecretFileReader(env, "SNAPKEEP_DATABASE_URL") : undefined;
  return {
    url,
    renewedUrl,
    verified,
    keepsTables: env.SNAPKEEP_NEW_DATABASE !== true && wasUsedByEarlierVersion(env),
  };
}
