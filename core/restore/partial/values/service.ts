import { once } from "node:events";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { findCredentialRule } from "#core/engine/archive/redaction/index.ts";
import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { type Disclosure, toKeyValue } from "#core/inspect/contents/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { AppError, createConflictError, isAppError, nullIfNotFound } from "#core/kernel/errors.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { canShowItemValues, type ItemValues, type LiveItem, type PlannedValues } from "../contract.ts";
import type { createGuard } from "../guard.ts";
import type { PartialRestoreFiles, ValueReader } from "../plan-files/files.ts";
import { findItem } from "../plan-files/items.ts";
import type { PlanItem, StoredValue } from "../plan-files/plan-item.ts";
import { computeValuesExpiryMs } from "../rows.ts";
import type { PartialRestoreRecord } from "../store.ts";
import { createPlanClient } from "../writing/planned-servers.ts";
import { buildChangedFields } from "./changed-fields.ts";
import { readLiveItem } from "./live-item.ts";

type Deps = {
  db: Database;
  files: PartialRestoreFiles;
  guard: ReturnType<typeof createGuard>;
  snapshots: SnapshotService;
  clusters: ClusterService;
  health: HealthMonitor;
  clock: Clock;
  fingerprintKey: string;
};

/** The values wait for Consul's answer, although they don't need it. */
const liveTimeoutMs = 5_000;

const toUnknownItem = (text: string): LiveItem => ({ state: "unknown", text });
const createNotFoundError = (userMessage: string) => new AppError({ code: "not_found", userMessage });

/** Shows what a plan writes and overwrites, from the same bytes that applying and undoing it send. */
export function createPlanValues(deps: Deps) {
  const { db, files, guard, snapshots, clock, fingerprintKey } = deps;

  /** Why no user can see the values, or null. */
  async function whyUnavailable(plan: PartialRestoreRecord): Promise<string | null> {
    // Until then, the plan's origin is unknown, and so is who may see its values.
    if (plan.state === "planning") return "The plan isn't ready.";
    if (computeValuesExpiryMs(plan) <= clock.nowMs()) return "The saved values have expired.";
    const source = await snapshots.readScope(plan.snapshotId).catch(nullIfNotFound);
    return source === null ? "The snapshot was deleted." : null;
  }

  async function withItem<Result>(
    plan: PartialRestoreRecord,
    key: string,
    read: (item: PlanItem, values: ValueReader) => Promise<Result>,
  ): Promise<Result> {
    const obstacle = await whyUnavailable(plan);
    if (obstacle !== null) throw createNotFoundError(obstacle);
    const item = await findItem(files, plan.id, key);
    if (item === null) throw createNotFoundError("The plan doesn't contain this item.");
    if (!canShowItemValues(item))
      throw createConflictError("A plan only shows the keys, config entries and policies that it changes.");
    const values = await files.openValues(plan.id);
    return read(item, values).finally(values.close);
  }

  async function readKey(
    item: PlanItem,
    values: ValueReader,
    disclosure: Disclosure,
  ): Promise<PlannedValues> {
    // The rules can be newer than the plan.
    const closed = item.closed ?? findCredentialRule(item.label);
    const readStoredKeyValue = async ({ at, flags }: StoredValue) => {
      const bytes = await values.read(at);
      return toKeyValue({ valueBytes: bytes.length, flags, closed }, bytes, fingerprintKey, disclosure);
    };
    return {
      before: item.before && (await readStoredKeyValue(item.before)),
      after: item.want && (await readStoredKeyValue(item.want)),
    };
  }

  async function askConsul(
    plan: PartialRestoreRecord,
    item: PlanItem,
    values: ValueReader,
  ): Promise<LiveItem> {
    const signal = AbortSignal.timeout(liveTimeoutMs);
    const ask = async () => {
      // After a full restore or on other servers, an equal index says nothing.
      await guard.assertMayApply(plan, db.prisma);
      const client = await createPlanClient(deps, plan, { token: undefined, isUndo: false });
      return readLiveItem({ client, datacenter: plan.datacenter, token: undefined, signal }, item, values);
    };
    const timeout = once(signal, "abort").then(() => toUnknownItem("Consul didn't respond in time."));
    return Promise.race([timeout, ask()]).catch((error: unknown) => {
      if (!isAppError(error)) throw error;
      return toUnknownItem(error.userMessage);
    });
  }

  return {
    whyUnavailable,

    read: (plan: PartialRestoreRecord, key: string, disclosure: Disclosure): Promise<ItemValues> =>
      withItem(plan, key, async (item, values) => {
        const live = plan.state === "planned" ? await askConsul(plan, item, values) : null;
        if (item.kind === "kv") return { ...(await readKey(item, values, disclosure)), fields: null, live };
        const readRecordBody = async (stored: StoredValue | null) =>
          stored === null ? {} : (await values.readRecord(stored.at)).body;
        const before = await readRecordBody(item.before);
        const after = await readRecordBody(item.want);
        const fields = buildChangedFields(
          item.kind,
          [before, after],
          createFingerprinter(fingerprintKey),
          disclosure,
        );
        return { before: null, after: null, fields, live };
      }),

    reveal: (plan: PartialRestoreRecord, key: string): Promise<PlannedValues> =>
      withItem(plan, key, async (item, values) => {
        if (item.kind !== "kv")
          throw createConflictError("A plan only reveals keys. Reveal this record in the snapshot.");
        return readKey(item, values, "revealed");
      }),
  };
}
