import {
  decodeKvKeyId,
  isLongKey,
  shortenLongKey,
  toKeyName,
} from "#core/engine/archive/contents-index/index.ts";
import { findRecordOwner, type OtherRecord } from "#core/engine/archive/index.ts";
import { isNamespacedKeyId } from "#core/inspect/contents/names.ts";
import { AppError, createFieldError } from "#core/kernel/errors.ts";
import {
  isAclKind,
  type PartialRestoreSelection,
  type PlannedSelection,
  type RevertSelection,
} from "../contract.ts";
import { allRecords, type LossRecords, type SnapshotConfigEntry } from "./loss-records.ts";

/** Keys as text with one character per byte, so that maps can hold them and sort them by bytes. */
export const keyToLatin1 = (key: Uint8Array): string =>
  (Buffer.isBuffer(key) ? key : Buffer.from(key)).toString("latin1");
export const textToLatin1 = (text: string): string => keyToLatin1(Buffer.from(text));
export const latin1ToKey = (name: string): Buffer => Buffer.from(name, "latin1");
export const formatLatin1KeyLabel = (name: string): string =>
  toKeyName(shortenLongKey(latin1ToKey(name))).text;
/** Lists shorten a long name, so a selection from a list has only that. */
export const toListedKeyName = (name: string): string =>
  isLongKey(name.length) ? keyToLatin1(shortenLongKey(latin1ToKey(name))) : name;

type SelectedRecord = Pick<OtherRecord, "kind" | "identity" | "fields">;

export type PlanChoice = {
  /** Without overlaps. */
  prefixes: readonly string[];
  /** Keys outside of the prefixes, by `toListedKeyName`. */
  keys: ReadonlySet<string>;
  /** Whether a key was selected by its name. */
  isNamed: (name: string) => boolean;
  hasKeys: boolean;
  /** Whether anything besides keys is selected. */
  hasRecords: boolean;
  hasAcls: boolean;
  wantsKey: (name: string) => boolean;
  /** False: the key is only restored if it is missing in the datacenter. */
  mayChange: (name: string) => boolean;
  wantsRecord: (record: SelectedRecord) => boolean;
  mayChangeRecord: (kind: string, identity: string) => boolean;
  /** Whether only a loss selects the record. */
  isOnlyLost: (kind: string, identity: string) => boolean;
  /** Whether only a loss selects the record, and only with `onlyMissing`, as programs do. */
  isUnattended: (kind: string, identity: string) => boolean;
  /** The sources and services that a config entry is written with. */
  getWantedItems: (entry: SnapshotConfigEntry) => ReadonlySet<string>;
  /** Those that are added to the entry if it exists. It otherwise stays as it is. */
  getLostItems: (entry: SnapshotConfigEntry) => ReadonlySet<string>;
  /** The selected records of losses, by `toKindAndIdentity`. That of a source or service has its name. */
  lostRecords: ReadonlySet<string>;
  /** The keys of losses that another snapshot than their own may lack. */
  keysToFind: readonly { count: number; has: (key: Uint8Array) => boolean }[];
  /** The records that were selected one by one, by `toKindAndIdentity`. */
  records: ReadonlySet<string>;
  /** The IDs of the policies and roles that are only restored if they are selected, and not because a record needs them. */
  intendedAclIds: readonly string[];
  notes: readonly string[];
  deletions: Deletions;
  /**
   * The ModifyIndex that each key and record had in the user's list of differences, by `toKindAndIdentity`. 0: it was
   * missing.
   */
  listedIndexes: ReadonlyMap<string, number>;
  /** Each key and record that the user has selected in that list. null: the plan isn't from a list. */
  listed: readonly PartialRestoreSelection[] | null;
  /** Its folders are the plan's only prefixes. null: the plan isn't a revert. */
  revert: RevertChoice | null;
};

export type RevertChoice = Omit<RevertSelection, "folder"> & {
  folders: readonly string[];
  /** The snapshot was taken for these folders, so it can be from before their first deploy. */
  requestedFolders: readonly string[];
  /** The folders that the same revert has put back before. It may have deleted all their keys, or those of `only`. */
  repeatedFolders: readonly string[];
};

