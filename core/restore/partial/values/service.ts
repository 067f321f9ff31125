import { once } from "node:events";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { diffRecordFields } from "#core/engine/archive/compare/index.ts";
import {
  type Fingerprinter,
  findCredentialRule,
  isRedactedValue,
  redactFields,
  redactTextsWithSecrets,
  redactValue,
} from "#core/engine/archive/redaction/index.ts";
import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { type Disclosure, toFieldDifference, toKeyValue } from "#core/inspect/contents/index.ts";
import { AppError, createConflictError, isAppError, nullIfNotFound } from "#core/kernel/errors.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import {
  canShowItemValues,
  type LiveItem,
  type PlanItemValues,
  type PlannedValues,
  type RestorableKind,
} from "../contract.ts";
import type { createPartialRestoreGuard } from "../guard.ts";
import { inferKeyChangeResult, type SettledKeyState, toApplyChange } from "../keys/key-changes.ts";
import { type PlanConnection, readLiveKeys } from "../keys/read-keys.ts";
import type { PartialRestoreFiles, PlanValueReader } from "../plan-files/files.ts";
import { findKeyItems, findPlanItem } from "../plan-files/items.ts";
import type { PlanItem, StoredPlanValue } from "../plan-files/plan-item.ts";
import { findDifferingFields, toComparable } from "../records/differences.ts";
import { type PlainFields, type PlainJsonValue, withoutNulls } from "../records/kind.ts";
import { computeValuesExpiryMs } from "../rows.ts";
import type { PartialRestoreRecord } from "../store.ts";
import { createPlanClient } from "../writing/planned-servers.ts";
import { readRecordState } from "../writing/put-record.ts";

type Deps = {
  db: Database;
  files: PartialRestoreFiles;
  guard: ReturnType<typeof createPartialRestoreGuard>;
  snapshots: SnapshotService;
  clusters: ClusterService;
  health: HealthMonitor;
  clock: Clock;
  fingerprintKey: string;
};

/** Short, because the response with the values waits for Consul, too. */
const liveTimeoutMs = 5_000;

/** A page of keys has no further values after this many bytes. */
const pageValueBytesMax = 8 * 1024 * 1024;

const toUnknownItem = (text: string): LiveItem => ({ state: "unknown", text });
const createNotFoundError = (userMessage: string) => new AppError("not_found", userMessage);

