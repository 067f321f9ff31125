// Lists and limits, without zod: the browser imports these.

import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

/** The kinds besides keys. Each has its own endpoint in Consul. */
export const restorableKinds = [
  "prepared-query",
  "acl-policy",
  "acl-role",
  "config-entry",
  "intention",
  "acl-token",
  "acl-auth-method",
  "acl-binding-rule",
] as const;
export type RestorableKind = (typeof restorableKinds)[number];

export const isAclKind = (kind: string): boolean => kind.startsWith("acl-");

/**
 * - `planning`, `planned`: nothing was written.
 * - `applied`: the datacenter has everything that was selected. `partial`: some of it was left out of the plan, skipped
 * because of other changes, or refused; `missing` names it.
 * - `failed`: nothing was written; the text says why. `interrupted`: it ended early, because Snapkeep stopped or Consul
 * stopped responding; the items show what is known.
 * - `undone`, `undone-partial`: it was undone, completely or partly.
 */
export const partialRestoreStates = [
  "planning",
  "planned",
  "applying",
  "applied",
  "partial",
  "failed",
  "interrupted",
  "undoing",
  "undone",
  "undone-partial",
] as const;
export type PartialRestoreState = (typeof partialRestoreStates)[number];

/**
 * If a cluster's restores require approval, a partial restore of more than this share of its keys requires it, too. The
 * same user's partial restores there within a day count together.
 */
export const shareWithoutApproval = 0.2;

/** Consul's limit for operations per transaction. */
export const transactionOpsMax = 64;
export const selectionsMax = 200;
export const prefixCharsMax = 2_000;
export const exceptionsMax = 1_000;
/** A warning is stored in the plan's row, so it names only so many records. The plan's list has all. */
export const warnedNamesMax = 200;
/** How many of the keys that differ after a revert are named. */
export const differingNamesMax = 1_000;
/** How long the values are kept after applying. Without them, undoing isn't possible. */
export const valuesKeptDays = 30;
/** How long the values of an unapplied plan are kept. */
export const planKeptDays = 1;
/** How old an unused plan of a revert has to be before a newer one replaces it. */
export const planReplacedAfterMs = 600_000;
export const replacedPlanText = "A newer plan for this folder has replaced this one. No data was changed.";
/** A plan beyond this many keys is refused: it needs a full restore. */
export const plannedKeysMax = 200_000;
export const plannedBytesMax = 512 * 1024 * 1024;

export const partialRestoreActions = ["create", "update", "unchanged", "delete"] as const;
/** How many keys and records a plan changes. */
export const countWrites = (counts: Record<"create" | "update" | "delete", number>): number =>
  counts.create + counts.update + counts.delete;
/**
 * The result of an item. `conflict`: it was skipped, because it has changed since the plan was created. `matched`: someone
 * else has made the planned change since then, so an undo leaves it alone.
 */
export const partialRestoreResults = [
  "applied",
  "conflict",
  "refused",
  "unknown",
  "undone",
  "undo_conflict",
  "matched",
] as const;

/** Whether a plan shows the values of an item. It stores none for an item that it doesn't write. */
export const canShowItemValues = ({ kind, action }: { kind: string; action: string }): boolean =>
  action !== "unchanged" && ["kv", "config-entry", "acl-policy"].includes(kind);

export type RevertSelection = { folder: string; only?: string[]; change?: string };

/** A revert has one selection for each folder. `only` and `change` need a single one. Other plans have none. */
export const listRevertSelections = (selections: readonly object[]): RevertSelection[] =>
  selections.filter((selection): selection is RevertSelection => "folder" in selection);

export const listRevertedFolders = (selections: readonly object[]): string[] =>
  listRevertSelections(selections).map(({ folder }) => folder);

export const isRevertPlan = (selections: readonly object[]): boolean =>
  listRevertSelections(selections).length > 0;

/** Empty also for a revert of only some keys. */
export const listWhollyRevertedFolders = (selections: readonly object[]): string[] =>
  listRevertedFolders(
    listRevertSelections(selections).filter(({ only, change }) => only === undefined && change === undefined),
  );

/** What the comparison after a revert has found. */
export const describeDifferingKeys = (count: number): string =>
  formatCountWithNoun(count, "key differs", "keys differ");
