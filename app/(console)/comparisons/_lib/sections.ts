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
  /** Only in an undo, for what stands behind the change's own keys. */
  isFoldable?: boolean;
};
type GroupSection = { title: string; hint: string; groups: readonly DifferenceGroup[] };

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
      hint: "",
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

/** The folders of the change come first. */
function listGroupFolders(
  folders: readonly OutlineFolder[],
  groups: readonly DifferenceGroup[],
): OutlineFolder[] {
  const ranks = new Map<number | undefined, number>(
    groups.map(({ id, relation }) => [id, relation === undefined ? 1 : 0]),
  );
  return [0, 1].flatMap((rank) => folders.filter(({ groupId }) => ranks.get(groupId) === rank));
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

/** The sections of a known change: its own keys, its background writes, and then all other differences. */
export function toUndoSections(
  folders: readonly OutlineFolder[],
  groups: readonly DifferenceGroup[],
): DifferenceListSection[] {
  const ownGroups = groups.filter(({ relation }) => relation === "own");
  const filterGroupsByAction = (action: DifferenceGroup["action"]) =>
    ownGroups.filter((group) => group.action === action && group.fate === undefined);
  const listBackgroundFolders = (fate: DifferenceGroup["fate"]) =>
    listGroupFolders(
      folders,
      groups.filter((group) => group.relation === "background" && group.fate === fate),
    );
  const otherGroupIds = new Set(groups.filter(({ relation }) => relation === undefined).map(({ id }) => id));
  const isOther = ({ section, groupId = -1, relation }: OutlineFolder): boolean =>
    section === "leftOut" ? relation === undefined : otherGroupIds.has(groupId);
  const ownSections = toDifferenceSections(
    folders.filter((folder) => !isOther(folder) && folder.section !== "churn"),
    [
      {
        title: "Changed or deleted",
        hint: "May include other teams' writes from the same time.",
        groups: filterGroupsByAction("restore"),
      },
      {
        title: "Added",
        hint: "The undo deletes what you select here.",
        groups: filterGroupsByAction("delete"),
      },
      {
        title: "Written again since",
        hint: "May be a hotfix or a heartbeat. The undo discards the newer write.",
        groups: ownGroups.filter(({ fate }) => fate === "rewritten"),
      },
    ],
  );
  return [
    ...ownSections,
    {
      title: "Background writes",
      hint: "Added or deleted in this change, as in many other snapshots.",
      folders: listBackgroundFolders(undefined),
      isFoldable: true,
    },
    {
      title: "Background, and written again since",
      hint: "May be a hotfix. The undo discards the newer write.",
      folders: listBackgroundFolders("rewritten"),
      isFoldable: true,
    },
    {
      title: "Other differences",
      hint: "Later changes.",
      folders: folders.filter(isOther),
      isFoldable: true,
    },
    { title: plainTitles.churn, hint: "", folders: folders.filter(({ section }) => section === "churn") },
  ].filter(hasRows);
}
