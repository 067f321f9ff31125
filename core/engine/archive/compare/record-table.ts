import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { isRecordFields } from "../records/msgpack-reader.ts";
import { decodeStateRecord, isKvRecord } from "../records/record-decoder.ts";
import type { DecodedFieldValue, OtherRecord, RecordFields, RecordKind } from "../records/visitor.ts";
import { toCanonicalRecord } from "./canonical.ts";
import { classifyKindChurn, type RecordSide } from "./contract.ts";
import { isSameMsgpackRecord } from "./same-bytes.ts";
import { findConsulVersionInRecord } from "./server-versions.ts";

/**
 * The stored data of a record: about 300 bytes with its identity and its share of the map. `raw` is the whole record
 * with one character per byte, until the other side has the same record. Changes by a load can only be recognized from
 * both records.
 */
export type RecordEntry = RecordSide & {
  readonly kind: RecordKind;
  readonly identity: string;
  readonly typeName: string;
  /** How many records of its table came before it. */
  readonly position: number;
  /**
   * false: the same record of the other archive must be decoded, too. It could get another identity there, or it tells
   * which Consul wrote that archive.
   */
  readonly canBeShared: boolean;
  /** Only records that differ have one, and those whose `raw` isn't kept until their counterpart comes. */
  digest: string | null;
  raw: string | null;
};

/** All records of one archive except its keys, by kind and identity. */
export type RecordsByKind = ReadonlyMap<RecordKind, ReadonlyMap<string, RecordEntry>>;

/** Fills a table: call `add` for each record that `recognizes` hasn't taken. */
type TableSide = {
  readonly table: RecordsByKind;
  readonly add: (record: OtherRecord, raw?: Uint8Array) => void;
  readonly recognizes: (raw: Uint8Array) => boolean;
};

/**
 * Beyond this, differences are reported without a reason. For two archives of one cluster, few records wait at a time.
 */
const rawBytesMax = 64 * 1024 * 1024;

/** The tables of both archives, A first. */
export function createRecordTables(): readonly [TableSide, TableSide] {
  let rawBytes = 0;
  const dropRaw = (entry: RecordEntry): void => {
    rawBytes -= entry.raw?.length ?? 0;
    entry.raw = null;
  };

  function add(ownTable: Table, other: Table, record: OtherRecord, raw?: Uint8Array): void {
    const entry = toEntry(record, assignUniqueIdentity(ownTable, record), ownTable.inOrder.length);
    const counterpart = insertAndFindCounterpart(ownTable, other, entry);
    const isKept =
      raw !== undefined &&
      classifyKindChurn(record.kind) !== "always" &&
      rawBytes + raw.length <= rawBytesMax;
    if (counterpart !== undefined) digestIfDifferent(record, entry, counterpart);
    else if (!isKept) entry.digest = computeDigest(record);
    if (counterpart !== undefined && isSameContent(counterpart, entry)) dropRaw(counterpart);
    else if (isKept) {
      entry.raw = Buffer.from(raw.buffer, raw.byteOffset, raw.length).toString("latin1");
      rawBytes += raw.length;
    }
  }

  /** Both tables get the same entry, because the position of an identical record is never reported. */
  function addIfIdentical(ownTable: Table, other: Table, raw: Uint8Array): boolean {
    const expected = other.inOrder[other.expectedAt];
    if (expected === undefined || expected.raw === null || !expected.canBeShared) return false;
    if (findEntry(ownTable, expected) !== undefined || !isSameMsgpackRecord(raw, expected.raw)) return false;
    insertAndFindCounterpart(ownTable, other, expected);
    dropRaw(expected);
    return true;
  }

  const createTableSide = (ownTable: Table, other: Table): TableSide => ({
    table: ownTable.entries,
    add: (record, raw) => add(ownTable, other, record, raw),
    recognizes: (raw) => addIfIdentical(ownTable, other, raw),
  });
  const a = createTable();
  const b = createTable();
  return [createTableSide(a, b), createTableSide(b, a)];
}

type Table = {
  readonly entries: Map<RecordKind, Map<string, RecordEntry>>;
  readonly inOrder: RecordEntry[];
  /** The position after the latest pair. Consul sorts its records, so the other archive usually has that one next. */
  expectedAt: number;
  /** How often an identity has occurred, if more than once. */
  readonly repeats: Map<string, number>;
};