/** What the snapshot doesn't have, and the user has chosen to delete. */
export type Deletions = { keys: readonly Buffer[]; configEntries: readonly string[] };

export const toKindAndIdentity = (kind: string, identity: string): string => `${kind}:${identity}`;

/** Whether it names keys or records itself, and not a group of a list of differences or the folder of a revert. */
export const isDirectSelection = (selection: PlannedSelection): selection is PartialRestoreSelection =>
  !("differences" in selection || "folder" in selection);

export const hasAclSelection = (selections: readonly PlannedSelection[]): boolean =>
  selections.some((selection) => "kind" in selection && isAclKind(selection.kind));

/**
 * Combines the selections, with each key once.
 * @param losses the records of each loss that they name.
 * @throws AppError `invalid_input` for an invalid key ID.
 */
export function toPlanChoice(
  selections: readonly PartialRestoreSelection[],
  losses: ReadonlyMap<string, LossRecords> = new Map(),
): PlanChoice {
  const filterByLoss = (id: string | undefined) => selections.filter(({ lossId }) => lossId === id);
  const plainPart = toMatchersForLoss(filterByLoss(undefined), allRecords);
  const lossParts = [...losses].map(([id, loss]) => toMatchersForLoss(filterByLoss(id), loss));
  const parts = [plainPart, ...lossParts];
  const keys = toKeySelection(selections);
  return {
    ...keys,
    hasKeys: keys.prefixes.length + keys.keys.size > 0,
    hasRecords: selections.some((selection) => "kind" in selection),
    hasAcls: hasAclSelection(selections),
    wantsKey: (name) =>
      parts.some(({ selected, loss }) => selected.wantsKey(name) && loss.hasKey(latin1ToKey(name))),
    mayChange: plainPart.changing.wantsKey,
    wantsRecord: (record) =>
      parts.some(
        ({ selected, loss }) =>
          selected.wantsRecord(record.kind, record.identity) && isPartOfLoss(loss, record),
      ),
    mayChangeRecord: plainPart.changing.wantsRecord,
    isOnlyLost: (kind, identity) => !plainPart.selected.wantsRecord(kind, identity),
    isUnattended: (kind, identity) =>
      !plainPart.selected.wantsRecord(kind, identity) &&
      !lossParts.some(
        ({ changing, loss }) => changing.wantsRecord(kind, identity) && loss.hasRecord(kind, identity),
      ),
    getWantedItems: (entry) => collectEntryItems(parts, entry),
    getLostItems: (entry) => collectEntryItems(lossParts, entry),
    lostRecords: new Set(lossParts.flatMap(getSelectedRecordKeys)),
    keysToFind: lossParts
      .filter(({ selected, loss }) => selected.hasKeys && loss.keysToFind > 0)
      .map(({ loss }) => ({ count: loss.keysToFind, has: loss.hasKey })),
    records: plainPart.selected.records,
    intendedAclIds: lossParts.flatMap(({ loss }) => loss.intendedAclIds),
    notes: [...new Set(lossParts.flatMap(({ loss }) => loss.notes))],
    deletions: { keys: [], configEntries: [] },
    listedIndexes: new Map(),
    listed: null,
    revert: null,
  };
}

export const toRevertChoice = (revert: RevertChoice): PlanChoice => ({
  ...toPlanChoice(revert.folders.map((prefix) => ({ prefix }))),
  revert,
});

const isPartOfLoss = (loss: LossRecords, record: SelectedRecord): boolean =>
  findRecordOwner(record) === "issuer" ? loss.hasIssuedTokens : loss.hasRecord(record.kind, record.identity);

const collectEntryItems = (parts: readonly Part[], entry: SnapshotConfigEntry): Set<string> =>
  new Set(
    parts.flatMap(({ selected, loss }) =>
      selected.wantsRecord("config-entry", entry.identity) ? loss.filterEntryItems(entry) : [],
    ),
  );

