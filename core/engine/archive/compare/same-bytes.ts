import {
  countContainedValues,
  countPayloadBytes,
  lengthBytesByLead,
  payloadBytesByLead,
  readLength,
  valuesByLead,
} from "../state/msgpack-lead.ts";

/** Searching more entries would take quadratic time. Consul allows 64 pairs of metadata. */
const skippedEntriesMax = 64;
const different = -1;

/** Two records, and how far `storedBytes` has matched. */
type Match = { readonly bytes: Uint8Array; readonly storedBytes: string; storedAt: number };

/**
 * Whether two records have the same bytes, apart from the order of entries in maps, which Go writes at random. Records
 * for which this is false can still have the same content.
 *
 * @param bytes a type byte and one whole msgpack value
 * @param storedBytes a record that has been decoded, which limits the depth, with one character per byte
 */
export function isSameMsgpackRecord(bytes: Uint8Array, storedBytes: string): boolean {
  if (bytes.length !== storedBytes.length || bytes[0] !== storedBytes.charCodeAt(0)) return false;
  return matchValue({ bytes, storedBytes, storedAt: 1 }, 1) === bytes.length;
}

/** Compares the value at `from` with the next one in `storedBytes`. @returns its end, or `different` */
function matchValue(match: Match, from: number): number {
  const { bytes, storedBytes, storedAt } = match;
  let at = findHeadEnd(bytes, from);
  for (let offset = 0; offset < at - from; offset += 1)
    if (bytes[from + offset] !== storedBytes.charCodeAt(storedAt + offset)) return different;
  match.storedAt += at - from;
  const values = countChildValues(bytes, from);
  if (values > 0 && isMapLead(bytes[from] ?? 0)) return matchEntries(match, at, values / 2);
  for (let remaining = values; remaining > 0 && at !== different; remaining -= 1) at = matchValue(match, at);
  return at;
}

/** Each entry of `storedBytes` gets the first unused one with its key, so that repeated keys stay in their order. */
function matchEntries(match: Match, from: number, count: number): number {
  const skippedEntries: number[] = [];
  let at = from;
  for (let remaining = count; remaining > 0; remaining -= 1) {
    const valueAt = matchKey(match, at);
    if (valueAt === different) skippedEntries.push(at);
    at = valueAt === different ? findEntryEnd(match.bytes, at) : matchValue(match, valueAt);
    if (at === different || skippedEntries.length > skippedEntriesMax) return different;
    if (valueAt !== different && !matchSkippedEntries(match, skippedEntries)) return different;
  }
  return skippedEntries.length === 0 ? at : different;
}

/** Takes entries out of `skippedEntries` for as long as one has the next key of `storedBytes`. @returns false if its value differs */
function matchSkippedEntries(match: Match, skippedEntries: number[]): boolean {
  let index = 0;
  while (index < skippedEntries.length) {
    const valueAt = matchKey(match, skippedEntries[index] ?? 0);
    if (valueAt === different) index += 1;
    else if (matchValue(match, valueAt) === different) return false;
    else {
      skippedEntries.splice(index, 1);
      index = 0;
    }
  }
  return true;
}

/** A map or a list never matches as a key, because a failed attempt must not move on in `storedBytes`. */
const matchKey = (match: Match, at: number): number =>
  countChildValues(match.bytes, at) === 0 ? matchValue(match, at) : different;

function findEntryEnd(bytes: Uint8Array, from: number): number {
  let at = from;
  for (let remaining = 2; remaining > 0; at = findHeadEnd(bytes, at))
    remaining += countChildValues(bytes, at) - 1;
  return at;
}

/** The end of a value, or where the contents of a map or list begin. */
function findHeadEnd(bytes: Uint8Array, at: number): number {
  const lead = bytes[at] ?? 0;
  const lengthBytes = lengthBytesByLead[lead] ?? 0;
  if (lengthBytes === 0) return at + 1 + (payloadBytesByLead[lead] ?? 0);
  return at + 1 + lengthBytes + countPayloadBytes(lead, readLength(bytes, at + 1, lengthBytes));
}

function countChildValues(bytes: Uint8Array, at: number): number {
  const lead = bytes[at] ?? 0;
  const lengthBytes = lengthBytesByLead[lead] ?? 0;
  return lengthBytes === 0
    ? (valuesByLead[lead] ?? 0)
    : countContainedValues(lead, readLength(bytes, at + 1, lengthBytes));
}

const isMapLead = (lead: number): boolean => (lead >= 0x80 && lead <= 0x8f) || lead === 0xde || lead === 0xdf;
