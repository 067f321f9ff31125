import type { DifferenceFocus, DifferenceGroup, OutlineFolder } from "#core/restore/differences/contract.ts";
import { changeTitles } from "./difference-text.ts";

export type DifferenceListSection = { title: string; hint: string; folders: readonly OutlineFolder[] };
type GroupSection = { title: string; hint: string; groups: readonly DifferenceGroup[] };

/** Snapshots don't say who wrote a record, so only the user can tell an accident from other writes of that time. */
function describePreselection(
  groups: readonly DifferenceGroup[],
  { within, changedIn }: DifferenceFocus,
): string {
  const hasPreselection = groups.some(({ isPreselected }) => isPreselected);
  if (changedIn === undefined) {
    if (within === undefined) return "";
    return hasPreselection ? "What you searched for is preselected." : "Nothing here matches your search.";
  }
  const hasOtherKeys = groups.some(({ kind, isPreselected }) => kind === "kv" && !isPreselected);
  // A change can reach further than what the user has picked of it, and restoring half of it must not look complete.
  if (hasPreselection)
    return `Preselected, but may include other teams' writes.${hasOtherKeys ? " Check whether you need any of the other keys, too." : ""}`;
  return !within && hasOtherKeys
    ? "No keys are preselected, because other teams or a restore may have written some of them. Select the folders that you want to restore."
    : "Nothing is preselected. Select deletions, ACL records and records that changed again later yourself.";
}

const lostSections = {
  preselected: { title: "Lost, and not written since", hint: "" },
  lost: { title: "Lost, but not preselected", hint: "" },
  unsure: { title: "May have been changed or deleted since", hint: "Check before you restore." },
  rewritten: {
    title: "Written again since the snapshot",
    hint: "Restoring overwrites the newer value, which may be a hotfix or only a default.",
  },
  returned: {
    title: "Deleted before the snapshot, and back now",
    hint: "The restore deletes again what you select here.",
  },
  added: { title: "Not in the snapshot, and may have been created since", hint: "Check before you delete." },
};

function chooseLostWritesSection({
  action,
  fate = "unsure",
  isPreselected,
}: DifferenceGroup): keyof typeof lostSections {
  if (action === "delete") return fate === "lost" ? "returned" : "added";
  return isPreselected ? "preselected" : fate;
}

/**
 * The sections of what can be restored. Each has one checkbox, so hotfixes and deletions have their own.
 * @param changeName `the 00:57 change`
 */
export function toGroupSections(
  groups: readonly DifferenceGroup[],
  focus: DifferenceFocus,
  changeName: string,
): GroupSection[] {
  if (focus.view === "lost")
    return Object.entries(lostSections).map(([name, texts]) => ({
      ...texts,
      groups: groups.filter((group) => chooseLostWritesSection(group) === name),
    }));
  const filterGroupsByAction = (action: DifferenceGroup["action"], fate?: DifferenceGroup["fate"]) =>
    groups.filter((group) => group.action === action && group.fate === fate);
  return [
    {
      title: "Deleted or changed",
      hint: describePreselection(filterGroupsByAction("restore"), focus),
      groups: filterGroupsByAction("restore"),
    },
    {
      title: `Written again since ${changeName}`,
      hint: "May be a hotfix. Restoring overwrites the newer value.",
      groups: filterGroupsByAction("restore", "rewritten"),
    },
    {
      title: "Added since the snapshot",
      hint: "The restore deletes what you select here.",
      groups: filterGroupsByAction("delete"),
    },
    {
      title: "Added, and written again since",
      hint: "Deleting removes the newer value.",
      groups: filterGroupsByAction("delete", "rewritten"),
    },
  ];
}

const plainTitles = {
  removed: changeTitles.removed,
  changed: changeTitles.changed,
  added: changeTitles.added,
  leftOut: "Can't be restored here",
  churn: "Churn",
};

/** The sections that have rows. In each, the preselected folders come first. */
export function toDifferenceSections(
  folders: readonly OutlineFolder[],
  groupSections: readonly GroupSection[],
): DifferenceListSection[] {
  const offered = groupSections.map(({ title, hint, groups }) => {
    const filterFoldersByPreselection = (isPreselected: boolean) => {
      const ids = new Set(
        groups.filter((group) => group.isPreselected === isPreselected).map(({ id }) => id),
      );
      return folders.filter(({ groupId }) => groupId !== undefined && ids.has(groupId));
    };
    return {
      title,
      hint,
      folders: [...filterFoldersByPreselection(true), ...filterFoldersByPreselection(false)],
    };
  });
  const others = Object.entries(plainTitles).map(([name, title]) => ({
    title,
    hint: "",
    folders: folders.filter(({ section }) => section === name),
  }));
  return [...offered, ...others].filter((section) => section.folders.length > 0);
}
