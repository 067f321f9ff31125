import { diffFields } from "#core/engine/archive/compare/index.ts";
import {
  type Fingerprinter,
  isRedactedValue,
  redactFields,
  redactTextsWithSecrets,
  redactValue,
} from "#core/engine/archive/redaction/index.ts";
import { type Disclosure, toFieldDifference } from "#core/inspect/contents/index.ts";
import type { ItemValues, RestorableKind } from "../contract.ts";
import { findDifferingFields, toComparable } from "../records/differences.ts";
import { type Json, type PlainFields, withoutNulls } from "../records/kind.ts";

/** The fields that a plan changes. It stores records with their secrets, so they are redacted here, as in an index. */
export function buildChangedFields(
  kind: RestorableKind,
  bodies: [before: PlainFields, after: PlainFields],
  fingerprintOf: Fingerprinter,
  disclosure: Disclosure,
): NonNullable<ItemValues["fields"]> {
  const names = findDifferingFields(...bodies);
  const [before, after] = toComparable(...bodies);
  // The rules for comparing know a config entry by the wrapper that it has in a snapshot.
  const redact = (Entry: PlainFields) => {
    const fields = redactFields(kind, { Entry }, fingerprintOf);
    return disclosure === "masked" ? redactTextsWithSecrets(fields, fingerprintOf) : fields;
  };
  // An address with a password is secret, and the same address with a typo must not give it away.
  const show = (value: Json, otherSide: Json | undefined): Json =>
    isRedactedValue(otherSide) && !isRedactedValue(value)
      ? redactValue(value, fingerprintOf)
      : withoutNulls(value);
  return diffFields(redact(before), redact(after))
    .filter(({ path }) => names.includes(String(path[1])))
    .map((field) => toFieldDifference({ ...field, path: field.path.slice(1) }))
    .map((field) => ({
      path: field.path,
      ...(field.before !== undefined && { before: show(field.before, field.after) }),
      ...(field.after !== undefined && { after: show(field.after, field.before) }),
      churn: false,
    }));
}
