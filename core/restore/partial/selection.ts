import { isLongKey, keyBytesOfId, shortKey } from "#core/engine/archive/contents-index/index.ts";
import { isOneOfSeveral } from "#core/inspect/contents/names.ts";
import { AppError } from "#core/kernel/errors.ts";
import { isAclKind, type PlannedSelection, type Selection } from "./contract.ts";

/** Keys as text with one character per byte, so that maps can hold them and sort them by bytes. */
export const nameOfKey = (key: Uint8Array): string => Buffer.from(key).toString("latin1");
export const keyOfName = (name: string): Buffer => Buffer.from(name, "latin1");
/** Lists shorten a long name, so a selection from a list has only that. */
export const listedName = (name: string): string =>
  isLongKey(name.length) ? nameOfKey(shortKey(keyOfName(name))) : name;

export type Choice = {
  /** Without overlaps. */
  prefixes: readonly string[];
  /** Keys outside of the prefixes, by `listedName`. */
  keys: ReadonlySet<string>;
  /** Whether a key was selected by its name. */
  isNamed: (name: string) => boolean;
  hasKeys: boolean;
  hasAcls: boolean;
  wantsKey: (name: string) => boolean;
  /** False: the key is only restored if it is missing in the datacenter. */
  mayChange: (name: string) => boolean;
  wantsRecord: (kind: string, identity: string) => boolean;
  mayChangeRecord: (kind: string, identity: string) => boolean;
  /** The records that were selected one by one, by `recordKey`. */
  records: ReadonlySet<string>;
  /** The kinds of which all missing records are selected. */
  kinds: ReadonlySet<string>;
  deletions: Deletions;
};

/** What the snapshot doesn't have, and the user has chosen to delete. */
export type Deletions = { keys: readonly Buffer[]; configEntries: readonly string[] };

export const recordKey = (kind: string, identity: string): string => `${kind}:${identity}`;

export const selectsAcls = (selections: readonly PlannedSelection[]): boolean =>
  selections.some((one) => "kind" in one && isAclKind(one.kind));

/** Combines the selections, with each key once. @throws AppError `invalid_input` for an invalid key ID. */
export function toChoice(selections: readonly Selection[]): Choice {
  const all = toKeys(selections);
  const changing = selections.filter(({ onlyMissing }) => onlyMissing !== true);
  const [records, changingRecords] = [toRecords(selections), toRecords(changing)];
  const kinds = new Set<string>(
    selections.flatMap((one) => ("kind" in one && !("identity" in one) ? [one.kind] : [])),
  );
  return {
    ...all,
    hasKeys: all.prefixes.length + all.keys.size > 0,
    hasAcls: selectsAcls(selections),
    mayChange: toKeys(changing).wantsKey,
    wantsRecord: (kind, identity) => kinds.has(kind) || records.has(recordKey(kind, identity)),
    mayChangeRecord: (kind, identity) => changingRecords.has(recordKey(kind, identity)),
    records,
    kinds,
    deletions: { keys: [], configEntries: [] },
  };
}

/** Nobody has named these keys and records one by one, so the plan leaves out locks and management tokens. */
export function toBulkChoice(selections: readonly Selection[], deletions: Deletions): Choice {
  return { ...toChoice(selections), isNamed: () => false, records: new Set(), deletions };
}

const toRecords = (selections: readonly Selection[]): Set<string> =>
  new Set(selections.flatMap((one) => ("identity" in one ? [recordKey(one.kind, one.identity)] : [])));

function toKeys(
  selections: readonly Selection[],
): Pick<Choice, "prefixes" | "keys" | "isNamed" | "wantsKey"> {
  const wanted = selections.flatMap((one) => ("prefix" in one ? [nameOfKey(Buffer.from(one.prefix))] : []));
  const prefixes = [...new Set(wanted)].filter(
    (prefix) => !wanted.some((other) => other !== prefix && prefix.startsWith(other)),
  );
  const isBelow = (name: string) => prefixes.some((prefix) => name.startsWith(prefix));
  const named = new Set(
    selections.flatMap((one) => ("keyId" in one ? [listedName(nameOfKey(toKey(one.keyId)))] : [])),
  );
  const keys = new Set([...named].filter((name) => !isBelow(name)));
  const isNamed = (name: string) => named.has(listedName(name));
  return { prefixes, keys, isNamed, wantsKey: (name) => isNamed(name) || isBelow(name) };
}

function toKey(keyId: string): Buffer {
  if (isOneOfSeveral(keyId))
    throw new AppError({
      code: "invalid_input",
      field: "selections",
      userMessage:
        "This key exists in several namespaces or partitions. Partial restores don't support such keys.",
    });
  try {
    return keyBytesOfId(keyId);
  } catch (cause) {
    const userMessage = "Invalid key ID.";
    throw new AppError({ code: "invalid_input", field: "selections", userMessage, cause });
  }
}
