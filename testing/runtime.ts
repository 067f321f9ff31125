import { readdirSync } from "node:fs";
import path from "node:path";
import type { z } from "zod";
import { databaseName } from "#core/backup/self/backup-file-names.ts";
import type { SnapshotDetail, TakeInput } from "#core/backup/snapshots/contract.ts";
import { readEnv } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import type { Caller, RequestContext, UserCaller } from "#core/kernel/operations/operation.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { AuditEntry } from "#core/platform/audit/contract.ts";
import { buildRuntime, type Operations, type RuntimeOptions } from "#core/runtime/index.ts";
import { keepLog, noteSecret } from "./evidence.ts";
import { layFreshRecords, migrationsFolder } from "./fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";
import { runPeriodically } from "./periodic-rounds.ts";
import { askRecords, createTestDatabase, databaseUrlOf, isOnPostgresql } from "./test-records.ts";
import { waitFor } from "./wait-for.ts";

/** The file that identifies an archive folder. */
export const storeMark = ".snapkeep-archives";
/** The id of the cluster that CONSUL_HTTP_ADDR names. */
export const clusterId = "c-environment";

export type { UserCaller };
export const administrator: UserCaller = {
  kind: "person",
  userId: "u-ada",
  name: "ada",
  role: "administrator",
  grants: [{ role: "administrator", clusterId: null, datacenter: null }],
  sessionId: "session-of-ada",
  signedInWith: "password",
};

/** A user with this role. Default: for all clusters. */
export function userWith(role: string, scope: Scope = everywhere): UserCaller {
  return { ...administrator, role, grants: [{ role, ...scope }] };
}
export const systemCaller: Caller = { kind: "system", name: "test" };

export type OperationName = keyof Operations;
export type InputOf<Name extends OperationName> = z.input<Operations[Name]["input"]>;
export type OutputOf<Name extends OperationName> = z.output<Operations[Name]["output"]>;

export interface TestRuntimeOptions {
  consulAddress: string;
  token?: string | null | undefined;
  env?: Record<string, string>;
  /** The folder of an earlier runtime. Default: a new one. */
  dataFolder?: string;
  clock?: Clock;
  lease?: RuntimeOptions["lease"];
  /** Those of another version. */
  migrationsFolder?: string;
  aroundStore?: RuntimeOptions["aroundStore"];
  drillScheduleEveryMs?: number;
  scheduleEveryMs?: number;
  archiveChecksEveryMs?: number;
  liveChecksEveryMs?: number;
  backupsEveryMs?: number;
}

export type TestRuntime = Awaited<ReturnType<typeof startRuntime>>;

/** The environment of a tested Snapkeep, without the developer's own variables. */
export function testEnv(options: TestRuntimeOptions, dataFolder: string): Record<string, string> {
  const { consulAddress, token } = options;
  return {
    NODE_ENV: "test",
    SNAPKEEP_DATA: dataFolder,
    SNAPKEEP_LOG_LEVEL: "debug",
    ...(isOnPostgresql ? { SNAPKEEP_DATABASE_URL: databaseUrlOf(dataFolder) } : {}),
    // Disabled, because tests pause archives while they are read.
    SNAPKEEP_CHECK_GB_PER_DAY: "0",
    CONSUL_HTTP_ADDR: consulAddress,
    ...(token === undefined || token === null ? {} : { CONSUL_HTTP_TOKEN: token }),
    ...options.env,
  };
}

/**
 * The files in the archive folder including partials, sorted by name. Leaves out the mark of the folder, and indexes
 * next to their archive, which the background may be writing at any moment.
 */
export function listArchiveFiles(dataFolder: string): string[] {
  try {
    const all = readdirSync(path.join(dataFolder, "archives"));
    const names = all.filter((name) => name !== storeMark).sort();
    const indexSuffix = /\.contents(-partial)?$/;
    return names.filter(
      (name) => !indexSuffix.test(name) || !names.includes(name.replace(indexSuffix, ".snap")),
    );
  } catch {
    return [];
  }
}

export function isUnderWay(row: Pick<SnapshotDetail, "state">): boolean {
  return row.state === "taking" || row.state === "uploading";
}

/** A data folder as after a first start. */
export function newDataFolder(): string {
  const folder = makeTempFolder("snapkeep-data-");
  if (isOnPostgresql) createTestDatabase(folder);
  else layFreshRecords(path.join(folder, databaseName));
  return folder;
}

/** A test that chooses a worker's interval also asks for its rounds. */
function runChosenWorkers(options: TestRuntimeOptions): void {
  if (options.scheduleEveryMs) runPeriodically("schedules");
  if (options.drillScheduleEveryMs) runPeriodically("drills");
  if (options.archiveChecksEveryMs) runPeriodically("archive checks");
  if (options.liveChecksEveryMs) runPeriodically("live checks", "second looks");
  if (options.backupsEveryMs) runPeriodically("database backups");
}

