import path from "node:path";
import Sqlite from "better-sqlite3";
import pg from "pg";
import { type AuditDeps, type AuditSubject, createAuditService } from "#core/platform/audit/index.ts";
import { type Database, openDatabase } from "#core/engine/db/index.ts";
import { numbered } from "#core/engine/db/postgresql/numbered.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { testChainKey } from "./audit-log.ts";
import { migrationsFolder } from "./fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";
import { databaseUrlOf, isOnPostgresql, openTestDatabase } from "./test-records.ts";

export type AuditFixture = Awaited<ReturnType<typeof openAuditFixture>>;

/** Runs SQL that both databases accept, over one connection that Snapkeep doesn't know of. */
export type Intruder = (text: string, ...values: unknown[]) => Promise<Record<string, unknown>[]>;

async function asIntruder<T>(folder: string, work: (ask: Intruder) => Promise<T>): Promise<T> {
  if (isOnPostgresql) {
    const client = new pg.Client({ connectionString: databaseUrlOf(folder) });
    await client.connect();
    try {
      return await work(async (text, ...values) => (await client.query(numbered(text), values)).rows);
    } finally {
      await client.end();
    }
  }
  const db = new Sqlite(path.join(folder, "snapkeep.db"));
  try {
    return await work(async (text, ...values) => {
      const statement = db.prepare(text);
      if (statement.reader) return statement.all(...values) as Record<string, unknown>[];
      statement.run(...values);
      return [];
    });
  } finally {
    db.close();
  }
}

/** The triggers that prevent changes to the log. */
const guards = ["AuditEntry_stays_as_written", "AuditEntry_stays_until_archived"];

/**
 * An audit log with its own database, and ways to manipulate it with access to the database. `isUpgraded`: its first start
 * applies the migrations.
 */
export async function openAuditFixture(options: Partial<AuditDeps> = {}, { isUpgraded = false } = {}) {
  const folder = makeTempFolder("snapkeep-audit-");
  const file = path.join(folder, "snapkeep.db");
  const open: Database[] = [];
  const now = { ms: Date.UTC(2026, 6, 23, 3, 14, 2, 5) };
  const logged: Record<string, unknown>[] = [];
  const log = createLogger("warn", { write: (line) => void logged.push(JSON.parse(line)) });
  const archives = path.join(folder, "audit");
  const clock = { nowMs: () => now.ms, monotonicMs: () => performance.now() };

  async function another(more: Partial<AuditDeps> = {}) {
    const db = isUpgraded ? await openDatabase({ file, migrationsFolder }) : await openTestDatabase(folder);
    open.push(db);
    return {
      db,
      audit: createAuditService({
        db,
        clock,
        log,
        chainKey: testChainKey,
        folder: archives,
        ...options,
        ...more,
      }),
    };
  }

  return {
    ...(await another()),
    another,
    folder,
    archives,
    logged,
    now,
    /** Changes the database directly, after removing the triggers that prevent it. */
    tamper: <T = unknown>(work: (ask: Intruder) => Promise<T>): Promise<T> =>
      asIntruder(folder, async (ask) => {
        for (const name of guards)
          await ask(`DROP TRIGGER IF EXISTS "${name}"${isOnPostgresql ? ' ON "AuditEntry"' : ""}`);
        return work(ask);
      }),
    /** Reads or writes the database with all its triggers. */
    raw: <T = unknown>(work: (ask: Intruder) => Promise<T>): Promise<T> => asIntruder(folder, work),
    async close() {
      for (const db of open) await db.close();
      removeTempFolder(folder);
    },
  };
}

/** An action of a user, as an operation would record it. */
export function actOf(over: Partial<AuditSubject> = {}): AuditSubject {
  return {
    action: "snapshot.pin",
    caller: {
      kind: "person",
      userId: "u-ada",
      name: "ada",
      role: "operator",
      sessionId: "session-1",
      signedInWith: "password and code",
      grants: [{ role: "operator", clusterId: null, datacenter: null }],
    },
    request: { requestId: "req-7f3k2m9q1abc", address: "10.44.2.9", userAgent: "Firefox", door: "action" },
    target: {
      id: "s-7f3k2m9q1abc",
      label: "dc1, s-7f3k2m9q1abc",
      scopes: [{ clusterId: "c-prod", datacenter: "dc1" }],
    },
    reason: null,
    correlationId: "x-1",
    ...over,
  };
}
