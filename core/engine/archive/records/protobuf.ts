import { isUtf8 } from "node:buffer";
import { formatUnixTimeAsIso } from "./go-time.ts";
import { isRecordFields, type ValueBudget } from "./msgpack-reader.ts";
import { newFields } from "./new-fields.ts";
import { UndecodableValueError } from "./undecodable.ts";
import type { DecodedFieldValue, RecordFields } from "./visitor.ts";

export type ProtoType =
  | "text"
  | "bytes"
  /** Any number written as a varint. */
  | "integer"
  | "bool"
  | "timestamp"
  | { readonly message: ProtoMessage }
  | { readonly list: ProtoType }
  /** A map whose keys are text. */
  | { readonly entries: ProtoType };

/** Field numbers with the name and type of each. */
export type ProtoMessage = ReadonlyMap<number, readonly [name: string, type: ProtoType]>;

const depthMax = 64;

/**
 * Decodes a Protocol Buffers 3 message. Unset fields are missing, like zero values in the encoding. Fields that
 * `message` doesn't know become a list `Field<number>`.
 *
 * @throws UndecodableValueError
 */
export function decodeProto(
  bytes: Buffer,
  message: ProtoMessage,
  budget: ValueBudget,
  depth = 0,
): RecordFields {
  if (depth > depthMax) {
    throw new UndecodableValueError(`it is nested more than ${depthMax} levels deep.`);
  }
  const fields: { [name: string]: DecodedFieldValue } = newFields();
  const wire = new WireReader(bytes);
  while (!wire.atEnd()) {
    if (--budget.valuesLeft < 0) {
      throw new UndecodableValueError("it holds more values than are decoded.", "RECORD_LIMIT");
    }
    const tag = wire.tag();
    const raw = wire.value(tag & 7);
    const [name, type] = message.get(tag >>> 3) ?? defineUnknownField(tag >>> 3, raw);
    fields[name] = decodeAndMergeField(fields[name], raw, type, budget, depth);
  }
  return fields;
}

type Wire = bigint | Buffer;

function defineUnknownField(number: number, raw: Wire): readonly [string, ProtoType] {
  return [`Field${number}`, { list: typeof raw === "bigint" ? "integer" : "bytes" }];
}

function decodeAndMergeField(
  before: DecodedFieldValue | undefined,
  raw: Wire,
  type: ProtoType,
  budget: ValueBudget,
  depth: number,
): DecodedFieldValue {
  if (typeof type === "object" && "list" in type) {
    const list = Array.isArray(before) ? before : [];
    list.push(toValue(raw, type.list, budget, depth));
    return list;
  }
  if (typeof type === "object" && "entries" in type) {
    const entry = decodeProto(asBytes(raw), defineMapEntry(type.entries), budget, depth + 1);
    const object = (isRecordFields(before) ? before : newFields()) as { [key: string]: DecodedFieldValue };
    object[String(entry.key ?? "")] = entry.value ?? (type.entries === "text" ? "" : null);
    return object;
  }
  return toValue(raw, type, budget, depth);
}

function defineMapEntry(type: ProtoType): ProtoMessage {
  return new Map([
    [1, ["key", "text"]],
    [2, ["value", type]],
  ]);
}

function toValue(raw: Wire, type: ProtoType, budget: ValueBudget, depth: number): DecodedFieldValue {
  switch (type) {
    case "integer":
      return asNumber(raw);
    case "bool":
      return asNumber(raw) !== 0;
    case "bytes":
      return Uint8Array.from(asBytes(raw));
    case "text": {
      const bytes = asBytes(raw);
      return isUtf8(bytes) ? bytes.toString("utf8") : Uint8Array.from(bytes);
    }
    case "timestamp": {
      const { seconds, nanos } = decodeProto(asBytes(raw), timestamp, budget, depth + 1);
      return formatUnixTimeAsIso(Number(seconds ?? 0), Number(nanos ?? 0)) ?? null;
    }
    default:
      if ("message" in type) {
        return decodeProto(asBytes(raw), type.message, budget, depth + 1);
      }
      throw new UndecodableValueError("a list stands in a list.");
  }
}

const timestamp: ProtoMessage = new Map([
  [1, ["seconds", "integer"]],
  [2, ["nanos", "integer"]],
]);

function asBytes(raw: Wire): Buffer {
  if (typeof raw === "bigint") {
    throw new UndecodableValueError("a number stands where bytes should.");
  }
  return raw;
}

/** Read as signed, like int64. None of the unsigned numbers here is large enough to matter. */
function asNumber(raw: Wire): number | bigint {
  if (typeof raw !== "bigint") {
    throw new UndecodableValueError("bytes stand where a number should.");
  }
  const signed = BigInt.asIntN(64, raw);
  return Number.isSafeInteger(Number(signed)) ? Number(signed) : signed;
}

class WireReader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  atEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  /** A field's number, times eight, and how its value is written. */
  tag(): number {
    const tag = this.varint();
    if (tag < 8n || tag > 0xffff_ffffn) {
      throw new UndecodableValueError("it has a field whose number cannot be.");
    }
    return Number(tag);
  }

  varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.#take(1)[0] ?? 0;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) {
        return BigInt.asUintN(64, value);
      }
    }
    throw new UndecodableValueError("a number has more than ten bytes.");
  }

  /** Fixed-width values are read as integers, too, because Consul's messages have no floats. */
  value(wireType: number): Wire {
    switch (wireType) {
      case 0:
        return this.varint();
      case 1:
        return this.#take(8).readBigUInt64LE();
      case 2:
        return this.#take(Number(this.varint()));
      case 5:
        return BigInt(this.#take(4).readUInt32LE());
      default:
        throw new UndecodableValueError(`it has a field of wire type ${wireType}.`);
    }
  }

  #take(bytes: number): Buffer {
    const from = this.#at;
    if (bytes > this.#bytes.length - from) {
      throw new UndecodableValueError("its message is cut.");
    }
    this.#at = from + bytes;
    return this.#bytes.subarray(from, this.#at);
  }
}
