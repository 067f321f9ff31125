import type {
  DifferenceFocus,
  DifferenceGroup,
  DifferenceList,
  OutlineFolder,
} from "#core/restore/differences/contract.ts";
import { changeTitles } from "./difference-text.ts";

export type DifferenceListSection = {
  title: string;
  hint: string;
  folders: readonly OutlineFolder[];
  /** Only the other differences of an undo fold. */
  isFoldable?: boolean;
};
type GroupSection = { title: string; hint: string; groups: readonly DifferenceGroup[] };

/** Snapshots don't say who wrote a record, so only the user can tell an accident from other writes of that time. */
function describePreselection(
  groups: readonly DifferenceGroup[],
  { within, changedIn }: DifferenceFocus,
): string {
  if (!within) return "";
  const hasPreselection = groups.some(({ isPreselected }) => isPreselected);
  if (changedIn === undefined)
    return hasPreselection ? "What you searched for is preselected." : "Nothing here matches your search.";
  if (!hasPreselection)
    return "Nothing is preselected. Select deletions, ACL records and records that changed again later yourself.";
  const hasOtherKeys = groups.some(({ kind, isPreselected }) => kind === "kv" && !isPreselected);
  // A change can reach further than what the user has picked of it, and restoring half of it must not look complete.
  return `Preselected, but may include other teams' writes.${hasOtherKeys ? " Check whether you need any of the other keys, too." : ""}`;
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

/** The preselected folders come first, and then those of the change. */
function listGroupFolders(
  folders: readonly OutlineFolder[],
  groups: readonly DifferenceGroup[],
): OutlineFolder[] {
  const ranks = new Map<number | undefined, number>(
    groups.map(({ id, isPreselected, relation }) => [id, isPreselected ? 0 : relation === undefined ? 2 : 1]),
  );
  return [0, 1, 2].flatMap((rank) => folders.filter(({ groupId }) => ranks.get(groupId) === rank));
}

const hasRows = ({ folders }: DifferenceListSection): boolean => folders.length > 0;

/** The sections that have rows. */
export function toDifferenceSections(
  folders: readonly OutlineFolder[],
  groupSections: readonly GroupSection[],
): DifferenceListSection[] {
  const offered = groupSections.map(({ title, hint, groups }) => ({
    title,
    hint,
    folders: listGroupFolders(folders, groups),
  }));
  const others = Object.entries(plainTitles).map(([name, title]) => ({
    title,
    hint: "",
    folders: folders.filter(({ section }) => section === name),
  }));
  return [...offered, ...others].filter(hasRows);
}

/** The change of an undo, if both of its snapshots exist. Otherwise, its own keys are unknown. */
export const findKnownChange = (list: DifferenceList | undefined): DifferenceList["change"] =>
  list?.change?.whyUnknown === null ? list.change : undefined;

/** The sections of a known change: first its own keys, and then all other differences. */
export function toUndoSections(
  folders: readonly OutlineFolder[],
  groups: readonly DifferenceGroup[],
  focus: DifferenceFocus,
): DifferenceListSection[] {
  const ownGroups = groups.filter(({ relation }) => relation === "own");
  const filterGroupsByAction = (action: DifferenceGroup["action"]) =>
    ownGroups.filter((group) => group.action === action && group.fate === undefined);
  const restoredGroups = filterGroupsByAction("restore");
  const otherGroupIds = new Set(groups.filter(({ relation }) => relation !== "own").map(({ id }) => id));
  const isOther = ({ section, groupId = -1, relation }: OutlineFolder): boolean =>
    section === "leftOut" ? relation !== "own" : otherGroupIds.has(groupId);
  const ownSections = toDifferenceSections(
    folders.filter((folder) => !isOther(folder) && folder.section !== "churn"),
    [
      {
        title: "Changed or deleted",
        hint:
          describePreselection(restoredGroups, focus) ||
          "May include other teams' writes from the same time.",
        groups: restoredGroups,
      },
      {
        title: "Added",
        hint: "The undo deletes what you select here.",
        groups: filterGroupsByAction("delete"),
      },
      {
        title: "Written again since",
        hint: "May be a hotfix. The undo discards the newer write.",
        groups: ownGroups.filter(({ fate }) => fate === "rewritten"),
      },
    ],
  );
  return [
    ...ownSections,
    {
      title: "Other differences",
      hint: "Background writes and later changes.",
      folders: folders.filter(isOther),
      isFoldable: true,
    },
    { title: plainTitles.churn, hint: "", folders: folders.filter(({ section }) => section === "churn") },
  ].filter(hasRows);
}
