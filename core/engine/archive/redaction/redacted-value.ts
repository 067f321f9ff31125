// The replacement for a secret. Browser-safe.
import type { DecodedFieldValue } from "../records/visitor.ts";

/**
 * Calculates the keyed fingerprint of a secret: 8 to 12 hex digits of an HMAC-SHA-256 with a key that stays on the
 * server. Guesses can't be tested offline. But equal secrets have equal fingerprints in all datacenters, so a user who can
 * write to one of them, or upload an archive, can test guesses.
 */
export type Fingerprinter = (bytes: Uint8Array) => string;

/** A type and not an interface, so that it can be a `DecodedFieldValue`. */
export type RedactedFieldValue = {
  readonly redacted: true;
  /** The length of the secret: bytes of its UTF-8 or of the bytes, otherwise of its JSON. */
  readonly bytes: number;
  readonly fingerprint: string;
};

export function isRedactedValue(value: unknown): value is RedactedFieldValue {
  return typeof value === "object" && value !== null && "redacted" in value && value.redacted === true;
}

/** The bytes for a secret's length and fingerprint: the same for equal values, whatever their order. */
function toSecretBytes(value: DecodedFieldValue): Uint8Array {
  if (value instanceof Uint8Array) return value;
  return new TextEncoder().encode(typeof value === "string" ? value : toSortedJson(value, 0));
}

export function redactValue(value: DecodedFieldValue, computeFingerprint: Fingerprinter): RedactedFieldValue {
  const bytes = toSecretBytes(value);
  return { redacted: true, bytes: bytes.length, fingerprint: computeFingerprint(bytes) };
}

/** Go writes maps in random order, so the names are sorted. */
function toSortedJson(value: DecodedFieldValue, depth: number): string {
  if (typeof value === "bigint") return String(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (value instanceof Uint8Array) return JSON.stringify(Array.from(value));
  if (depth > 64) return '"…"';
  if (isList(value)) return `[${value.map((item) => toSortedJson(item, depth + 1)).join(",")}]`;
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${toSortedJson(value[name] ?? null, depth + 1)}`).join(",")}}`;
}

export function isList(value: object): value is readonly DecodedFieldValue[] {
  return Array.isArray(value);
}
