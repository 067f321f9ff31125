import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import {
  type ArchiveRecordDifference,
  type AutomaticChange,
  differenceOrder,
  type RecordSide,
  type ReplicatingDatacenter,
} from "./contract.ts";
import { isDerivedRecord } from "./derived-fields.ts";
import { createMigrationNote, explainAutomaticChange, explainRecordAddedByConsul } from "./explain.ts";
import { explainMigratedRecords } from "./record-pairs.ts";
import { decodeRecordEntry, isSameContent, type RecordEntry, type RecordsByKind } from "./record-table.ts";
import { explainReplicated } from "./replicated.ts";

type RecordFinding =
  | { readonly difference: ArchiveRecordDifference }
  | {
      readonly difference: null;
      readonly kind: RecordKind;
      readonly type: number;
      readonly typeName: string;
    };

type Kind = ArchiveRecordDifference["kind"];
type Pair = {
  readonly kind: Kind;
  readonly identity: string;
  readonly before: RecordEntry | null;
  readonly after: RecordEntry | null;
};

/**
 * The changes in each record of A and B, in `differenceOrder`, then by identity.
 * @param version the Consul version that wrote B and migrated records, or null if unknown
 * @param primary the primary datacenter of the datacenter that both come from, or null
 */
export function* compareTables(
  a: RecordsByKind,
  b: RecordsByKind,
  { version, primary }: { version: string | null; primary: ReplicatingDatacenter | null },
): Generator<RecordFinding> {
  const consul = version === null ? "Consul" : `Consul ${version}`;
  const migrationReasons = findMigrationReasons([a, b]);
  const wasThere = (kind: RecordKind, identity: string) => a.get(kind)?.has(identity) === true;
  const explain = (pair: Pair): AutomaticChange | null =>
    explainChangeOnRestore(pair) ??
    (primary === null
      ? null
      : explainReplicated(pair, decodeRecordEntry(pair.after ?? pair.before), primary));
  const explainChangeOnRestore = (pair: Pair): AutomaticChange | null => {
    const { kind, identity, before, after } = pair;
    const why = migrationReasons.get(toPairKey(pair));
    if (why !== undefined) return createMigrationNote(consul, why);
    if (before === null) return explainRecordAddedByConsul(kind, identity, consul, wasThere);
    const records = [before, after].map(decodeRecordEntry);
    return records[0] && records[1] ? explainAutomaticChange(records[0], records[1], consul) : null;
  };
  for (const kind of differenceOrder) {
    if (kind !== "kv") for (const pair of pairByIdentity(kind, a, b)) yield comparePair(pair, explain);
  }
}

function* pairByIdentity(kind: Kind, a: RecordsByKind, b: RecordsByKind): Generator<Pair> {
  const before = a.get(kind) ?? new Map<string, RecordEntry>();
  const after = b.get(kind) ?? new Map<string, RecordEntry>();
  const added = [...after.keys()].filter((identity) => !before.has(identity));
  for (const identity of [...before.keys(), ...added].sort())
    yield { kind, identity, before: before.get(identity) ?? null, after: after.get(identity) ?? null };
}

const pairedKinds = [
  "intention",
  "config-entry",
  "ca-provider-state",
  "acl-legacy",
  "acl-token",
] as const satisfies readonly Kind[];

/** Explains records that exist on only one side but have a counterpart on the other, by `toPairKey`. */
function findMigrationReasons([a, b]: readonly [RecordsByKind, RecordsByKind]): ReadonlyMap<string, string> {
  const names = new Map<OtherRecord, string>();
  const onlyBefore: OtherRecord[] = [];
  const onlyAfter: OtherRecord[] = [];
  for (const kind of pairedKinds) {
    for (const pair of pairByIdentity(kind, a, b)) {
      const record =
        pair.before === null || pair.after === null ? decodeRecordEntry(pair.before ?? pair.after) : null;
      if (record === null) continue;
      names.set(record, toPairKey(pair));
      (pair.after === null ? onlyBefore : onlyAfter).push(record);
    }
  }
  return new Map(
    [...explainMigratedRecords({ onlyBefore, onlyAfter })].map(([record, why]) => [
      names.get(record) ?? "",
      why,
    ]),
  );
}

const toPairKey = ({ kind, identity }: Pair): string => `${kind} ${identity}`;

function comparePair(pair: Pair, explain: (pair: Pair) => AutomaticChange | null): RecordFinding {
  const { kind, identity, before, after } = pair;
  const { type, typeName } = after ?? before ?? { type: 0, typeName: "" };
  const change = classifyChange(before, after);
  if (change === null) return { difference: null, kind, type, typeName };
  const churn = change === "touched" || isDerivedRecord(kind, identity);
  const byConsul = churn ? null : explain(pair);
  return {
    difference: {
      kind,
      typeName,
      identity,
      change,
      churn,
      before: toRecordSide(before),
      after: toRecordSide(after),
      ...(byConsul === null ? {} : { byConsul }),
    },
  };
}

function classifyChange(
  before: RecordEntry | null,
  after: RecordEntry | null,
): ArchiveRecordDifference["change"] | null {
  if (before === null || after === null) return before === null ? "added" : "removed";
  if (before.digest === after.digest) return null;
  return isSameContent(before, after) ? "touched" : "changed";
}

function toRecordSide(entry: RecordEntry | null): RecordSide | null {
  return entry === null
    ? null
    : { type: entry.type, offset: entry.offset, bytes: entry.bytes, modifyIndex: entry.modifyIndex };
}