const getSelectedRecordKeys = ({ selected, loss }: Part): string[] =>
  loss.records
    .filter(({ kind, identity, isItem }) => selected.wantsRecord(isItem ? "config-entry" : kind, identity))
    .map(({ kind, identity, names, isItem }) =>
      toKindAndIdentity(kind, isItem ? (names.at(-1) ?? "") : identity),
    );

type Part = ReturnType<typeof toMatchersForLoss>;

/** The selections of one loss, or those without a loss. */
function toMatchersForLoss(selections: readonly PartialRestoreSelection[], loss: LossRecords) {
  const changing = selections.filter(({ onlyMissing }) => onlyMissing !== true);
  return { loss, selected: toMatcher(selections), changing: toMatcher(changing) };
}

function toMatcher(selections: readonly PartialRestoreSelection[]) {
  const records = new Set(
    selections
      .filter((selection) => "identity" in selection)
      .map(({ kind, identity }) => toKindAndIdentity(kind, identity)),
  );
  const wholeKinds = selections
    .map((selection) =>
      "kind" in selection && !("identity" in selection)
        ? { ...selection, except: new Set(selection.except) }
        : null,
    )
    .filter((selection) => selection !== null);
  // A loss calls them intentions, also since Consul 1.9 keeps them in config entries.
  const hasLostIntentions = wholeKinds.some(
    ({ kind, lossId }) => kind === "intention" && lossId !== undefined,
  );
  const { prefixes, keys, wantsKey } = toKeySelection(selections);
  return {
    records,
    hasKeys: prefixes.length + keys.size > 0,
    wantsKey,
    wantsRecord: (kind: string, identity: string) =>
      records.has(toKindAndIdentity(kind, identity)) ||
      (hasLostIntentions && kind === "config-entry" && identity.startsWith("service-intentions/")) ||
      wholeKinds.some((whole) => whole.kind === kind && !whole.except.has(identity)),
  };
}

/** Nobody has named these keys and records one by one, so the plan leaves out locks and management tokens. */
export function toBulkChoice(
  selections: readonly PartialRestoreSelection[],
  fromList: Pick<PlanChoice, "deletions" | "listedIndexes" | "notes">,
): PlanChoice {
  return {
    ...toPlanChoice(selections),
    isNamed: () => false,
    records: new Set(),
    listed: selections,
    ...fromList,
  };
}

function toKeySelection(
  selections: readonly PartialRestoreSelection[],
): Pick<PlanChoice, "prefixes" | "keys" | "isNamed" | "wantsKey"> {
  const selectedPrefixes = selections
    .filter((selection) => "prefix" in selection)
    .map(({ prefix }) => textToLatin1(prefix));
  const prefixes = [...new Set(selectedPrefixes)].filter(
    (prefix) => !selectedPrefixes.some((other) => other !== prefix && prefix.startsWith(other)),
  );
  const isBelow = (name: string) => prefixes.some((prefix) => name.startsWith(prefix));
  const selectedKeyNames = new Set(
    selections
      .filter((selection) => "keyId" in selection)
      .map(({ keyId }) => toListedKeyName(keyToLatin1(decodeSelectedKeyId(keyId)))),
  );
  const keys = new Set([...selectedKeyNames].filter((name) => !isBelow(name)));
  const isNamed = (name: string) => selectedKeyNames.has(toListedKeyName(name));
  return { prefixes, keys, isNamed, wantsKey: (name) => isNamed(name) || isBelow(name) };
}

function decodeSelectedKeyId(keyId: string): Buffer {
  if (isNamespacedKeyId(keyId))
    throw createFieldError(
      "selections",
      "This key exists in several namespaces or partitions. Partial restores don't support such keys.",
    );
  try {
    return decodeKvKeyId(keyId);
  } catch (cause) {
    const userMessage = "Invalid key ID.";
    throw new AppError("invalid_input", userMessage, { field: "selections", cause });
  }
}
