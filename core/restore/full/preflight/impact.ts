import { countRecordChanges } from "#core/engine/archive/changes/index.ts";
import { differenceOrder, type KindCounts, kvTypeName } from "#core/engine/archive/compare/index.ts";
import { type ContentsIndex, toKeyName } from "#core/engine/archive/contents-index/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import type { Comparison, DifferenceRow } from "#core/inspect/comparisons/contract.ts";
import { type ComparisonService, toKeyRow } from "#core/inspect/comparisons/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type ImpactGroup, impactGroups, impact as impactSchema, type RestoreImpact } from "../contract.ts";

type KindChanges = Pick<KindCounts, "kind" | "typeName" | "added" | "changed" | "removed">;
type KeyChange = Pick<DifferenceRow, "label" | "name" | "change" | "before" | "after" | "closed">;

/** How many keys are listed by name. */
const shownKeys = 40;

const impactGroupsByKind: { readonly [kind in RecordKind]?: ImpactGroup } = {
  kv: "kv",
  node: "catalog",
  service: "catalog",
  check: "catalog",
  "service-virtual-ip": "catalog",
  "free-virtual-ip": "catalog",
  "acl-token": "acl",
  "acl-policy": "acl",
  "acl-role": "acl",
  "acl-binding-rule": "acl",
  "acl-auth-method": "acl",
  "acl-legacy": "acl",
  session: "sessions",
  "config-entry": "config",
  intention: "config",
  "prepared-query": "queries",
};

/**
 * Derives the effects of a restore from a comparison of the live state (A) with the snapshot (B): records only in the
 * snapshot are restored, different ones revert, and records only in the live state disappear.
 */
export async function readImpact(
  comparisons: ComparisonService,
  comparison: Comparison,
): Promise<RestoreImpact> {
  const [reverted, removed, restored] = await Promise.all([
    readFirstChangedKeys(comparisons, comparison, "changed"),
    readFirstChangedKeys(comparisons, comparison, "removed"),
    readFirstChangedKeys(comparisons, comparison, "added"),
  ]);
  // What the restore destroys comes first, and many reverted keys don't hide the only removed one.
  const revertedMax = Math.max(shownKeys / 2, shownKeys - removed.length);
  const keys = [...reverted.slice(0, revertedMax), ...removed, ...restored].slice(0, shownKeys);
  return toImpact(comparison, comparison.summary?.kinds ?? [], keys.map(toImpactKey));
}

async function readFirstChangedKeys(
  comparisons: ComparisonService,
  { id, summary }: Comparison,
  changes: "added" | "changed" | "removed",
): Promise<KeyChange[]> {
  const limit = Math.min(shownKeys, summary?.kinds.find(({ kind }) => kind === "kv")?.[changes] ?? 0);
  const keys: KeyChange[] = [];
  // Among many other differences, a page can end before its first match.
  let cursor: string | null | undefined;
  while (keys.length < limit && cursor !== null) {
    const page = await comparisons.readDifferencesPage({
      id,
      kind: "kv",
      changes,
      churn: false,
      limit,
      cursor,
    });
    keys.push(...page.rows);
    cursor = page.nextCursor;
  }
  return keys;
}

/** Like `readImpact`, for a target without keys. No values need comparing then, so the two indexes are enough. */
export async function countImpactOnEmptyTarget(
  live: ContentsIndex,
  snapshot: ContentsIndex,
  postponedComparison: Comparison,
): Promise<RestoreImpact> {
  const kinds: KindChanges[] = [];
  for (const kind of differenceOrder) {
    const index = [snapshot, live].find((side) => side.count(kind) > 0);
    if (index === undefined) continue;
    if (kind === "kv") {
      const { keys: added } = await snapshot.kv.readTotals("");
      kinds.push({ kind, typeName: kvTypeName, added, changed: 0, removed: 0 });
    } else {
      const [first] = (await index.records(kind, { limit: 1 })).items;
      kinds.push({
        kind,
        typeName: first?.typeName ?? "",
        ...(await countRecordChanges(kind, live, snapshot)),
      });
    }
  }
  const keys = ((await snapshot.kv.scan().next()).value ?? []).slice(0, shownKeys).map((entry) =>
    toImpactKey({
      ...toKeyRow(toKeyName(entry.key).keyId, entry),
      change: "added",
      before: null,
      after: { bytes: entry.valueBytes, modifyIndex: entry.modifyIndex },
    }),
  );
  return toImpact(postponedComparison, kinds, keys);
}

function toImpact(
  comparison: Comparison,
  changes: readonly KindChanges[],
  sampleKeys: RestoreImpact["keys"],
): RestoreImpact {
  const kinds = changes.map(({ kind, typeName, added, changed, removed }) => ({
    kind,
    typeName,
    comesBack: added,
    reverts: changed,
    disappears: removed,
  }));
  const sum = (rows: readonly Counts[]) => ({
    comesBack: sumField(rows, "comesBack"),
    reverts: sumField(rows, "reverts"),
    disappears: sumField(rows, "disappears"),
  });
  const allKinds = sum(kinds);
  const keys = sum(kinds.filter(({ kind }) => kind === "kv"));
  return {
    readAt: comparison.a.takenAt ?? comparison.startedAt,
    total: allKinds,
    replicated: comparison.summary?.total.replicated ?? 0,
    groups: impactGroups.map((group) => ({
      group,
      ...sum(kinds.filter(({ kind }) => (impactGroupsByKind[kind] ?? "other") === group)),
    })),
    kinds,
    keys: sampleKeys,
    keysTotal: keys.comesBack + keys.reverts + keys.disappears,
    comparisonId: comparison.id,
  };
}

type Counts = { comesBack: number; reverts: number; disappears: number };

function toImpactKey({
  label,
  name,
  change,
  before,
  after,
  closed,
}: KeyChange): RestoreImpact["keys"][number] {
  return {
    label,
    keyId: name?.keyId,
    change: change === "added" ? "comes_back" : change === "removed" ? "disappears" : "reverts",
    liveBytes: before?.bytes ?? null,
    snapshotBytes: after?.bytes ?? null,
    closed: closed !== null,
  };
}

const storedImpact = defineStoredJson("the impact of a restore", impactSchema);

export const parsePreflightImpact = ({ impactJson }: { impactJson: string | null }): RestoreImpact | null =>
  impactJson === null ? null : storedImpact.read(impactJson);
