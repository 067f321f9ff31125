import { sumField } from "#core/kernel/collections/sum.ts";
import type { RecordTypeCount, VerifyReport } from "../contract.ts";
import { createLoadCheck } from "../loadable/index.ts";
import type { RecordVisitor } from "../records/visitor.ts";
import { ClusterFacts } from "./cluster-facts.ts";
import type { Inspection } from "./contract.ts";
import { KvPrefixes } from "./kv-prefixes.ts";
import { ObjectTally } from "./object-tally.ts";

export type InspectorOptions = {
  /** How many parts of a key form its prefix. Default: 2. 0 groups all keys together. */
  readonly kvDepth?: number;
  /** Only keys that start with this text are grouped by prefix. */
  readonly kvFilter?: string;
};

/** The parts of a report that an inspection needs. */
export type InspectedReport = Pick<VerifyReport, "meta" | "records">;

type Inspector = RecordVisitor & {
  /** Call it once, after the last record. If the report has a fault, the result only covers the records before it. */
  readonly result: (report: InspectedReport) => Inspection;
};

/** Summarizes a snapshot in one pass over its records, with limited memory. */
export function createInspector({ kvDepth = 2, kvFilter = "" }: InspectorOptions = {}): Inspector {
  if (!Number.isSafeInteger(kvDepth) || kvDepth < 0) {
    throw new RangeError(`${kvDepth} is no depth of keys.`);
  }
  const facts = new ClusterFacts();
  const objects = new ObjectTally();
  const keys = new KvPrefixes(kvDepth, kvFilter);
  const loads = createLoadCheck();
  let firstType: number | null = null;
  return {
    kv: (record) => {
      // Consul counts state.bin's header into its first record, and so into its prefix.
      keys.add(record, firstType === null ? record.offset : 0);
      firstType ??= record.type;
      facts.addKv(record);
      loads.kv(record);
    },
    other: (record) => {
      firstType ??= record.type;
      facts.add(record);
      objects.add(record);
      loads.other(record);
    },
    result: ({ meta, records }) => ({
      ...facts.result(meta),
      types: addHeaderBytes(records, firstType),
      stateBytes: sumBytes(records.byType) + (firstType === null ? 0 : records.headerBytes),
      kv: keys.result(),
      counts: objects.counts(),
      ...objects.getCountsByName(),
      loadFaults: loads.result(),
    }),
  };
}

function addHeaderBytes(
  { byType, headerBytes }: VerifyReport["records"],
  firstType: number | null,
): RecordTypeCount[] {
  return byType
    .map((typeCount) =>
      typeCount.type === firstType ? { ...typeCount, bytes: typeCount.bytes + headerBytes } : typeCount,
    )
    .sort((a, b) => b.bytes - a.bytes || (a.name < b.name ? -1 : 1));
}

function sumBytes(types: readonly RecordTypeCount[]): number {
  return sumField(types, "bytes");
}