/** Shows what a plan writes and overwrites, from the same bytes that applying and undoing it send. */
export function createPlanValues(deps: Deps) {
  const { db, files, guard, snapshots, clock, fingerprintKey } = deps;

  /** Why no user can see the values, or null. */
  async function findUnavailableReason(plan: PartialRestoreRecord): Promise<string | null> {
    // Until then, the plan's origin is unknown, and so is who may see its values.
    if (plan.state === "planning") return "The plan isn't ready.";
    if (computeValuesExpiryMs(plan) <= clock.nowMs()) return "The saved values have expired.";
    const source = await snapshots.readScope(plan.snapshotId).catch(nullIfNotFound);
    return source === null ? "The snapshot was deleted." : null;
  }

  async function withItem<Result>(
    plan: PartialRestoreRecord,
    key: string,
    read: (item: PlanItem, values: PlanValueReader) => Promise<Result>,
  ): Promise<Result> {
    const obstacle = await findUnavailableReason(plan);
    if (obstacle !== null) throw createNotFoundError(obstacle);
    const item = await findPlanItem(files, plan.id, key);
    if (item === null) throw createNotFoundError("The plan doesn't contain this item.");
    if (!canShowItemValues(item))
      throw createConflictError("A plan only shows the keys, config entries and policies that it changes.");
    await using values = await files.openValues(plan.id);
    return await read(item, values);
  }

  async function readKey(
    item: PlanItem,
    values: PlanValueReader,
    disclosure: Disclosure,
  ): Promise<PlannedValues> {
    // The rules can be newer than the plan.
    const closed = item.closed ?? findCredentialRule(item.label);
    const readStoredKeyValue = async ({ at, flags }: StoredPlanValue) => {
      const bytes = await values.read(at);
      return toKeyValue({ valueBytes: bytes.length, flags, closed }, bytes, fingerprintKey, disclosure);
    };
    return {
      before: item.before && (await readStoredKeyValue(item.before)),
      after: item.want && (await readStoredKeyValue(item.want)),
    };
  }

  async function fetchLiveState(
    plan: PartialRestoreRecord,
    item: PlanItem,
    values: PlanValueReader,
  ): Promise<LiveItem> {
    const signal = AbortSignal.timeout(liveTimeoutMs);
    const fetchLiveItem = async () => {
      // After a full restore or on other servers, an equal index says nothing.
      await guard.assertMayApply(plan, db.prisma);
      const client = await createPlanClient(deps, plan, { token: undefined, isUndo: false });
      return readLiveItem({ client, datacenter: plan.datacenter, token: undefined, signal }, item, values);
    };
    const timeout = once(signal, "abort").then(() => toUnknownItem("Consul didn't respond in time."));
    return Promise.race([timeout, fetchLiveItem()]).catch((error: unknown) => {
      if (!isAppError(error)) throw error;
      return toUnknownItem(error.userMessage);
    });
  }

  return {
    findUnavailableReason,

    read: (plan: PartialRestoreRecord, key: string, disclosure: Disclosure): Promise<PlanItemValues> =>
      withItem(plan, key, async (item, values) => {
        const live = plan.state === "planned" ? await fetchLiveState(plan, item, values) : null;
        if (item.kind === "kv") return { ...(await readKey(item, values, disclosure)), fields: null, live };
        const readRecordBody = async (stored: StoredPlanValue | null) =>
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

    /** The values of a page of keys, without asking Consul. Empty if they can't be shown any more. */
    async readKeys(plan: PartialRestoreRecord, keys: readonly string[], disclosure: Disclosure) {
      const valuesByKey = new Map<string, PlannedValues>();
      if (keys.length === 0 || (await findUnavailableReason(plan)) !== null) return valuesByKey;
      await using values = await files.openValues(plan.id);
      let bytes = 0;
      for (const [key, item] of await findKeyItems(files, plan.id, new Set(keys))) {
        bytes += (item.liveBytes ?? 0) + (item.snapshotBytes ?? 0);
        if (bytes > pageValueBytesMax) break;
        valuesByKey.set(key, await readKey(item, values, disclosure));
      }
      return valuesByKey;
    },

    reveal: (plan: PartialRestoreRecord, key: string): Promise<PlannedValues> =>
      withItem(plan, key, async (item, values) => {
        if (item.kind !== "kv")
          throw createConflictError("A plan only reveals keys. Reveal this record in the snapshot.");
        return readKey(item, values, "revealed");
      }),
  };
}

const keyStates: Record<SettledKeyState["kind"], LiveItem> = {
  untouched: { state: "unchanged", text: "" },
  moved: { state: "changed", text: "" },
  done: { state: "matched", text: "" },
  hidden: { state: "unknown", text: "The cluster's saved token can't read this key." },
};

/** Asks Consul what applying the plan would find now. @throws AppError if there was no useful response. */
async function readLiveItem(
  reading: PlanConnection,
  item: PlanItem,
  values: PlanValueReader,
): Promise<LiveItem> {
  if (item.kind !== "kv") return { state: await readRecordState(reading, item, values), text: "" };
  const change = await toApplyChange(item, values);
  if (change === null) throw new Error("Not a key to write.");
  const [live = "hidden"] = await readLiveKeys(reading, [change.key]);
  return keyStates[inferKeyChangeResult(change, live).kind];
}

/** The fields that a plan changes. It stores records with their secrets, so they are redacted here, as in an index. */
function buildChangedFields(
  kind: RestorableKind,
  bodies: [before: PlainFields, after: PlainFields],
  computeFingerprint: Fingerprinter,
  disclosure: Disclosure,
): NonNullable<PlanItemValues["fields"]> {
  const names = findDifferingFields(...bodies);
  const [before, after] = toComparable(...bodies);
  // The rules for comparing know a config entry by the wrapper that it has in a snapshot.
  const redact = (Entry: PlainFields) => {
    const fields = redactFields(kind, { Entry }, computeFingerprint);
    return disclosure === "masked" ? redactTextsWithSecrets(fields, computeFingerprint) : fields;
  };
  // An address with a password is secret, and the same address with a typo must not give it away.
  const toShownValue = (value: PlainJsonValue, otherSide: PlainJsonValue | undefined): PlainJsonValue =>
    isRedactedValue(otherSide) && !isRedactedValue(value)
      ? redactValue(value, computeFingerprint)
      : withoutNulls(value);
  return diffRecordFields(redact(before), redact(after))
    .filter(({ path }) => names.includes(String(path[1])))
    .map((field) => toFieldDifference({ ...field, path: field.path.slice(1) }))
    .map((field) => ({
      path: field.path,
      ...(field.before !== undefined && { before: toShownValue(field.before, field.after) }),
      ...(field.after !== undefined && { after: toShownValue(field.after, field.before) }),
      churn: false,
    }));
}
