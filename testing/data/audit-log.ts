import type { Database } from "#core/engine/db/index.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import {
  type AuditColumns,
  type ChainLink,
  computeChainHash,
  createChainSigners,
  hashedColumns,
  toCanonicalFields,
  toCanonicalText,
} from "#core/platform/audit/chain/canonical.ts";
import { firstPreviousHash } from "#core/platform/audit/contract.ts";
import { toStoredTime } from "#core/platform/audit/reading/rows.ts";
import { createAuditStore } from "#core/platform/audit/store.ts";

export const testChainKey = "a key for tests and benchmarks, and for nothing else";

const base32 = "0123456789abcdefghjkmnpqrstvwxyz";

/** Pseudo-random numbers that are the same in every run. */
function createDice(seed: number) {
  let state = seed;
  const next = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
  return {
    next,
    pick: <T>(list: readonly [T, ...T[]]): T => list[Math.floor(next() * list.length)] ?? list[0],
    id: (prefix: string) =>
      `${prefix}-${Array.from({ length: 12 }, () => base32[Math.floor(next() * 32)]).join("")}`,
  };
}

const users: [string, ...string[]] = [
  "ops-primary",
  "ops-second",
  "night-shift",
  "read-only",
  "ada",
  "grace",
  "linus",
];
const acts: [readonly [string, number], ...(readonly [string, number])[]] = [
  ["snapshot.take", 0.42],
  ["session.sign_in", 0.16],
  ["snapshot.verify", 0.14],
  ["snapshot.download", 0.08],
  ["snapshot.compare", 0.06],
  ["snapshot.pin", 0.05],
  ["snapshot.values", 0.04],
  ["secret.reveal", 0.02],
  ["cluster.update", 0.015],
  ["token.create", 0.01],
  ["snapshot.delete", 0.004],
  ["restore.run", 0.001],
];
/** Selects an action for a number from 0 to 1 by the actions' shares. */
function actAt(share: number): string {
  let left = share;
  for (const [action, part] of acts) {
    left -= part;
    if (left < 0) return action;
  }
  return acts[0][0];
}

const datacenters: [string, ...string[]] = ["dc1", "eu-west", "stg", "us-east"];

/**
 * Generates the log of a busy installation from `fromMs` on: scheduled snapshots, users, programs, rejected requests.
 */
export function* plausibleRows(count: number, fromMs: number, seed = 7): Generator<AuditColumns> {
  const dice = createDice(seed);
  let atMs = fromMs;
  let snapshot = dice.id("s");
  for (let entry = 1; entry <= count; entry += 1) {
    atMs += Math.floor(dice.next() * minuteMs);
    const action = actAt(dice.next());
    const byItself = (action === "snapshot.take" || action === "snapshot.verify") && dice.next() < 0.85;
    const program = !byItself && dice.next() < 0.15;
    const luck = dice.next();
    const outcome =
      luck < 0.93
        ? "ok"
        : luck < 0.97
          ? "failed"
          : luck < 0.998
            ? "denied"
            : luck < 0.9995
              ? "intent"
              : "unknown";
    const datacenter = dice.pick(datacenters);
    if (action === "snapshot.take") snapshot = dice.id("s");
    const actorName = byItself ? "scheduler" : program ? "api:ci-deploy" : dice.pick(users);
    yield {
      entry,
      at: toStoredTime(new Date(atMs)),
      actorKind: byItself ? "system" : program ? "token" : "person",
      actorId: byItself ? null : `u-${actorName}`,
      actorName,
      role: byItself ? "system" : "operator",
      signedInWith: byItself || program ? null : "password and code",
      address: byItself
        ? "local"
        : `10.${Math.floor(dice.next() * 60)}.${Math.floor(dice.next() * 9)}.${Math.floor(dice.next() * 250)}`,
      userAgent: byItself ? null : "Mozilla/5.0 (X11; Linux x86_64; rv:141.0) Gecko/20100101 Firefox/141.0",
      door: byItself ? "system" : program ? "route" : "action",
      action,
      target: action.startsWith("session") ? "password" : `${datacenter}, ${snapshot}`,
      targetId: action.startsWith("snapshot") ? snapshot : null,
      snapshotId: action === "restore.run" ? snapshot : null,
      clusterId: "c-4h2p7d6xk9qw",
      datacenter,
      reason:
        action === "secret.reveal" || action === "restore.run"
          ? `CHG-${Math.floor(dice.next() * 9_000)}`
          : null,
      outcome,
      detail:
        outcome === "failed"
          ? "No cluster leader"
          : outcome === "denied"
            ? "Requires the restorer role."
            : "209.9 MB",
      changesJson:
        action === "cluster.update"
          ? '{"before":{"objectiveMinutes":60},"after":{"objectiveMinutes":120}}'
          : null,
      requestId: dice.id("req"),
      correlationId: dice.id("x"),
    };
  }
}

/** Fills an empty log with a chain of these rows, or continues one `after` its head, and writes the chain's head. */
export async function fillLog(
  db: Database,
  rows: Iterable<AuditColumns>,
  chainKey = testChainKey,
  after: ChainLink = { entry: 0, hash: firstPreviousHash },
): Promise<void> {
  const seals = createChainSigners(chainKey);
  const names = [...hashedColumns, "hash", "seal"];
  const [entryValue, ...values] = names.map((_, at) => `"row"."value" ->> ${at}`);
  const insertSql = `INSERT INTO "AuditEntry" (${names.map((name) => `"${name}"`).join(", ")})
    SELECT CAST(${entryValue} AS INTEGER), ${values.join(", ")} FROM ${db.dialect.elements("?", "row")}`;
  let { entry, hash } = after;
  let batch: unknown[] = [];
  const flush = async () => {
    await db.prisma.$executeRawUnsafe(insertSql, JSON.stringify(batch));
    batch = [];
  };
  for (const row of rows) {
    const fields = toCanonicalFields(row);
    entry = row.entry;
    hash = computeChainHash(hash, toCanonicalText(fields));
    batch.push([...fields.slice(1), hash, seals.row(entry, hash)]);
    if (batch.length === 5_000) await flush();
  }
  await flush();
  const store = createAuditStore(db, seals);
  await db.transaction((tx) => store.putHead({ entry, hash }, tx));
  await store.fillSearch();
}
