import {
  countContainedValues,
  countPayloadBytes,
  lengthBytesByLead,
  payloadBytesByLead,
  readLength,
  valuesByLead,
} from "../state/msgpack-lead.ts";

/** Searching more entries would take quadratic time. Consul allows 64 pairs of metadata. */
const passedEntriesMax = 64;
const different = -1;

/** Two records, and how far `kept` has matched. */
type Match = { readonly bytes: Uint8Array; readonly kept: string; keptAt: number };

/**
 * Whether two records have the same bytes, apart from the order of entries in maps, which Go writes at random. Records
 * for which this is false can still have the same content.
 *
 * @param bytes a type byte and one whole msgpack value
 * @param keptBytes a record that has been decoded, which limits the depth, with one character per byte
 */
export function hasSameBytes(bytes: Uint8Array, keptBytes: string): boolean {
  if (bytes.length !== keptBytes.length || bytes[0] !== keptBytes.charCodeAt(0)) return false;
  return matchValue({ bytes, kept: keptBytes, keptAt: 1 }, 1) === bytes.length;
}

/** Compares the value at `from` with the next one in `kept`. @returns its end, or `different` */
function matchValue(match: Match, from: number): number {
  const { bytes, kept, keptAt } = match;
  let at = findHeadEnd(bytes, from);
  for (let offset = 0; offset < at - from; offset += 1)
    if (bytes[from + offset] !== kept.charCodeAt(keptAt + offset)) return different;
  match.keptAt += at - from;
  const values = countChildValues(bytes, from);
  if (values > 0 && isMapLead(bytes[from] ?? 0)) return matchEntries(match, at, values / 2);
  for (let left = values; left > 0 && at !== different; left -= 1) at = matchValue(match, at);
  return at;
}

/** Each entry of `kept` gets the first unused one with its key, so that repeated keys stay in their order. */
function matchEntries(match: Match, from: number, count: number): number {
  const passed: number[] = [];
  let at = from;
  for (let left = count; left > 0; left -= 1) {
    const valueAt = matchKey(match, at);
    if (valueAt === different) passed.push(at);
    at = valueAt === different ? findEntryEnd(match.bytes, at) : matchValue(match, valueAt);
    if (at === different || passed.length > passedEntriesMax) return different;
    if (valueAt !== different && !matchPassed(match, passed)) return different;
  }
  return passed.length === 0 ? at : different;
}

/** Takes entries out of `passed` for as long as one has the next key of `kept`. @returns false if its value differs */
function matchPassed(match: Match, passed: number[]): boolean {
  let index = 0;
  while (index < passed.length) {
    const valueAt = matchKey(match, passed[index] ?? 0);
    if (valueAt === different) index += 1;
    else if (matchValue(match, valueAt) === different) return false;
    else {
      passed.splice(index, 1);
      index = 0;
    }
  }
  return true;
}

/** A map or a list never matches as a key, because a failed attempt must not move on in `kept`. */
const matchKey = (match: Match, at: number): number =>
  countChildValues(match.bytes, at) === 0 ? matchValue(match, at) : different;

function findEntryEnd(bytes: Uint8Array, from: number): number {
  let at = from;
  for (let left = 2; left > 0; at = findHeadEnd(bytes, at)) left += countChildValues(bytes, at) - 1;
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
