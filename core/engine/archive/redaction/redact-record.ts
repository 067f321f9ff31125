// Browser-safe, but the fingerprints' key must never reach a browser.
import type { DecodedFieldValue, RecordFields, RecordKind } from "../records/visitor.ts";
import { type Fingerprinter, type RedactedFieldValue, redactValue } from "./redacted-value.ts";
import { replaceSecrets } from "./walk-secrets.ts";

/** The fields with a `RedactedFieldValue` in place of each secret. */
export function redactFields(
  kind: RecordKind,
  fields: RecordFields,
  computeFingerprint: Fingerprinter,
): RecordFields {
  return replaceSecrets(kind, fields, (value) => redactValue(value, computeFingerprint));
}

/** Shorter secrets would match unrelated identities by chance. */
const identitySecretCharsMin = 6;

/**
 * Redacts the fields and the identity of a record. The identity of a legacy ACL comes from its token, and even an
 * unkeyed hash of it could be guessed, so it becomes the name and the keyed fingerprint. Any other identity with a
 * secret becomes `sealed` and the secret's fingerprint.
 */
export function redactRecord(
  record: { readonly kind: RecordKind; readonly identity: string; readonly fields: RecordFields },
  computeFingerprint: Fingerprinter,
): { readonly identity: string; readonly fields: RecordFields } {
  let identity =
    record.kind === "acl-legacy" ? redactLegacyIdentity(record.fields, computeFingerprint) : record.identity;
  const redactSecret = (value: DecodedFieldValue): RedactedFieldValue => {
    const redacted = redactValue(value, computeFingerprint);
    if (isPartOf(value, identity)) identity = `sealed ${redacted.fingerprint}`;
    return redacted;
  };
  const fields = replaceSecrets(record.kind, record.fields, redactSecret);
  return { identity, fields };
}

function redactLegacyIdentity(fields: RecordFields, computeFingerprint: Fingerprinter): string {
  const redacted = `sealed ${redactValue(fields.ID ?? "", computeFingerprint).fingerprint}`;
  return typeof fields.Name === "string" && fields.Name !== "" ? `${fields.Name}/${redacted}` : redacted;
}

function isPartOf(value: DecodedFieldValue, identity: string): boolean {
  return typeof value === "string" && value.length >= identitySecretCharsMin && identity.includes(value);
}
