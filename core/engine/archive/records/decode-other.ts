import { hash } from "node:crypto";
import { isRecordFields, MsgpackReader, type ValueBudget } from "./msgpack-reader.ts";
import { newFields } from "./new-fields.ts";
import { decodeProto } from "./protobuf.ts";
import { type RecordForm, recordForms } from "./record-forms.ts";
import { configEntryShape } from "./record-shapes.ts";
import { formatRecordType } from "./record-types.ts";
import { UndecodableValueError } from "./undecodable.ts";
import type { DecodedFieldValue, OtherRecord, RecordFields } from "./visitor.ts";

/**
 * Decodes any record except KVS: `bytes` from its type byte to its end.
 *
 * @throws UndecodableValueError
 */
export function decodeNonKvRecord(bytes: Buffer, offset: number, valuesMax: number): OtherRecord {
  const type = bytes[0] ?? 0;
  const form = recordForms.get(type);
  if (form === undefined) {
    return decodeUnknown(bytes, offset, valuesMax);
  }
  try {
    const fields = readContent(bytes, form.content, { valuesLeft: valuesMax });
    const { kind, identity } = form.describe(fields);
    return { type, offset, bytes: bytes.length, typeName: formatRecordType(type), kind, identity, fields };
  } catch (error) {
    if (form.isGuess && error instanceof UndecodableValueError) {
      return decodeUnknown(bytes, offset, valuesMax);
    }
    throw error;
  }
}

/** The name is unknown, so a hash is used. Records with equal bytes don't have to be distinguished. */
function decodeUnknown(bytes: Buffer, offset: number, valuesMax: number): OtherRecord {
  const digest = hash("sha256", bytes).slice(0, 16);
  const type = bytes[0] ?? 0;
  const typeName = formatRecordType(type);
  return {
    type,
    offset,
    bytes: bytes.length,
    typeName,
    kind: "unknown",
    identity: `${typeName}/sha256:${digest}`,
    fields: toFields(readWhole(bytes, "any", { valuesLeft: valuesMax }), "Value"),
  };
}

function readContent(bytes: Buffer, content: RecordForm["content"], budget: ValueBudget): RecordFields {
  if (content === "config-entry") {
    return readConfigEntry(readBlob(bytes, budget), budget);
  }
  if ("proto" in content) {
    return decodeProto(readBlob(bytes, budget), content.proto, budget);
  }
  return toFields(readWhole(bytes, content.shape, budget), "Updates");
}

function readWhole(
  bytes: Buffer,
  shape: Parameters<MsgpackReader["value"]>[0],
  budget: ValueBudget,
): DecodedFieldValue {
  const reader = new MsgpackReader(bytes, 1, bytes.length, budget);
  const value = reader.value(shape);
  if (!reader.atEnd()) {
    throw new UndecodableValueError("bytes follow its value.");
  }
  return value;
}

function readBlob(bytes: Buffer, budget: ValueBudget): Buffer {
  const blob = readWhole(bytes, "bytes", budget);
  if (!(blob instanceof Uint8Array)) {
    throw new UndecodableValueError("it is not packed into text.");
  }
  return Buffer.from(blob.buffer, blob.byteOffset, blob.length);
}

/** Reads the kind and then the request that wrote the entry. Not every entry repeats its kind. */
function readConfigEntry(blob: Buffer, budget: ValueBudget): RecordFields {
  const reader = new MsgpackReader(blob, 0, blob.length, budget);
  const kind = reader.value("text");
  const request = reader.value(configEntryShape);
  if (!reader.atEnd()) {
    throw new UndecodableValueError("bytes follow its entry.");
  }
  return Object.assign(newFields(), { Kind: kind }, toFields(request, "Entry"));
}

/** A value that isn't a structure becomes a field with this `name`. */
function toFields(value: DecodedFieldValue, name: string): RecordFields {
  if (isRecordFields(value)) {
    return value;
  }
  return Object.assign(newFields(), value === null ? {} : { [name]: value });
}
