// Finds records that a newer Consul created from older ones when it loaded a snapshot: the old record is gone, and a
// new one exists.

import { getListField, getMapField, getTextField } from "../records/identity.ts";
import { isRecordFields } from "../records/msgpack-reader.ts";
import type { OtherRecord, RecordFields } from "../records/visitor.ts";
import { toCanonicalRecord } from "./canonical.ts";
import { globalManagement, hasPolicy } from "./derived.ts";

/** Records that exist on only one side. */
type UnpairedRecords = {
  readonly onlyBefore: readonly OtherRecord[];
  readonly onlyAfter: readonly OtherRecord[];
};

/** Each record with a counterpart, and what happened to it as the end of a sentence. */
export function explainMigratedRecords(unpaired: UnpairedRecords): ReadonlyMap<OtherRecord, string> {
  return new Map([
    ...pairProviderStates(unpaired),
    ...pairLegacyTokens(unpaired),
    ...pairLegacyIntentions(unpaired),
  ]);
}

type ExplainedRecords = readonly (readonly [OtherRecord, string])[];

const filterByKind = (records: readonly OtherRecord[], ...kinds: readonly string[]): OtherRecord[] =>
  records.filter(({ kind }) => kinds.includes(kind));

/** The built-in CA finds its key by a hash of its settings, and newer versions include more of them. */
function pairProviderStates({ onlyBefore, onlyAfter }: UnpairedRecords): ExplainedRecords {
  const why = "the key of the built-in CA has a different ID";
  const toContentWithoutId = ({ fields }: OtherRecord) =>
    toCanonicalRecord({ ...fields, ID: "" }, {}).content;
  return filterByKind(onlyBefore, "ca-provider-state").flatMap((before) => {
    const after = filterByKind(onlyAfter, "ca-provider-state").find(
      (candidate) => toContentWithoutId(candidate) === toContentWithoutId(before),
    );
    return after === undefined || getTextField(before.fields, "PrivateKey") === ""
      ? []
      : [[before, why] as const, [after, why] as const];
  });
}

/** Tokens from before 1.4 had no accessor. The first leader adds one and keeps the secret. */
function pairLegacyTokens({ onlyBefore, onlyAfter }: UnpairedRecords): ExplainedRecords {
  const why = "tokens created before 1.4 now have an AccessorID";
  const bySecret = new Map(
    filterByKind(onlyAfter, "acl-token").map((newToken) => [
      getTextField(newToken.fields, "SecretID"),
      newToken,
    ]),
  );
  return filterByKind(onlyBefore, "acl-legacy", "acl-token").flatMap((before) => {
    const { kind, fields } = before;
    if (kind === "acl-token" && getTextField(fields, "AccessorID") !== "") return [];
    const after = bySecret.get(getTextField(fields, kind === "acl-token" ? "SecretID" : "ID"));
    const name = getTextField(fields, kind === "acl-token" ? "Description" : "Name");
    return after !== undefined &&
      getTextField(after.fields, "Description") === name &&
      hasSamePermissions(fields, after.fields)
      ? [[before, why] as const, [after, why] as const]
      : [];
  });
}

function hasSamePermissions(before: RecordFields, after: RecordFields): boolean {
  const same = ["Type", "Rules"].every((name) => getTextField(before, name) === getTextField(after, name));
  return same && (getTextField(before, "Type") !== "management" || hasPolicy(after, globalManagement));
}

/** Since 1.9, all intentions with the same destination are one config entry. Its sources keep the old IDs. */
function pairLegacyIntentions({ onlyBefore, onlyAfter }: UnpairedRecords): ExplainedRecords {
  const before = new Map(
    filterByKind(onlyBefore, "intention").map((intention) => [
      getTextField(intention.fields, "ID"),
      intention,
    ]),
  );
  if (before.size === 0) return [];
  const explainedRecords: (readonly [OtherRecord, string])[] = [];
  for (const entry of filterByKind(onlyAfter, "config-entry")) {
    if (getTextField(entry.fields, "Kind") !== "service-intentions") continue;
    const fields = getMapField(entry.fields, "Entry");
    const sources = getListField(fields, "Sources").filter(isRecordFields);
    const migratedIntentions = sources
      .map((source) => {
        const intention = before.get(getTextField(source, "LegacyID"));
        return intention !== undefined &&
          matchesIntentionSource(intention.fields, source, getTextField(fields, "Name"))
          ? intention
          : null;
      })
      .filter((intention) => intention !== null);
    for (const intention of migratedIntentions)
      explainedRecords.push([intention, "the intention is part of a config entry"]);
    // If a user added a source since, the entry counts as a user's change.
    if (
      migratedIntentions.length === sources.length &&
      migratedIntentions.length > 0 &&
      hasOnlySources(fields)
    )
      explainedRecords.push([entry, "it was created from intentions"]);
  }
  return explainedRecords;
}

function matchesIntentionSource(intention: RecordFields, source: RecordFields, destination: string): boolean {
  const toCanonicalValue = (fields: RecordFields | null, name: string) =>
    toCanonicalRecord({ A: fields?.[name] ?? null }, {}).content;
  return (
    getTextField(intention, "DestinationName") === destination &&
    getTextField(intention, "SourceName") === getTextField(source, "Name") &&
    getTextField(intention, "Action") === getTextField(source, "Action") &&
    getTextField(intention, "Description") === getTextField(source, "Description") &&
    toCanonicalValue(intention, "Meta") === toCanonicalValue(source, "LegacyMeta") &&
    getListField(source, "Permissions").length === 0
  );
}

/** The entry must have no metadata and no JWT requirement of its own, because intentions had neither. */
function hasOnlySources(entry: RecordFields | null): boolean {
  return toCanonicalRecord({ Meta: entry?.Meta ?? null, JWT: entry?.JWT ?? null }, {}).content === "";
}
