import { mkdtempDisposableSync } from "node:fs";
import path from "node:path";
import { type Database, openDatabase } from "#core/engine/db/index.ts";
import { deferAsync } from "#core/kernel/disposal.ts";
import { createLogger } from "#core/kernel/logger.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import type { AuditListInput } from "#core/platform/audit/contract.ts";
import { auditListInput } from "#core/platform/audit/contract.ts";
import { type AuditService, createAuditService } from "#core/platform/audit/index.ts";
import { fillLog, plausibleRows, testChainKey } from "#testing/data/audit-log.ts";
import { toRepoPath } from "../lib/paths.ts";
import { type BenchFigure, toRow } from "./statistics.ts";

const fromMs = Date.UTC(2025, 0, 1);
const rounds = 20;

const computePercentile = (times: number[], share: number) => {
  const sorted = [...times].sort((a, b) => a - b);
  return Number((sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0).toFixed(2));
};

function toFigure(name: string, times: number[], targetMs: number): BenchFigure {
  const p95 = computePercentile(times, 0.95);
  const ours = `p50 ${computePercentile(times, 0.5).toFixed(1)} ms, p95 ${p95.toFixed(1)} ms`;
  return toRow({ name, ours, target: { text: `p95 < ${targetMs} ms`, isMet: p95 < targetMs } });
}

async function measureMs(work: () => unknown): Promise<number> {
  const startedMs = performance.now();
  await work();
  return performance.now() - startedMs;
}

async function listFilters({ prisma }: Database, entries: number): Promise<Record<string, AuditListInput>> {
  const toTimeAtShare = (share: number) => new Date(fromMs + share * entries * 30_000).toISOString();
  const [sample = {}] = await prisma.$queryRaw<Record<string, string>[]>`
    SELECT "targetId", "requestId", "correlationId", "address", "clusterId" FROM "AuditEntry"
    WHERE "targetId" IS NOT NULL AND "address" <> 'local' AND "entry" > ${Math.floor(entries / 2)} LIMIT 1`;
  return {
    none: {},
    "action common": { action: "snapshot.take" },
    "action rare": { action: "restore.run" },
    "action beginning": { action: "snapshot." },
    "outcome denied": { outcome: "denied" },
    "outcome ok": { outcome: "ok" },
    actor: { actor: "night-shift" },
    "time long ago": { from: toTimeAtShare(0.05), to: toTimeAtShare(0.06) },
    "outcome and time": { outcome: "failed", from: toTimeAtShare(0.3), to: toTimeAtShare(0.6) },
    "action and outcome": { action: "snapshot.download", outcome: "denied" },
    "actor and action": { actor: "grace", action: "secret.reveal" },
    "actor, action, outcome": { actor: "ada", action: "snapshot.pin", outcome: "failed" },
    "beginning and outcome": { action: "snapshot.", outcome: "denied" },
    snapshot: { targetId: sample.targetId },
    correlation: { correlationId: sample.correlationId },
    "text: snapshot id": { q: sample.targetId },
    "text: request id": { q: sample.requestId },
    "text: address": { q: sample.address },
    "text: network": { q: String(sample.address).split(".").slice(0, 3).join(".") },
    "text: common word": { q: "dc1" },
    "text: actor": { q: "ops-primary" },
    "text: detail": { q: "No cluster leader" },
    "text: word of an action": { q: "downloaded" },
    "text: nothing": { q: "zzzz-nothing" },
    cluster: { clusterId: sample.clusterId },
    "text and cluster": { q: "downloaded", clusterId: sample.clusterId },
    "text and action": { q: "dc1", action: "snapshot.download" },
    "text and rare action": { q: "dc1", action: "restore.run" },
    "text and outcome": { q: "ops-second", outcome: "denied" },
    "text and time": { q: "eu-west", from: toTimeAtShare(0.2), to: toTimeAtShare(0.25) },
  };
}

async function measurePages(audit: AuditService, filters: Record<string, AuditListInput>): Promise<number[]> {
  const times: number[] = [];
  for (const filter of Object.values(filters)) {
    const first = await audit.list(auditListInput.parse(filter));
    const second = first.nextCursor === null ? filter : { ...filter, cursor: first.nextCursor };
    const back = {
      ...filter,
      cursor: (await audit.list(auditListInput.parse(second))).previousCursor ?? undefined,
    };
    for (let round = 0; round < rounds; round += 1)
      for (const input of [filter, second, back])
        times.push(await measureMs(() => audit.list(auditListInput.parse(input))));
  }
  return times;
}

const caller: UserCaller = {
  kind: "person",
  userId: "u-ada",
  name: "ada",
  role: "operator",
  sessionId: "session",
  signedInWith: "password",
  grants: [{ role: "operator", clusterId: "c-1", datacenter: "dc1" }],
};

async function measureWrites(audit: AuditService, db: Database): Promise<number[]> {
  const datacenters = [{ clusterId: "c-1", datacenter: "dc1" }];
  const subject = {
    action: "snapshot.pin",
    caller,
    request: { requestId: "req-bench", address: "10.1.1.1", userAgent: "bench", door: "route" as const },
    target: { id: "s-bench", label: "bench", scopes: datacenters },
    reason: null,
    correlationId: "x-bench",
    changes: { before: { pinned: false }, after: { pinned: true } },
  };
  const times: number[] = [];
  // A change has a transaction anyway, so only the additional entry counts.
  for (let round = 0; round < 300; round += 1)
    await db.transaction(async (tx) => {
      times.push(await measureMs(() => audit.write(subject, "ok", null, tx)));
    });
  return times;
}

/** Reads filtered pages of a large audit log, and adds entries to it. */
export async function measureAudit(entries: number, parentFolder: string): Promise<BenchFigure[]> {
  using folder = mkdtempDisposableSync(path.join(parentFolder, "audit-"));
  const file = path.join(folder.path, "snapkeep.db");
  const db = await openDatabase({ file, migrationsFolder: toRepoPath("prisma/migrations") });
  await using _db = deferAsync(() => db.close());
  await fillLog(db, plausibleRows(entries, fromMs));
  const audit = createAuditService({
    db,
    clock: systemClock,
    log: createLogger("warn"),
    chainKey: testChainKey,
    folder: path.join(folder.path, "audit"),
  });
  return [
    toFigure(
      "a filtered page of the audit log",
      await measurePages(audit, await listFilters(db, entries)),
      30,
    ),
    toFigure("writing an audit entry", await measureWrites(audit, db), 2),
  ];
}
