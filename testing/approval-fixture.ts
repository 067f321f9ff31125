// The real services on a real database, with rows that tests write themselves. No job is started, so nothing asks Consul.
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { createApprovalService, createApprovalStore } from "#core/platform/approvals/index.ts";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import type { ActContext } from "#core/engine/db/index.ts";
import type { Caller, UserCaller, RequestContext } from "#core/kernel/operation.ts";
import { everywhere, type Scope } from "#core/kernel/permission.ts";
import { createSecretBox } from "#core/kernel/secret-box.ts";
import { writeArchive } from "./archive-writer.ts";
import { makeTempFolder } from "./leftovers.ts";
import { createRestoreServices } from "./restore-services.ts";
import { openTestDatabase } from "./test-records.ts";

export const dc1 = { clusterId: "c-prod", datacenter: "dc1" };
const startMs = Date.UTC(2030, 0, 1);
/** A time relative to the start of each test. */
export const at = (offsetMs: number): Date => new Date(startMs + offsetMs);

export const user = (name: string, role = "administrator", scope: Scope = everywhere): UserCaller => ({
  kind: "person",
  role,
  grants: [{ role, ...scope }],
  sessionId: name,
  signedInWith: "password",
  userId: name,
  name,
});
/** @param makerId null: it was created on the command line. */
export function tokenOf(makerId: string | null): Caller {
  const { role, grants } = user("");
  return { kind: "token", tokenId: "t-1", name: "script", role, grants, makerId };
}

export const system: Caller = { kind: "system", name: "test" };
export const request: RequestContext = {
  requestId: "req-1",
  address: "local",
  userAgent: null,
  door: "action",
};

type ApprovalDeps = Parameters<typeof createApprovalService>[0];
export type ApprovalFixture = Awaited<ReturnType<typeof openApprovalFixture>>;

export async function openApprovalFixture() {
  let nowMs = startMs;
  const clock = { nowMs: () => nowMs, seenMs: () => nowMs, monotonicMs: () => 0 };
  const folder = makeTempFolder("snapkeep-approvals-");
  const archivesFolder = path.join(folder, "archives");
  const db = await openTestDatabase(folder);
  const { prisma } = db;
  const archive = writeArchive();
  mkdirSync(archivesFolder, { recursive: true });

  async function addSnapshot(id: string, more: Partial<Prisma.SnapshotUncheckedCreateInput> = {}) {
    writeFileSync(path.join(archivesFolder, `${id}.snap`), archive);
    const by = {
      clusterName: "prod",
      source: "manual",
      mode: "consistent",
      byName: "ada",
      correlationId: id,
    } as const;
    const file = { archiveBytes: archive.length, archiveSha256: "checksum" };
    await prisma.snapshot.create({
      data: { id, state: "verified", takenAt: at(0), startedAt: at(0), ...dc1, ...by, ...file, ...more },
    });
  }

  let services = createRestoreServices(db, clock, folder);
  return {
    db,
    folder,
    prisma,
    addSnapshot,
    get services() {
      return services;
    },
    /** Forgets what the services have in memory. */
    restart(): void {
      services = createRestoreServices(db, clock, folder);
    },
    createApprovals: (deps: Pick<ApprovalDeps, "users" | "permissionOf" | "perform">) =>
      createApprovalService({
        clock,
        box: createSecretBox("a key for tests, and for nothing else"),
        clusters: services.clusters,
        store: createApprovalStore(db),
        ...deps,
      }),
    setTime(offsetMs: number): void {
      nowMs = startMs + offsetMs;
    },
    changeCluster: (data: Prisma.ClusterUpdateInput) =>
      prisma.cluster.update({ where: { id: dc1.clusterId }, data: { updatedAt: at(0), ...data } }),

    /** Runs `work` like an operation, but drops what it wants to start after the commit. */
    act: <T>(caller: Caller, work: (context: ActContext) => Promise<T>, cause?: RequestContext["cause"]) =>
      db.transaction((tx) => {
        const common = {
          caller,
          request: { ...request, ...(cause && { cause }) },
          correlationId: "x-1",
        };
        const subject = { ...common, action: "change", reason: null, target: { id: null, label: "" } };
        return work({
          ...common,
          tx,
          subject,
          reach: null,
          afterCommit: () => undefined,
          changed: () => undefined,
        });
      }),

    /** Leaves only the cluster "prod", which requires approval. */
    async reset(): Promise<void> {
      nowMs = startMs;
      services = createRestoreServices(db, clock, folder);
      await db.transaction(async (tx) => {
        const tables = "Approval RestoreEvent Restore RestorePreflight Recovery Snapshot Cluster".split(" ");
        for (const table of tables) await tx.$executeRawUnsafe(`DELETE FROM "${table}"`);
        const settings = {
          addressesJson: '["http://consul.invalid"]',
          restoreApproval: "second-person",
        } as const;
        await tx.cluster.create({
          data: {
            id: dc1.clusterId,
            name: "prod",
            source: "console",
            ...settings,
            createdAt: at(0),
            updatedAt: at(0),
          },
        });
      });
    },
    close: db.close,
  };
}

/** A restore of the snapshot "s-1" to dc1 by ada that has finished. */
export const restoreRow = (id: string, more: Partial<Prisma.RestoreUncheckedCreateInput> = {}) => ({
  ...({ id, state: "succeeded", phase: "done", snapshotId: "s-1", archiveSha256: "checksum" } as const),
  ...{ ...dc1, clusterName: "prod", reason: "a test", byUserId: "ada", byName: "ada" },
  ...{ startedAt: at(0), bytesTotal: 1, correlationId: id },
  ...more,
});

/** The stored facts of a partial restore that writes some of the snapshot's keys. */
export const writes = (written: number, all = 100) => ({
  countsJson: JSON.stringify({ keys: { written, all } }),
});

/** A partial restore of one key in dc1 that ada has planned. */
export const partialRestoreRow = (id: string, more: Partial<Prisma.RecoveryUncheckedCreateInput> = {}) => ({
  ...({ id, state: "planned", snapshotId: "s-1", selectionJson: '[{"prefix":""}]' } as const),
  ...{ ...dc1, clusterName: "prod", byUserId: "ada", byName: "ada", ...writes(1) },
  ...{ plannedAt: at(0), clusterUpdatedAt: at(0), correlationId: id },
  ...more,
});
