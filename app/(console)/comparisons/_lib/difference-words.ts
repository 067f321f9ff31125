import { formatNumber } from "#app/_ui/text/format.ts";
import { allOf, countOf } from "#core/kernel/words.ts";
import type {
  DifferenceFocus,
  DifferenceGroup,
  DifferenceList,
  LeftOutReason,
} from "#core/restore/differences/contract.ts";

const leftOutNouns: Record<LeftOutReason, readonly [one: string, many: string]> = {
  locks: ["lock or session", "locks and sessions"],
  vault: ["Vault key", "Vault keys"],
  catalog: ["catalog record", "catalog records"],
  issuedTokens: ["issued token", "issued tokens"],
  replicated: ["record from the primary datacenter", "records from the primary datacenter"],
  added: ["added ACL record, query or intention", "added ACL records, queries or intentions"],
  unsupported: ["record that needs a full restore", "records that need a full restore"],
  newer: ["change that is newer than the snapshot", "changes that are newer than the snapshot"],
  returned: ["record that isn't in the snapshot", "records that aren't in the snapshot"],
};

export function leftOutWords({ leftOut }: DifferenceList): string {
  const rule = "This list excludes locks, Vault's storage, the catalog and issued tokens.";
  const counts = leftOut.map(({ reason, count }) => countOf(count, ...leftOutNouns[reason]));
  return counts.length === 0 ? rule : `${rule} These won't be restored: ${allOf(counts)}.`;
}

/** `2 Vault keys: vault/a, vault/b` */
export const leftOutWritesWords = ({ leftOut }: DifferenceList): string[] =>
  leftOut.flatMap(({ reason, lost }) =>
    lost === undefined
      ? []
      : `${countOf(lost.count, ...leftOutNouns[reason])}: ${[...new Set(lost.names)].join(", ")}${lost.count > lost.names.length ? ", …" : ""}`,
  );

/** `3 removed, 260 changed` */
export const changeWords = (group: DifferenceGroup): string =>
  (["removed", "changed", "added"] as const)
    .filter((change) => group[change] > 0)
    .map((change) => `${formatNumber(group[change])} ${change}`)
    .join(", ");

/** Snapshots don't say who wrote a record, so only the user can tell an accident from other writes of that time. */
export function reviewWords(
  groups: readonly Pick<DifferenceGroup, "isPreselected">[],
  { changedIn }: DifferenceFocus,
): string {
  const first =
    changedIn !== undefined && groups.some(({ isPreselected }) => isPreselected)
      ? "This change may include other teams' writes. Deselect anything you want to keep as it is."
      : "Unselected items aren't changed.";
  return `${first} You can review the plan first, and undo the restore later.`;
}

const focusWords = {
  change: {
    title: "Undo this change, except records that changed again later",
    emptyText:
      "Nothing is preselected. Select deletions, ACL records and records that changed again later yourself.",
  },
  search: {
    title: "Restore what you searched for",
    emptyText: "No removed or changed records in this list match your search.",
  },
  none: { title: "", emptyText: "" },
};

/** A change can reach further than the folders that its row names, and restoring half of it must not look complete. */
function unnamedKeysWords(
  unselected: readonly DifferenceGroup[],
  { within = "", changedIn }: DifferenceFocus,
): string {
  if (changedIn === undefined || !unselected.some(({ kind }) => kind === "kv")) return "";
  return /(?:^|,)(?:prefix|key):/.test(within)
    ? "Keys outside this change's folders aren't selected. Check below whether you need any of them too."
    : "No keys are selected, because this change isn't limited to a folder, and other teams may have written some of them. Select the folders that you want to restore.";
}

const rewrittenTitle = (since: string): string =>
  `Written again since ${since}: restoring overwrites the newer value`;

const lostTitles = {
  preselected: "Lost, and not written since",
  lost: "Lost, but not preselected",
  unsure: "May have been changed or deleted since: check before you restore",
  rewritten: `${rewrittenTitle("the snapshot")}, which may be a hotfix or only a default`,
  returned: "Deleted before the snapshot, and back now: delete again",
  added: "Not in the snapshot, and may have been created since: check before you delete",
};

function lostSectionOf({ action, fate = "unsure", isPreselected }: DifferenceGroup): keyof typeof lostTitles {
  if (action === "delete") return fate === "lost" ? "returned" : "added";
  return isPreselected ? "preselected" : fate;
}

function toLostSections(groups: readonly DifferenceGroup[]) {
  const sections = Object.entries(lostTitles).map(([name, title]) => ({
    title,
    groups: groups.filter((group) => lostSectionOf(group) === name),
  }));
  if (groups.length === 0) return { sections, hint: "There are no lost writes that this list can restore." };
  const hint = groups.some(({ isPreselected }) => isPreselected)
    ? "Only provably lost writes are selected. ACL records and deletions never are."
    : "Nothing is preselected, because Snapkeep can't tell that any of these is safe to restore. Compare the values first.";
  return { sections, hint };
}

/** The parts of the list, each with one checkbox for all its groups, and a hint about what isn't selected. */
export function toSections(groups: readonly DifferenceGroup[], focus: DifferenceFocus) {
  if (focus.view === "lost") return toLostSections(groups);
  const words =
    focusWords[focus.changedIn !== undefined ? "change" : focus.within === undefined ? "none" : "search"];
  const meant = groups.filter(({ isPreselected }) => isPreselected);
  const unselected = (action: DifferenceGroup["action"], fate?: DifferenceGroup["fate"]) =>
    groups.filter((group) => group.action === action && group.fate === fate && !group.isPreselected);
  const others = unselected("restore");
  const sections = [
    { title: words.title, groups: meant },
    {
      title: `Select everything ${meant.length > 0 ? "else " : ""}that was removed or changed`,
      groups: others,
    },
    { title: rewrittenTitle("this change"), groups: unselected("restore", "rewritten") },
    { title: "Delete everything that was added", groups: unselected("delete") },
    {
      title: "Added, and written again since this change: deleting removes the newer value",
      groups: unselected("delete", "rewritten"),
    },
  ];
  if (!groups.some(({ action }) => action === "restore"))
    return { sections, hint: "No records covered by this list were removed or changed." };
  const keysHint = unnamedKeysWords(others, focus);
  const namesNothing = !focus.within && keysHint !== "";
  return { sections, hint: meant.length > 0 || namesNothing ? keysHint : words.emptyText };
}
