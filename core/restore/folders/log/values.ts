import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { toKeyName } from "#core/engine/archive/contents-index/index.ts";
import { findCredentialRule } from "#core/engine/archive/redaction/index.ts";
import { type Disclosure, readArchivedKeys, toKeyValue } from "#core/inspect/contents/index.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import { latin1ToKey, type PlanConnection, readLiveKeys } from "#core/restore/partial/index.ts";
import type { ChangedFolderKey, FolderChanges } from "../contract.ts";
import { nowStepId } from "../names.ts";
import type { LoggedSnapshot } from "../store.ts";
import { formatKeysCursor } from "./cursors.ts";
import type { DifferencePage, KeyDifference } from "./key-changes.ts";
import { type IndexDeps, type LogRequest, reportLogProblem } from "./request.ts";

export type ValueDeps = IndexDeps & { audit: AuditService; fingerprintKey: string };
/** Where a step's two sides are read from. */
type StepSides = { before: LoggedSnapshot; after: LoggedSnapshot | PlanConnection };
type StoredValues = Map<string, { value: Uint8Array | null; flags: string }>;

/** A step's keys end after this many bytes of values, and continue with its cursor. */
const valueBytesPerStep = 2 * 1024 * 1024;

const toKeyId = (name: string): string => latin1ToKey(name).toString("base64url");

function takeWithinValueLimit(differences: readonly KeyDifference[]): readonly KeyDifference[] {
  let bytes = 0;
  const end = differences.findIndex(({ before, after }) => {
    bytes += (before?.valueBytes ?? 0) + (after?.valueBytes ?? 0);
    return bytes > valueBytesPerStep;
  });
  return end < 0 ? differences : differences.slice(0, Math.max(1, end));
}

async function readArchivedValues(
  { snapshots }: ValueDeps,
  snapshot: LoggedSnapshot,
  differences: readonly KeyDifference[],
  side: "before" | "after",
): Promise<StoredValues> {
  const keys = differences.flatMap(({ name, [side]: version }) =>
    typeof version?.source === "object" ? { name, keyId: toKeyId(name), ...version.source } : [],
  );
  if (keys.length === 0) return new Map();
  if (isRemoteOnly(snapshot))
    throw createPublicError(
      "conflict",
      `The archive of ${snapshot.id} is only in a destination, so its values weren't read.`,
    );
  const records = await readArchivedKeys(snapshots.toStoredArchive(snapshot), keys);
  return new Map(
    records.map(({ value, flags }, at) => [keys[at]?.name ?? "", { value, flags: String(flags) }]),
  );
}

async function readLiveValues(
  reading: PlanConnection,
  differences: readonly KeyDifference[],
): Promise<StoredValues> {
  const keys = differences.flatMap(({ name, after }) =>
    typeof after?.source === "string" ? { name, key: latin1ToKey(after.source) } : [],
  );
  const liveKeys = await readLiveKeys(
    reading,
    keys.map(({ key }) => key),
  );
  return new Map(
    liveKeys.map((live, at) => {
      if (typeof live === "object") return [keys[at]?.name ?? "", live];
      throw createPublicError("conflict", "The folder has changed while its values were read. Try again.");
    }),
  );
}

async function readStepValues(
  deps: ValueDeps,
  { before, after }: StepSides,
  differences: readonly KeyDifference[],
  disclosure: Disclosure,
): Promise<ChangedFolderKey["values"][]> {
  const earlier = await readArchivedValues(deps, before, differences, "before");
  const later =
    "client" in after
      ? await readLiveValues(after, differences)
      : await readArchivedValues(deps, after, differences, "after");
  function discloseValue(values: StoredValues, name: string) {
    const stored = values.get(name);
    if (stored === undefined) return null;
    const closed = findCredentialRule(latin1ToKey(name).toString());
    const entry = { valueBytes: stored.value?.length ?? 0, flags: stored.flags, closed };
    return toKeyValue(entry, stored.value, deps.fingerprintKey, disclosure);
  }
  return differences.map(({ name }) => ({
    before: discloseValue(earlier, name),
    after: discloseValue(later, name),
  }));
}

/** A page of differences as the API returns it, with the values if the request asks for them. */
export async function toFolderChanges(
  deps: ValueDeps,
  request: LogRequest,
  sides: StepSides,
  page: DifferencePage,
): Promise<FolderChanges> {
  const { disclosure } = request;
  const differences = disclosure === null ? page.differences : takeWithinValueLimit(page.differences);
  let values: ChangedFolderKey["values"][] = [];
  let valuesProblem: string | null = null;
  try {
    if (disclosure !== null) values = await readStepValues(deps, sides, differences, disclosure);
  } catch (error) {
    valuesProblem = await reportLogProblem(deps.audit, request, error);
  }
  const hasMore = page.hasMore || differences.length < page.differences.length;
  const cursor = {
    stepId: "client" in sides.after ? nowStepId : sides.after.id,
    beforeId: sides.before.id,
    counts: page.counts,
    after: differences.at(-1)?.name ?? "",
  };
  return {
    counts: page.counts,
    keys: differences.map(({ name, change }, at) => ({
      ...toKeyName(latin1ToKey(name)),
      change,
      values: values[at] ?? null,
    })),
    keysCursor: hasMore ? formatKeysCursor(cursor) : null,
    valuesProblem,
  };
}

export const noFolderChanges: FolderChanges = {
  counts: { added: 0, changed: 0, written: 0, removed: 0 },
  keys: [],
  keysCursor: null,
  valuesProblem: null,
};
