import { type ChangeType, changeTypes, type KindChanges } from "#core/engine/archive/changes/index.ts";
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
};

/** A summary as a list that counts each of its changes once. */
export type SummaryChanges = {
  id: string;
  takenAt: string;
  /** 1: up to 1.8, with the three busiest paths. 2: 1.9, with the folders of overwrites and additions. 3: also of deletions. */
  format: 1 | 2 | 3;
  /** Stored verdicts refer to positions in this list. If its order changes, a migration has to delete them. */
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

export function parseSummaryChanges(summary: StoredSummary): SummaryChanges {
  const writes = parseWrites(summary.writesJson);
  const deletedPaths = listPathChanges(summary.removedFromJson, "removed");
  const listNamed = (change: ChangeType): CountedChange[] => {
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
  const format = writes === null ? 1 : writes.removed === undefined ? 2 : 3;
  return { id: summary.id, takenAt: summary.takenAt.toISOString(), format, changes, deletedPaths };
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
