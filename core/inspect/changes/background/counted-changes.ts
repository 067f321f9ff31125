import type { ChangeType, KindChanges } from "#core/engine/archive/changes/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import type { PathChange } from "../contract.ts";
import { parseKindChanges, parsePathChanges, parseWrites } from "../rows.ts";
import { toTwoLevelFolder } from "../rule/amounts.ts";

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
export type SummaryChanges = { id: string; takenAt: string; kinds: KindChanges[]; changes: CountedChange[] };

type StoredSummary = {
  id: string;
  takenAt: Date;
  kindsJson: string;
  mostlyInJson: string;
  removedFromJson: string;
  writesJson: string | null;
};

const changeTypes = ["changed", "added", "removed"] as const;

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

/** Summaries up to 1.8 only have the three paths with the most changes. */
export function parseSummaryChanges(summary: StoredSummary): SummaryChanges {
  const kinds = parseKindChanges(summary.kindsJson);
  const writes = parseWrites(summary.writesJson);
  const listNamed = (change: ChangeType): CountedChange[] => {
    if (change === "removed") return listPathChanges(summary.removedFromJson, change);
    if (writes === null) return listPathChanges(summary.mostlyInJson, change);
    const namedChanges: CountedChange[] = [];
    for (const [count, names] of writes[change])
      for (const name of names)
        namedChanges.push({ kind: "kv", change, count, scope: chooseScope(name), name });
    return namedChanges;
  };
  const listOfKind = ({ kind, ...counts }: KindChanges, change: ChangeType): CountedChange[] => {
    if (counts[change] === 0) return [];
    if (kind !== "kv") return [{ kind, change, count: counts[change], scope: "kind", name: "" }];
    const namedChanges = listNamed(change);
    const count = namedChanges.reduce((rest, namedChange) => rest - namedChange.count, counts[change]);
    return count > 0 ? [...namedChanges, { kind, change, count, scope: "unnamed", name: "" }] : namedChanges;
  };
  const changes = ([] as CountedChange[]).concat(
    ...kinds.flatMap((counts) => changeTypes.map((change) => listOfKind(counts, change))),
  );
  return { id: summary.id, takenAt: summary.takenAt.toISOString(), kinds, changes };
}

/** Where the rule for overwrites looks: the two-level folder, a key without a folder, or the record type. */
export const toOverwriteGroup = ({ kind, name }: CountedChange): string =>
  kind === "kv" ? toTwoLevelFolder(name) || `key:${name}` : kind;
