// A comparison pairs records by their IDs, and compares all that Consul stores. The list needs the view of a plan, in
// which a record that came back with a new ID is the same one.

import { readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { DifferenceChange } from "#core/engine/archive/compare/index.ts";
import { type ContentsIndex, hasCutValue } from "#core/engine/archive/contents-index/index.ts";
import {
  findRecordOwner,
  getTextField,
  type RecordKind,
  type RecordOwner,
  toRecordName,
} from "#core/engine/archive/index.ts";
import { readLinkedAclIds } from "#core/inspect/changes/index.ts";
import { isAclKind, restorableKinds } from "#core/restore/partial/contract.ts";
import {
  compareStoredRecords,
  hasSameName,
  type LinkNames,
  toKindAndIdentity,
  toWantedRecord,
  type WantedRecord,
} from "#core/restore/partial/index.ts";

export type RecordFacts = {
  kind: RecordKind;
  label: string;
  owner: RecordOwner | null;
  /** Its identity on side B, or null if only one side has it. */
  identityNow: string | null;
  /** False: a plan would write nothing, or it is listed under its identity on side A. */
  isListed: boolean;
  /** Restoring this config entry deletes newer sources or services. */
  deletesItems: boolean;
};
/** One side of the comparison, with the identities of its records that differ. */
type Side = {
  identities: ReadonlyMap<RecordKind, ReadonlySet<string>>;
  open: () => Promise<ContentsIndex>;
};
type Links = { names: LinkNames; idsNow: ReadonlySet<string> };

const noLinks: Links = { names: { before: new Map(), after: new Map() }, idsNow: new Set() };
const toIdentityKey = ({ kind, identity }: WantedRecord): string => toKindAndIdentity(kind, identity);
const toNameKey = ({ kind, fields }: WantedRecord): string =>
  toKindAndIdentity(kind, toRecordName(kind, fields));

/**
 * Collects the differences of a comparison, and then reads the facts of each restorable record, by `toKindAndIdentity`.
 */
export function createRecordSurvey(openA: Side["open"], openB: Side["open"]) {
  const before = new Map<RecordKind, Set<string>>();
  const after = new Map<RecordKind, Set<string>>();
  return {
    add(kind: RecordKind, identity: string, change: DifferenceChange): void {
      if (!restorableKinds.some((restorable) => restorable === kind)) return;
      const sides = change === "added" ? [after] : change === "removed" ? [before] : [before, after];
      for (const side of sides) side.set(kind, (side.get(kind) ?? new Set<string>()).add(identity));
    },
    read: () => readRecordFacts({ identities: before, open: openA }, { identities: after, open: openB }),
  };
}

async function readRecordFacts(a: Side, b: Side): Promise<Map<string, RecordFacts>> {
  const facts = new Map<string, RecordFacts>();
  const before = await readSideRecordsAndAddFacts(a, facts);
  const after = await readSideRecordsAndAddFacts(b, facts);
  const links = after.values().some(({ kind }) => isAclKind(kind))
    ? await readAclLinkNamesAndIds(a, b)
    : noLinks;
  const added = Map.groupBy(
    [...after.values()].filter((record) => !before.has(toIdentityKey(record))),
    toNameKey,
  );
  for (const [key, record] of before) {
    const { kind, identity, fields } = record;
    const currentRecord =
      after.get(key) ??
      added.get(toNameKey(record))?.find((candidate) => hasSameName(kind, fields, candidate.fields));
    if (currentRecord === undefined) continue;
    const { isEqual, deletesItems } = compareStoredRecords(record, currentRecord.fields, links.names);
    // An index leaves out very large fields.
    const isUnknown = hasCutValue(JSON.stringify([fields, currentRecord.fields]));
    const lacksLinks = currentRecord.identity !== identity && links.idsNow.has(identity);
    facts.set(toIdentityKey(currentRecord), { ...toRecordFacts(currentRecord), isListed: false });
    facts.set(key, {
      ...toRecordFacts(record),
      identityNow: currentRecord.identity,
      isListed: !isEqual || isUnknown || lacksLinks,
      deletesItems: deletesItems || isUnknown,
    });
  }
  return facts;
}

function toRecordFacts(record: WantedRecord): RecordFacts {
  const { kind, fields } = record;
  const description =
    kind === "acl-token" ? getTextField(fields, "Name") || getTextField(fields, "Description") : "";
  const label = description || toRecordName(kind, fields);
  return {
    kind,
    label,
    owner: findRecordOwner(record),
    identityNow: null,
    isListed: true,
    deletesItems: false,
  };
}

/** Saves the label and owner of each differing record of one side in `facts`. Returns the records that users own. */
async function readSideRecordsAndAddFacts({ identities, open }: Side, facts: Map<string, RecordFacts>) {
  const records = new Map<string, WantedRecord>();
  for (const [kind, kindIdentities] of identities)
    for await (const stored of readIndexRecords(await open(), kind)) {
      const record = kindIdentities.has(stored.identity) ? toWantedRecord(stored) : null;
      if (record === null) continue;
      const recordFacts = toRecordFacts(record);
      if (recordFacts.owner === null) records.set(toIdentityKey(record), record);
      // A record has an owner if it has one on either side.
      if (recordFacts.owner !== null || !facts.has(toIdentityKey(record)))
        facts.set(toIdentityKey(record), recordFacts);
    }
  return records;
}

async function readAclLinkNamesAndIds(a: Side, b: Side): Promise<Links> {
  const index = await b.open();
  const before = await readPolicyAndRoleNames(await a.open());
  const after = await readPolicyAndRoleNames(index);
  // A link to a renamed record hasn't changed.
  return { names: { before: new Map([...before, ...after]), after }, idsNow: await readLinkedAclIds(index) };
}

async function readPolicyAndRoleNames(index: ContentsIndex): Promise<Map<string, string>> {
  const names = new Map<string, string>();
  for (const kind of ["acl-policy", "acl-role"] as const)
    for await (const { identity, fields } of readIndexRecords(index, kind))
      names.set(identity, toRecordName(kind, fields));
  return names;
}
