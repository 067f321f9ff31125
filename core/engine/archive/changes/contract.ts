import type { IndexedKeyName } from "../contents-index/contract.ts";
import type { RecordKind } from "../records/visitor.ts";

/** Stored verdicts on background writes and the timeline's titles depend on this order. */
export const changeTypes = ["changed", "added", "removed"] as const;
/** `changed`: written again. See `KeyChangeBasis` for a key that has kept its value. */
export type ChangeType = (typeof changeTypes)[number];

export type ChangeCounts = Readonly<Record<ChangeType, number>> & {
  /** Locks, and records that Consul changes all the time. They are only counted here. */
  readonly churn: number;
};

/** The changes in the records of one type. `before` and `after` are the total numbers. */
export type KindChanges = ChangeCounts & {
  readonly kind: RecordKind;
  readonly before: number;
  readonly after: number;
};

/** A key, or a folder with its "/". The folder with an empty name contains all keys. */
export type KeyPath = IndexedKeyName & { readonly isFolder: boolean };
export type PathChanges = KeyPath & Readonly<Record<ChangeType, number>>;

/** Keys below a folder or key name that exist in an earlier snapshot and are missing in the latest one. */
export type MissingKeyGroup<Source> = KeyPath & {
  readonly keys: number;
  /** How many keys the folder had. */
  readonly of: number;
  /** The last snapshot that had them, and its raft index. */
  readonly source: Source;
  readonly lastIndex: number;
  /**
   * The index of the key that was written last. Every older snapshot with at least this raft index has the same values.
   */
  readonly modifyIndex: number;
};

/** The numbers of `keys`, `nodes`, `services`, `acl` and `config`, and of the keys in a folder as `folder:config/`. */
export type LastingRecordCounts = Readonly<Record<string, number>>;

/**
 * What a group of changed keys has. `key`: one overwritten old key. More than 20 of them in one folder are two groups:
 * `stableKeys` (see `OldKeys`), and `oldKeys` with the rest. In a summary of 2.0, `oldKeys` has them all. `folder`: other
 * keys directly in their home folder. `subfolders`: the keys below it.
 */
export const keyGroupScopes = ["key", "oldKeys", "stableKeys", "folder", "subfolders"] as const;
export type KeyGroupScope = (typeof keyGroupScopes)[number];

/**
 * The groups with `count` keys each, by the name of their key or home folder. A pair also has what follows that name in
 * the group's only key, or in the innermost folder with all its keys. Names have one character for each byte (latin1).
 */
export type PackedKeyGroups = readonly (readonly [
  change: ChangeType,
  scope: KeyGroupScope,
  count: number,
  names: readonly (string | readonly [name: string, rest: string])[],
])[];

export type ChangeSummary = {
  /** The types that exist in either snapshot. */
  readonly kinds: readonly KindChanges[];
  /** The folders or keys with the most changes: at most three. */
  readonly mostlyIn: readonly PathChanges[];
  /** The folders or keys with removals: at most 20, which cover all of them. */
  readonly removedFrom: readonly PathChanges[];
  /** The 2,000 groups with the most keys. `kinds` also counts the rest. */
  readonly groups: PackedKeyGroups;
};