const createTable = (): Table => ({ entries: new Map(), inOrder: [], expectedAt: 0, repeats: new Map() });

const findEntry = ({ entries }: Table, { kind, identity }: RecordEntry): RecordEntry | undefined =>
  entries.get(kind)?.get(identity);

/** @returns the entry's counterpart, if the other table has it already */
function insertAndFindCounterpart(
  ownTable: Table,
  other: Table,
  entry: RecordEntry,
): RecordEntry | undefined {
  const ofKind = ownTable.entries.get(entry.kind) ?? new Map<string, RecordEntry>();
  ownTable.entries.set(entry.kind, ofKind.set(entry.identity, entry));
  ownTable.inOrder.push(entry);
  const counterpart = findEntry(other, entry);
  if (counterpart !== undefined) {
    ownTable.expectedAt = ownTable.inOrder.length;
    other.expectedAt = counterpart.position + 1;
  }
  return counterpart;
}

/** An identity should be unique. If it isn't, no record is lost, and the nth is compared with the nth. */
function assignUniqueIdentity({ entries, repeats }: Table, record: OtherRecord): string {
  let identity = record.identity;
  while (entries.get(record.kind)?.has(identity) === true) {
    const count = (repeats.get(`${record.kind} ${record.identity}`) ?? 1) + 1;
    repeats.set(`${record.kind} ${record.identity}`, count);
    identity = `${record.identity} (${count})`;
  }
  return identity;
}

/** 128 bits of SHA-256 identify the content, 64 the churn, with one character per byte. */
const contentBytes = 16;
const churnBytes = 8;

export function isSameContent(a: RecordEntry, b: RecordEntry): boolean {
  return a.digest === b.digest || a.digest?.slice(0, contentBytes) === b.digest?.slice(0, contentBytes);
}

function toEntry(record: OtherRecord, identity: string, position: number): RecordEntry {
  return {
    kind: record.kind,
    identity,
    position,
    canBeShared:
      identity === record.identity && record.kind !== "unknown" && findConsulVersionInRecord(record) === "",
    type: record.type,
    offset: record.offset,
    bytes: record.bytes,
    modifyIndex: findModifyIndex(record.fields),
    typeName: record.typeName,
    digest: null,
    raw: null,
  };
}

/** Returns null if the record's bytes weren't kept. */
export function decodeRecordEntry(entry: RecordEntry | null): OtherRecord | null {
  if (entry === null || entry.raw === null) return null;
  const record = decodeStateRecord(Buffer.from(entry.raw, "latin1"), entry.offset);
  return isKvRecord(record) ? null : record;
}

/** Other bytes don't prove a difference, because Go writes the entries of a map in random order. */
function digestIfDifferent(record: OtherRecord, entry: RecordEntry, counterpart: RecordEntry): void {
  const counterpartRecord = decodeRecordEntry(counterpart);
  if (counterpartRecord !== null && isDeepStrictEqual(counterpartRecord.fields, record.fields)) return;
  entry.digest = computeDigest(record);
  if (counterpartRecord !== null) counterpart.digest = computeDigest(counterpartRecord);
}

const digest = Buffer.alloc(contentBytes + churnBytes);

function computeDigest(record: OtherRecord): string {
  const { content, churn } = toCanonicalRecord(record.fields, record);
  digest.set(hash("sha256", content, "buffer").subarray(0, contentBytes));
  digest.fill(0, contentBytes);
  if (churn !== "") {
    digest.set(hash("sha256", churn, "buffer").subarray(0, churnBytes), contentBytes);
  }
  // A new string. A slice would keep the longer string in memory.
  return digest.toString("latin1");
}

/** Services, checks and config entries have their own indexes besides those of the outer record. */
function findModifyIndex(fields: RecordFields): number | null {
  for (const part of [fields.Service, fields.Check, fields.Entry, fields.State, fields]) {
    const index: DecodedFieldValue | undefined = isRecordFields(part) ? part.ModifyIndex : undefined;
    if (typeof index === "number") {
      return index;
    }
  }
  return null;
}
