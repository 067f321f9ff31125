// Finds records that a newer Consul created from older ones when it loaded a snapshot: the old record is gone, and a
// new one exists.

import { fieldsOf, listIn, textOf } from "../records/identity.ts";
import type { OtherRecord, RecordFields } from "../records/visitor.ts";
import { canonicalRecord } from "./canonical.ts";
import { globalManagement, hasPolicy } from "./derived.ts";
import { isMap } from "./derived-fields.ts";

/** Records that exist on only one side. */
export type Unpaired = { readonly gone: readonly OtherRecord[]; readonly made: readonly OtherRecord[] };

/** Each record with a counterpart, and what happened to it as the end of a sentence. */
export function pairRecords(unpaired: Unpaired): ReadonlyMap<OtherRecord, string> {
  return new Map([...providerStates(unpaired), ...tokens(unpaired), ...intentions(unpaired)]);
}

type ExplainedRecords = readonly (readonly [OtherRecord, string])[];

const of = (records: readonly OtherRecord[], ...kinds: readonly string[]): OtherRecord[] =>
  records.filter(({ kind }) => kinds.includes(kind));

/** The built-in CA finds its key by a hash of its settings, and newer versions include more of them. */
function providerStates({ gone, made }: Unpaired): ExplainedRecords {
  const why = "the key of the built-in CA has a different ID";
  const content = ({ fields }: OtherRecord) => canonicalRecord({ ...fields, ID: "" }, {}).content;
  return of(gone, "ca-provider-state").flatMap((before) => {
    const after = of(made, "ca-provider-state").find((one) => content(one) === content(before));
    return after === undefined || textOf(before.fields, "PrivateKey") === ""
      ? []
      : [[before, why] as const, [after, why] as const];
  });
}

/** Tokens from before 1.4 had no accessor. The first leader adds one and keeps the secret. */
function tokens({ gone, made }: Unpaired): ExplainedRecords {
  const why = "tokens created before 1.4 now have an AccessorID";
  const bySecret = new Map(of(made, "acl-token").map((one) => [textOf(one.fields, "SecretID"), one]));
  return of(gone, "acl-legacy", "acl-token").flatMap((before) => {
    const { kind, fields } = before;
    if (kind === "acl-token" && textOf(fields, "AccessorID") !== "") return [];
    const after = bySecret.get(textOf(fields, kind === "acl-token" ? "SecretID" : "ID"));
    const name = textOf(fields, kind === "acl-token" ? "Description" : "Name");
    return after !== undefined &&
      textOf(after.fields, "Description") === name &&
      mayTheSame(fields, after.fields)
      ? [[before, why] as const, [after, why] as const]
      : [];
  });
}

function mayTheSame(before: RecordFields, after: RecordFields): boolean {
  const same = ["Type", "Rules"].every((name) => textOf(before, name) === textOf(after, name));
  return same && (textOf(before, "Type") !== "management" || hasPolicy(after, globalManagement));
}

/** Since 1.9, all intentions with the same destination are one config entry. Its sources keep the old IDs. */
function intentions({ gone, made }: Unpaired): ExplainedRecords {
  const before = new Map(of(gone, "intention").map((one) => [textOf(one.fields, "ID"), one]));
  if (before.size === 0) return [];
  const found: (readonly [OtherRecord, string])[] = [];
  for (const entry of of(made, "config-entry")) {
    if (textOf(entry.fields, "Kind") !== "service-intentions") continue;
    const fields = fieldsOf(entry.fields, "Entry");
    const sources = listIn(fields, "Sources").filter(isMap);
    const known = sources.flatMap((source) => {
      const one = before.get(textOf(source, "LegacyID"));
      return one !== undefined && isSource(one.fields, source, textOf(fields, "Name")) ? [one] : [];
    });
    for (const one of known) found.push([one, "the intention is part of a config entry"]);
    // If a user added a source since, the entry counts as a user's change.
    if (known.length === sources.length && known.length > 0 && hasOnlySources(fields))
      found.push([entry, "it was created from intentions"]);
  }
  return found;
}

function isSource(intention: RecordFields, source: RecordFields, destination: string): boolean {
  const of = (fields: RecordFields | null, name: string) =>
    canonicalRecord({ A: fields?.[name] ?? null }, {}).content;
  return (
    textOf(intention, "DestinationName") === destination &&
    textOf(intention, "SourceName") === textOf(source, "Name") &&
    textOf(intention, "Action") === textOf(source, "Action") &&
    textOf(intention, "Description") === textOf(source, "Description") &&
    of(intention, "Meta") === of(source, "LegacyMeta") &&
    listIn(source, "Permissions").length === 0
  );
}

/** The entry must have no metadata and no JWT requirement of its own, because intentions had neither. */
function hasOnlySources(entry: RecordFields | null): boolean {
  return canonicalRecord({ Meta: entry?.Meta ?? null, JWT: entry?.JWT ?? null }, {}).content === "";
}
