// Browser-safe, but the fingerprints' key must never reach a browser.
import type { DecodedFieldValue, RecordFields } from "../records/visitor.ts";
import { findSecrets } from "./find-secrets.ts";
import { type Fingerprinter, isList, isRedactedValue, redactValue } from "./redacted-value.ts";

/** Lists and alerts name a record by these, and a description such as "Agent token: web-1" has no secret. */
const namingFields: readonly string[] = ["Name", "Description"];

/**
 * Redacts each text that has a secret inside, such as a tag, a value of the metadata or a check's address. An index
 * keeps these texts, so this is applied to the fields that were read from it.
 */
export function redactTextsWithSecrets(
  fields: RecordFields,
  computeFingerprint: Fingerprinter,
): RecordFields {
  function redact(value: DecodedFieldValue, name: string): DecodedFieldValue {
    if (typeof value === "string")
      return findSecrets(value).length > 0 ? redactValue(value, computeFingerprint) : value;
    if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
    if (isList(value)) return value.map((item) => redact(item, name));
    // Users choose the names in the metadata.
    return isRedactedValue(value) ? value : redactEach(value, name.endsWith("Meta") ? [] : namingFields);
  }
  const redactEach = (owner: RecordFields, except: readonly string[]): RecordFields =>
    Object.fromEntries(
      Object.entries(owner).map(([name, value]) => [
        name,
        except.includes(name) ? value : redact(value, name),
      ]),
    );
  return redactEach(fields, namingFields);
}

/**
 * Fields in which users and programs write anything: tags, metadata, what a check runs and prints, the opaque settings
 * of proxies and extensions, and the headers that routes match or set. Newer records use protobuf's lower case.
 */
const freeTextField =
  /^(?:\w*Tags|\w*Meta(?:data)?|Output|Notes|Definition|Script(?:Args)?|Args|Arguments|Config|\w*Headers?)$/i;

/** Redacts all text in those fields, for roles that can't read values. No guess can find every secret there. */
export function redactFreeTexts(fields: RecordFields, computeFingerprint: Fingerprinter): RecordFields {
  function redact(value: DecodedFieldValue, isFreeText: boolean): DecodedFieldValue {
    if (typeof value === "string" || value instanceof Uint8Array)
      return isFreeText && value.length > 0 ? redactValue(value, computeFingerprint) : value;
    if (typeof value !== "object" || value === null) return value;
    if (isList(value)) return value.map((item) => redact(item, isFreeText));
    return isRedactedValue(value) ? value : redactEach(value, isFreeText);
  }
  const redactEach = (owner: RecordFields, isFreeText: boolean): RecordFields =>
    Object.fromEntries(
      Object.entries(owner).map(([name, value]) => [
        name,
        redact(value, isFreeText || freeTextField.test(name)),
      ]),
    );
  return redactTextsWithSecrets(redactEach(fields, false), computeFingerprint);
}