/** Starts all of Snapkeep in this process, with its own data folder but without the HTTP server. */
export async function startRuntime(options: TestRuntimeOptions) {
  const dataFolder = options.dataFolder ?? newDataFolder();
  runChosenWorkers(options);
  const logLines: string[] = [];
  const runtime = await buildRuntime({
    env: readEnv(testEnv(options, dataFolder)),
    lease: options.lease,
    log: createLogger("debug", {
      write: (line: string) => {
        logLines.push(line);
        keepLog(line);
      },
    }),
    migrationsFolder: options.migrationsFolder ?? migrationsFolder,
    // Tests start hundreds of runtimes, and fill only the disks of those in a separate process.
    reserveBytesMax: 4096,
    // Only on request, because other tests check the contents of destinations.
    backupsEveryMs: options.backupsEveryMs ?? 24 * 3_600_000,
    // Only on request, because other tests count the requests to Consul.
    liveChecksEveryMs: options.liveChecksEveryMs ?? 24 * 3_600_000,
    ...(options.clock === undefined ? {} : { clock: options.clock }),
    ...(options.aroundStore === undefined ? {} : { aroundStore: options.aroundStore }),
    ...(options.drillScheduleEveryMs === undefined
      ? {}
      : { drillScheduleEveryMs: options.drillScheduleEveryMs }),
    ...(options.scheduleEveryMs === undefined ? {} : { scheduleEveryMs: options.scheduleEveryMs }),
    ...(options.archiveChecksEveryMs === undefined
      ? {}
      : { archiveChecksEveryMs: options.archiveChecksEveryMs }),
  });
  noteSecret(runtime.setupToken ?? "");
  noteSecret(options.token ?? "");
  let running = true;
  const stop = async () => {
    if (!running) return;
    running = false;
    await runtime.stop();
  };
  return {
    runtime,
    dataFolder,
    logLines,
    ...createAsk((name, caller, input) => runtime.execute(name, caller, input, testRequest())),
    /** Gives callers their accounts, without which their requests for approval are outdated. */
    async storeUsers(...callers: UserCaller[]): Promise<void> {
      const now = new Date().toISOString();
      const sql = `INSERT INTO "User" ("id", "name", "email", "grantsJson", "createdAt", "updatedAt") VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
      for (const { userId, name, grants } of callers)
        await askRecords(
          dataFolder,
          sql,
          userId,
          name,
          `${userId}@example.com`,
          JSON.stringify(grants),
          now,
          now,
        );
    },
    archiveFiles: () => listArchiveFiles(dataFolder),
    archivePath: (id: string) => path.join(dataFolder, "archives", `${id}.snap`),
    /** Ends the runtime and keeps its data folder for the next one. */
    stop,
    /** Ends the runtime and removes its data folder. */
    async remove(): Promise<void> {
      await stop();
      removeTempFolder(dataFolder);
    },
  };
}

let requestNumber = 0;

/** A request as an entry point would describe it. */
export function testRequest(door: RequestContext["door"] = "action"): RequestContext {
  requestNumber += 1;
  return { requestId: `req-test-${requestNumber}`, address: "127.0.0.1", userAgent: "vitest", door };
}

/** Helpers for tests, for a runtime in this or another process. */
export function createAsk(
  run: (name: OperationName, caller: Caller | null, input: unknown) => Promise<unknown>,
) {
  async function execute<Name extends OperationName>(
    name: Name,
    input: InputOf<Name>,
    caller: Caller | null = administrator,
  ): Promise<OutputOf<Name>> {
    return (await run(name, caller, input)) as OutputOf<Name>;
  }

  /** The stored snapshot, or null if it has no row. */
  async function snapshotRow(id: string): Promise<SnapshotDetail | null> {
    try {
      return await execute("snapshots.get", { id });
    } catch (error) {
      if (isAppError(error) && error.code === "not_found") return null;
      throw error;
    }
  }

  /** Waits until the snapshot has ended in any way. */
  function waitForSnapshot(id: string): Promise<SnapshotDetail> {
    return waitFor(`snapshot ${id} to be settled`, async () => {
      const row = await snapshotRow(id);
      if (row === null) throw new Error("It has no row.");
      return isUnderWay(row) ? null : row;
    });
  }

  async function beginTake(input: Partial<TakeInput> = {}, caller?: Caller): Promise<string> {
    return (await execute("snapshots.take", { clusterId, datacenter: "dc1", ...input }, caller)).id;
  }

  const take = async (input: Partial<TakeInput> = {}) => waitForSnapshot(await beginTake(input));

  return {
    execute,
    snapshotRow,
    waitForSnapshot,
    /** Starts a snapshot of dc1 by default. @returns its ID. */
    beginTake,
    /** A user's snapshot. The next round of summaries reads its archive, to create the index. */
    take,
    /** Takes a user's snapshot and creates its index, so that no background work reads its archive. */
    async takeIndexed(input: Partial<TakeInput> = {}): Promise<SnapshotDetail> {
      const snapshot = await take(input);
      if (snapshot.state !== "failed") await execute("contents.summary", { id: snapshot.id });
      return snapshot;
    },
    /** A snapshot as a schedule takes it. Its index is stored with the archive, and hasn't been opened. */
    takeScheduled: async (input: Partial<TakeInput> = {}) =>
      waitForSnapshot(await beginTake(input, systemCaller)),
    listRows: async () => (await execute("snapshots.list", { limit: 200 })).rows,
    /** The latest 200 entries of the audit log, oldest first. */
    auditRows: async (): Promise<AuditEntry[]> => {
      const { rows } = await execute("audit.list", { limit: 200 });
      return rows.reverse();
    },
  };
}
