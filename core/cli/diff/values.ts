import {
  type ArchiveFieldDifference,
  type Difference,
  diffRecordFields,
} from "#core/engine/archive/compare/index.ts";
import {
  type Fingerprinter,
  findCredentialRule,
  redactFields,
  redactTextsWithSecrets,
  splitValueAtSecrets,
} from "#core/engine/archive/redaction/index.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import type { DiffCommandOptions } from "./options.ts";
import { createRecordReader, type RecordAtOffset, type RecordReader } from "./record-reader.ts";

/** The value of a key, or only its length and fingerprint if its name requires redaction. */
export type DiffValue =
  | { readonly state: "open"; readonly bytes: Buffer }
  /** `bytes` has a fingerprint in place of each secret, so that a changed secret still changes its line. */
  | { readonly state: "masked"; readonly bytes: Buffer }
  | { readonly state: "closed"; readonly rule: string; readonly bytes: number; readonly fingerprint: string }
  /** Too large to decode. */
  | { readonly state: "too-large"; readonly bytes: number };

export type DifferenceValues =
  | { readonly of: "key"; readonly before: DiffValue | null; readonly after: DiffValue | null }
  | { readonly of: "record"; readonly fields: readonly ArchiveFieldDifference[] };

/**
 * Reads both archives again and yields each difference with its values. A comparison doesn't store values, so this
 * keeps the list of differences in memory, and the different records except keys.
 */
export async function* readDifferenceValues(
  differences: readonly Difference[],
  archives: readonly [ArchiveFile, ArchiveFile],
  options: DiffCommandOptions,
  fingerprint: Fingerprinter,
): AsyncGenerator<{ difference: Difference; values: DifferenceValues | null }> {
  const collectOffsets = (side: "before" | "after") =>
    new Set(
      differences
        .filter(hasValuesToCompare)
        .map((difference) => difference[side]?.offset)
        .filter((offset) => offset !== undefined),
    );
  await using a = createRecordReader(archives[0], collectOffsets("before"));
  await using b = createRecordReader(archives[1], collectOffsets("after"));
  for (const difference of differences) {
    const pair = hasValuesToCompare(difference) ? await readPair(difference, a, b) : null;
    const values = pair === null ? null : toValues(difference, pair, options, fingerprint);
    yield { difference, values };
  }
}

/** If only flags or a lock differ, both values are the same. */
function hasValuesToCompare(difference: Difference): boolean {
  if (difference.change === "touched") return false;
  return difference.kind !== "kv" || difference.change !== "changed" || difference.parts.includes("value");
}

type Pair = { readonly before: RecordAtOffset | null; readonly after: RecordAtOffset | null };

async function readPair({ before, after }: Difference, a: RecordReader, b: RecordReader): Promise<Pair> {
  return {
    before: before && (await a.take(before.offset)),
    after: after && (await b.take(after.offset)),
  };
}

function toValues(
  difference: Difference,
  { before, after }: Pair,
  { reveal, includeChurn }: DiffCommandOptions,
  fingerprint: Fingerprinter,
): DifferenceValues {
  if (difference.kind === "kv") {
    const name = Buffer.from(difference.key).toString("utf8");
    const toShownSide = (record: RecordAtOffset | null): DiffValue | null => {
      if (record?.of !== "key") return null;
      if (record.value === null) return { state: "too-large", bytes: record.valueBytes };
      return reveal
        ? { state: "open", bytes: record.value }
        : redactKeyValue(name, record.value, fingerprint);
    };
    return { of: "key", before: toShownSide(before), after: toShownSide(after) };
  }
  const { kind, identity } = difference;
  const toShownFields = (record: RecordAtOffset | null) => {
    const recordFields = record?.of === "record" ? record.fields : {};
    return reveal
      ? recordFields
      : redactTextsWithSecrets(redactFields(kind, recordFields, fingerprint), fingerprint);
  };
  const differingFields = diffRecordFields(toShownFields(before), toShownFields(after), { kind, identity });
  return { of: "record", fields: differingFields.filter(({ churn }) => includeChurn || !churn) };
}

function redactKeyValue(name: string, value: Buffer, fingerprint: Fingerprinter): DiffValue {
  const rule = findCredentialRule(name);
  if (rule !== null) return { state: "closed", rule, bytes: value.length, fingerprint: fingerprint(value) };
  const secrets = splitValueAtSecrets(value);
  if (secrets === null) return { state: "open", bytes: value };
  const pieces = [...secrets.parts].flatMap(({ readable, secret }) => [
    readable,
    Buffer.from(`[redacted ${fingerprint(secret)}]`, secrets.encoding),
  ]);
  return { state: "masked", bytes: Buffer.concat([...pieces, secrets.readRest()]) };
}
