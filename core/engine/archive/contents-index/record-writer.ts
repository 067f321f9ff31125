import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import { redactRecord } from "../redaction/redact-record.ts";
import type { Fingerprinter } from "../redaction/redacted-value.ts";
import { type BlockSink, writeBlockRange } from "./blocks.ts";
import { ByteWriter } from "./byte-writer.ts";
import { fieldBytesMax, recordBlockCharsFull, recordBlockRecordsMax } from "./limits.ts";
import { encodeFieldsWithinLimit } from "./record-json.ts";

/** Writes the records of one kind in their order into blocks of JSON lines. */
export type KindWriter = {
  readonly add: (record: OtherRecord) => void;
  /** Finishes the last block and writes the kind's part of the directory. */
  readonly finish: (directory: ByteWriter) => void;
};

/** Redacts records first, so that the index never contains a secret, not even a part of one. */
export function createKindWriter(
  kind: RecordKind,
  sink: BlockSink,
  computeFingerprint: Fingerprinter,
): KindWriter {
  const rows = new ByteWriter();
  let lines: string[] = [];
  let chars = 0;
  let count = 0;
  let bytes = 0;
  let blocks = 0;
  let nextPosition = 0;
  const endBlock = () => {
    if (lines.length === 0) return;
    nextPosition = writeBlockRange(rows, sink.write(Buffer.from(lines.join("\n"), "utf8")), nextPosition);
    rows.varint(lines.length);
    blocks += 1;
    lines = [];
    chars = 0;
  };
  return {
    add: (record) => {
      const line = toRedactedRecordLine(record, computeFingerprint);
      lines.push(line);
      chars += line.length;
      count += 1;
      bytes += record.bytes;
      if (chars >= recordBlockCharsFull || lines.length >= recordBlockRecordsMax) endBlock();
    },
    finish: (directory) => {
      endBlock();
      directory.text(kind);
      directory.varint(count);
      directory.varint(bytes);
      directory.varint(blocks);
      directory.raw(rows.view());
    },
  };
}

function toRedactedRecordLine(record: OtherRecord, computeFingerprint: Fingerprinter): string {
  const { identity, fields } = redactRecord(record, computeFingerprint);
  const shortIdentity =
    identity.length > fieldBytesMax / 4 ? `${identity.slice(0, fieldBytesMax / 4)}…` : identity;
  const head = JSON.stringify([shortIdentity, record.type, record.typeName, record.offset, record.bytes]);
  return `${head.slice(0, -1)},${encodeFieldsWithinLimit(fields)}]`;
}
