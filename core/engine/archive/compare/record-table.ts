import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { decodeRecord, isKvRecord } from "../records/record-decoder.ts";
import type { FieldValue, OtherRecord, RecordFields, RecordKind } from "../records/visitor.ts";
import { canonicalRecord } from "./canonical.ts";
import { churnOfKind, type RecordSide } from "./contract.ts";
import { isMap } from "./derived-fields.ts";

/**
 * The stored data of a record: about 300 bytes with its identity and its share of the map. `raw` is the whole record
 * with one character per byte, until the other side has the same record. Changes by a load can only be recognized from
 * both records.
 */
export type RecordEntry = RecordSide & {
  readonly typeName: string;
  /** Only records that differ have one, and those whose `raw` isn't kept until their counterpart comes. */
  digest: string | null;
  raw: string | null;
};

/** All records of one archive except its keys, by kind and identity. */
export type RecordTable = ReadonlyMap<RecordKind, ReadonlyMap<string, RecordEntry>>;

/** Fills a table: call `add` for each record. */
export type TableSide = {
  readonly table: RecordTable;
  readonly add: (record: OtherRecord, raw?: Uint8Array) => void;
};

/**
 * Beyond this, differences are reported without a reason. For two archives of one cluster, few records wait at a time.
 */
const rawBytesMax = 64 * 1024 * 1024;

/** The tables of both archives, A first. */
export function createRecordTables(): readonly [TableSide, TableSide] {
  const tables = [createTable(), createTable()] as const;
  let rawBytes = 0;
  const side = (at: 0 | 1): TableSide => {
    const [own, other] = [tables[at], tables[1 - at]];
    const add = (record: OtherRecord, raw?: Uint8Array): void => {
      const [identity, entry] = own.add(record);
      const counterpart = other?.entries.get(record.kind)?.get(identity);
      const text =
        raw === undefined ? null : Buffer.from(raw.buffer, raw.byteOffset, raw.length).toString("latin1");
      const isKept =
        text !== null && churnOfKind(record.kind) !== "always" && rawBytes + text.length <= rawBytesMax;
      if (counterpart !== undefined && (text === null || counterpart.raw !== text))
        digestIfDifferent(record, entry, counterpart);
      if (counterpart === undefined && !isKept) entry.digest = digestOf(record);
      if (counterpart !== undefined && isSameContent(counterpart, entry)) {
        rawBytes -= counterpart.raw?.length ?? 0;
        counterpart.raw = null;
      } else if (isKept) {
        entry.raw = text;
        rawBytes += text.length;
      }
    };
    return { table: own.entries, add };
  };
  return [side(0), side(1)];
}

function createTable() {
  const entries = new Map<RecordKind, Map<string, RecordEntry>>();
  const repeats = new Map<string, number>();
  const add = (record: OtherRecord): readonly [string, RecordEntry] => {
    let ofKind = entries.get(record.kind);
    if (ofKind === undefined) {
      ofKind = new Map();
      entries.set(record.kind, ofKind);
    }
    // An identity should be unique. If it isn't, no record is lost, and the nth is compared with the nth.
    let identity = record.identity;
    while (ofKind.has(identity)) {
      const count = (repeats.get(`${record.kind} ${record.identity}`) ?? 1) + 1;
      repeats.set(`${record.kind} ${record.identity}`, count);
      identity = `${record.identity} (${count})`;
    }
    const entry = toEntry(record);
    ofKind.set(identity, entry);
    return [identity, entry];
  };
  return { entries, add };
}

/** 128 bits of SHA-256 identify the content, 64 the churn, with one character per byte. */
const contentBytes = 16;
const churnBytes = 8;

export function isSameContent(a: RecordEntry, b: RecordEntry): boolean {
  return a.digest === b.digest || a.digest?.slice(0, contentBytes) === b.digest?.slice(0, contentBytes);
}

function toEntry(record: OtherRecord): RecordEntry {
  return {
    type: record.type,
    offset: record.offset,
    bytes: record.bytes,
    modifyIndex: modifyIndexOf(record.fields),
    typeName: record.typeName,
    digest: null,
    raw: null,
  };
}

/** Null where the record was not held on to. */
export function toRecord(entry: RecordEntry | null): OtherRecord | null {
  if (entry === null || entry.raw === null) return null;
  const record = decodeRecord(Buffer.from(entry.raw, "latin1"), entry.offset);
  return isKvRecord(record) ? null : record;
}

/** Other bytes don't prove a difference, because Go writes the entries of a map in random order. */
function digestIfDifferent(record: OtherRecord, entry: RecordEntry, counterpart: RecordEntry): void {
  const kept = toRecord(counterpart);
  if (kept !== null && isDeepStrictEqual(kept.fields, record.fields)) return;
  entry.digest = digestOf(record);
  if (kept !== null) counterpart.digest = digestOf(kept);
}

const digest = Buffer.alloc(contentBytes + churnBytes);

function digestOf(record: OtherRecord): string {
  const { content, churn } = canonicalRecord(record.fields, record);
  digest.set(hash("sha256", content, "buffer").subarray(0, contentBytes));
  digest.fill(0, contentBytes);
  if (churn !== "") {
    digest.set(hash("sha256", churn, "buffer").subarray(0, churnBytes), contentBytes);
  }
  // A new string. A slice would keep the longer string in memory.
  return digest.toString("latin1");
}

/** Services, checks and config entries have their own indexes besides those of the outer record. */
function modifyIndexOf(fields: RecordFields): number | null {
  for (const part of [fields.Service, fields.Check, fields.Entry, fields.State, fields]) {
    const index: FieldValue | undefined = isMap(part) ? part.ModifyIndex : undefined;
    if (typeof index === "number") {
      return index;
    }
  }
  return null;
}
