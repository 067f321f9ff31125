// Makes indexes in memory.
import { createHmac } from "node:crypto";
import type { IndexSource } from "#core/engine/archive/contents-index/blocks.ts";
import type { ContentsFacts } from "#core/engine/archive/contents-index/contract.ts";
import {
  createValueFingerprinter,
  type ValueFingerprinter,
} from "#core/engine/archive/contents-index/value-fingerprint.ts";
import { createContentsIndexWriter } from "#core/engine/archive/contents-index/writer.ts";
import type {
  KvRecord,
  OtherRecord,
  RecordFields,
  RecordKind,
} from "#core/engine/archive/records/visitor.ts";

export const testFacts: ContentsFacts = { stateSha256: "ab".repeat(32), lastIndex: 42, servers: ["a", "b"] };

export const fingerprintForTests = (bytes: Uint8Array) =>
  createHmac("sha256", "k").update(bytes).digest("hex").slice(0, 12);

export function createTestKvRecord(key: string | Uint8Array, more: Partial<KvRecord> = {}): KvRecord {
  const bytes = typeof key === "string" ? Buffer.from(key) : key;
  const valueBytes = more.valueBytes ?? more.value?.length ?? 5;
  return {
    type: 2,
    key: bytes,
    valueBytes,
    value: null,
    flags: 0n,
    lockIndex: 0,
    session: "",
    createIndex: 10,
    modifyIndex: 10,
    namespace: "",
    partition: "",
    offset: 0,
    bytes: 80 + bytes.length + valueBytes,
    ...more,
  };
}

export function createTestRecord(
  kind: RecordKind,
  identity: string,
  fields: RecordFields,
  offset = 100,
): OtherRecord {
  return { type: 17, typeName: "Some", kind, identity, fields, offset, bytes: 50 };
}

/** Writes the records in the given order, back to back if they have no offset. */
export function makeIndex(
  records: readonly (KvRecord | OtherRecord)[],
  options: {
    lateBytesFull?: number;
    keepsLongKeys?: true;
    facts?: ContentsFacts;
    computeValueFingerprint?: ValueFingerprinter | undefined;
  } = {},
): Uint8Array {
  const chunks: Uint8Array[] = [];
  const writer = createContentsIndexWriter({
    onBytes: (chunk) => chunks.push(chunk),
    computeFingerprint: fingerprintForTests,
    computeValueFingerprint: createValueFingerprinter("k"),
    ...options,
  });
  let offset = 12;
  for (const record of records) {
    const placed = record.offset === 0 ? { ...record, offset } : record;
    offset = placed.offset + placed.bytes;
    if ("kind" in placed) writer.other(placed);
    else writer.kv(placed);
  }
  const { indexBytes } = writer.finish(options.facts ?? testFacts);
  const bytes = Buffer.concat(chunks);
  if (bytes.length !== indexBytes) throw new Error("the summary has another length than the bytes");
  return bytes;
}

export function createTestIndexSource(bytes: Uint8Array): IndexSource & { readonly reads: () => number } {
  let reads = 0;
  return {
    bytes: bytes.length,
    read: async (offset, length) => {
      reads += 1;
      return bytes.slice(offset, offset + length);
    },
    reads: () => reads,
  };
}
