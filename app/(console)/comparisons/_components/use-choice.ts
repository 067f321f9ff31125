"use client";

import { useMemo } from "react";
import { useHydrated } from "#app/_client/browser/use-hydrated.ts";
import { createStore } from "#app/_client/store.ts";
import type { DifferenceFocus, DifferenceGroup } from "#core/restore/differences/contract.ts";
import { createItemBitmap, decodeItemBitmap, encodeItemBitmap } from "#core/restore/differences/names.ts";
import { createPreselectedChoice, type DifferenceChoice, toggleItems } from "../_lib/difference-choice.ts";
import { hashValues, markDeselections, parseSavedChoice, type SavedChoice } from "../_lib/saved-choice.ts";
import type { LoadedDifferences } from "./use-differences.ts";

export type CarriedChoice = Pick<SavedChoice, "itemBitmap" | "marks" | "emptiedGroupIds">;
/** `saved` is from an earlier list, and the other fields describe the new one. */
export type PendingCarry = {
  saved: SavedChoice;
  id: string;
  focus: DifferenceFocus;
  groups: readonly DifferenceGroup[];
  finish: (carried: CarriedChoice) => void;
};

export type DifferenceChoiceState = {
  groups: readonly DifferenceGroup[];
  choice: DifferenceChoice;
  toggleItems: (ids: readonly number[]) => void;
  /** The selection of an earlier list still has to be applied to this one. Until then, nothing is selected. */
  carry: PendingCarry | null;
  /** False until the browser has looked for a saved selection. The server only knows the preselection. */
  isKnown: boolean;
  /** The groups that started empty, because it is unknown which of their rows were deselected. */
  emptiedGroups: readonly DifferenceGroup[];
  /** The browser has refused to store the selection, so a reload would lose it. */
  isUnsaved: boolean;
};

const noGroups: readonly DifferenceGroup[] = [];
const noItems = createItemBitmap([]);

/** What was saved since the page was loaded. It also works if the browser refuses its storage. */
const recentChoices = createStore<Readonly<Record<string, { saved: SavedChoice; isUnsaved: boolean }>>>({});

function readSavedChoice(name: string): SavedChoice | null {
  try {
    return parseSavedChoice(JSON.parse(sessionStorage.getItem(name) ?? "null"));
  } catch {
    return null;
  }
}

function saveChoice(name: string, saved: SavedChoice): void {
  let isUnsaved = false;
  try {
    sessionStorage.setItem(name, JSON.stringify(saved));
  } catch {
    isUnsaved = true;
  }
  recentChoices.set({ ...recentChoices.get(), [name]: { saved, isUnsaved } });
}

/** The selected rows. The tab keeps one selection for each snapshot and focus, which stay when the user compares again. */
export function useDifferenceChoice(differences: LoadedDifferences | null): DifferenceChoiceState {
  const { comparison, focus = {}, list } = differences ?? {};
  const id = comparison?.id ?? "";
  const groups = list?.groups ?? noGroups;
  const name = `snapkeep.compare.selection.${hashValues(comparison?.a.snapshotId, focus)}`;
  // Two snapshots give the same list, however often they are compared.
  const sideB = comparison?.b.snapshotId ?? id;
  const listHash = useMemo(() => hashValues(sideB, groups), [sideB, groups]);
  const isKnown = useHydrated() && list !== undefined;
  const recent = recentChoices.useValue((choices) => choices[name]);
  const saved = useMemo(
    () => (isKnown ? (recent?.saved ?? readSavedChoice(name)) : null),
    [isKnown, recent, name],
  );
  const isCarrying = saved !== null && saved.listHash !== listHash;
  const choice = useMemo(() => {
    if (saved === null) return createPreselectedChoice(groups);
    return isCarrying ? noItems : decodeItemBitmap(saved.itemBitmap);
  }, [saved, isCarrying, groups]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the name stands for the focus
  const carry = useMemo(() => {
    if (!isCarrying) return null;
    const finish = (carried: CarriedChoice) => saveChoice(name, { ...carried, comparisonId: id, listHash });
    return { saved, id, focus, groups, finish };
  }, [isCarrying, saved, name, id, groups, listHash]);

  const emptiedGroupIds = saved === null || isCarrying ? [] : saved.emptiedGroupIds;
  return {
    groups,
    choice,
    toggleItems(ids) {
      if (!isKnown || isCarrying) return;
      const next = toggleItems(choice, ids);
      saveChoice(name, {
        comparisonId: id,
        listHash,
        itemBitmap: encodeItemBitmap(next),
        marks: markDeselections(saved?.marks ?? [], groups, choice, next),
        emptiedGroupIds,
      });
    },
    carry,
    isKnown,
    emptiedGroups: groups.filter((group) => emptiedGroupIds.includes(group.id)),
    isUnsaved: recent?.isUnsaved ?? false,
  };
}
