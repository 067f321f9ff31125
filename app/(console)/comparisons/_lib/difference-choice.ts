import type { DifferenceGroup } from "#core/restore/differences/contract.ts";

/** The selected groups, and the items whose checkbox is the opposite of their group's. */
export type DifferenceChoice = { groups: ReadonlySet<number>; exceptions: ReadonlySet<number> };

export const firstChoice = (groups: readonly DifferenceGroup[]): DifferenceChoice => ({
  groups: new Set(groups.filter(({ isPreselected }) => isPreselected).map(({ id }) => id)),
  exceptions: new Set(),
});

export const sizeOf = (groups: readonly DifferenceGroup[]): number =>
  groups.reduce((sum, { removed, changed, added }) => sum + removed + changed + added, 0);

const exceptionsIn = (choice: DifferenceChoice, { items }: DifferenceGroup): number[] =>
  items.map(({ id }) => id).filter((id) => choice.exceptions.has(id));

export function countChosen(choice: DifferenceChoice, groups: readonly DifferenceGroup[]): number {
  return groups.reduce((sum, group) => {
    const exceptions = exceptionsIn(choice, group).length;
    return sum + (choice.groups.has(group.id) ? sizeOf([group]) - exceptions : exceptions);
  }, 0);
}

/** Selects these groups completely, or clears them if they already are. */
export function toggleGroups(
  choice: DifferenceChoice,
  toggled: readonly DifferenceGroup[],
): DifferenceChoice {
  const isComplete = countChosen(choice, toggled) === sizeOf(toggled);
  const groups = new Set(choice.groups);
  const exceptions = new Set(choice.exceptions);
  for (const { id, items } of toggled) {
    if (isComplete) groups.delete(id);
    else groups.add(id);
    for (const item of items) exceptions.delete(item.id);
  }
  return { groups, exceptions };
}

export function toggleItem(choice: DifferenceChoice, id: number): DifferenceChoice {
  const exceptions = new Set(choice.exceptions);
  if (!exceptions.delete(id)) exceptions.add(id);
  return { ...choice, exceptions };
}

export function toSelection(choice: DifferenceChoice, all: readonly DifferenceGroup[]) {
  const used = all.filter((group) => countChosen(choice, [group]) > 0);
  const whole = used.filter(({ id }) => choice.groups.has(id));
  return {
    groups: whole.map(({ id }) => id),
    except: whole.flatMap((group) => exceptionsIn(choice, group)),
    items: used.flatMap((group) => (choice.groups.has(group.id) ? [] : exceptionsIn(choice, group))),
  };
}
