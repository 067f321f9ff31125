import {
  type ChangeType,
  changeTypes,
  type KindChanges,
  type PackedKeyGroups,
} from "#core/engine/archive/changes/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import type { PathChange } from "../contract.ts";
import { parseKindChanges, parsePathChanges, parseWrites } from "../rows.ts";

/** Some keys or records that were all added, all changed or all removed. */
export type CountedChange = {
  kind: RecordKind;
  change: ChangeType;
  count: number;
  /**
   * What `name` covers. `prefix`: a folder with its subfolders. `folder`: only the keys directly in it. `kind`: records
   * besides keys. `unnamed`: the keys for which the summary has no folder.
   */
  scope: "key" | "folder" | "prefix" | "kind" | "unnamed";
  /** One character for each byte (latin1). Empty for `kind` and `unnamed`. */
  name: string;
  /** The group whose past says whether these keys are background writes. Summaries up to 1.10 have none. */
  group?: { id: string; isInSubfolders: boolean };
};

/** A summary as a list that counts each of its changes once. */
export type SummaryChanges = {
  id: string;
  takenAt: string;
  hasGroups: boolean;
  /** Stored verdicts refer to positions in this list, so its order must stay. */
  changes: CountedChange[];
  /** The deletions once more, in at most 20 paths of any depth. */
  deletedPaths: CountedChange[];
};

type StoredSummary = {
  id: string;
  takenAt: Date;
  kindsJson: string;
  mostlyInJson: string;
  removedFromJson: string;
  writesJson: string | null;
};

const listPathChanges = (json: string, change: ChangeType): CountedChange[] =>
  parsePathChanges(json)
    .filter((keyPath) => keyPath[change] > 0 && keyPath.text !== "")
    .map((keyPath) => ({
      kind: "kv",
      change,
      count: keyPath[change],
      scope: keyPath.isFolder ? "prefix" : "key",
      name: toByteName(keyPath),
    }));

const toByteName = ({ keyId, text, isUtf8 }: PathChange): string =>
  (isUtf8 ? Buffer.from(text) : Buffer.from(keyId, "base64url")).toString("latin1");

function chooseScope(name: string): CountedChange["scope"] {
  if (!name.endsWith("/")) return "key";
  return name.indexOf("/") === name.length - 1 ? "folder" : "prefix";
}

function listGroupChanges(groups: PackedKeyGroups, change: ChangeType): CountedChange[] {
  const groupChanges: CountedChange[] = [];
  for (const [, groupScope, count, names] of groups.filter(([groupChange]) => groupChange === change))
    for (const packedName of names) {
      const [groupName, rest] = typeof packedName === "string" ? [packedName, ""] : packedName;
      const name = groupName + rest;
      const isInSubfolders = groupScope === "subfolders";
      const isKey = count === 1 && (groupScope === "key" || rest !== "");
      const scope = isKey ? "key" : isInSubfolders ? "prefix" : "folder";
      const group = { id: `${change} ${groupScope} ${groupName}`, isInSubfolders };
      groupChanges.push({ kind: "kv", change, count, scope, name, group });
    }
  return groupChanges;
}

export function parseSummaryChanges(summary: StoredSummary): SummaryChanges {
  const writes = parseWrites(summary.writesJson);
  const deletedPaths = listPathChanges(summary.removedFromJson, "removed");
  const listNamed = (change: ChangeType): CountedChange[] => {
    if (writes !== null && "groups" in writes) return listGroupChanges(writes.groups, change);
    const folders = writes?.[change];
    if (folders === undefined)
      return change === "removed" ? deletedPaths : listPathChanges(summary.mostlyInJson, change);
    const namedChanges: CountedChange[] = [];
    for (const [count, names] of folders)
      for (const name of names)
        namedChanges.push({ kind: "kv", change, count, scope: chooseScope(name), name });
    return namedChanges;
  };
  const listOfKind = ({ kind, ...counts }: KindChanges, change: ChangeType): CountedChange[] => {
    if (counts[change] === 0) return [];
    if (kind !== "kv") return [{ kind, change, count: counts[change], scope: "kind", name: "" }];
    return addUnnamedKeys(listNamed(change), change, counts[change]);
  };
  const changes = ([] as CountedChange[]).concat(
    ...parseKindChanges(summary.kindsJson).flatMap((counts) =>
      changeTypes.map((change) => listOfKind(counts, change)),
    ),
  );
  const hasGroups = writes !== null && "groups" in writes;
  return { id: summary.id, takenAt: summary.takenAt.toISOString(), hasGroups, changes, deletedPaths };
}

/** Adds the keys that `namedChanges` lacks of a total. */
export function addUnnamedKeys(
  namedChanges: CountedChange[],
  change: ChangeType,
  totalKeys: number,
): CountedChange[] {
  const count = namedChanges.reduce((rest, namedChange) => rest - namedChange.count, totalKeys);
  return count > 0
    ? [...namedChanges, { kind: "kv", change, count, scope: "unnamed", name: "" }]
    : namedChanges;
}
