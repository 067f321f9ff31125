"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import { createStore } from "#app/_client/store.ts";
import type { Datacenter, Scope } from "#core/kernel/operations/scope.ts";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import type { PartialRestoreSelection } from "#core/restore/partial/contract.ts";
import {
  createPreselectedChoice,
  type DifferenceChoice,
  keepDeselections,
  toSelection,
} from "../_lib/difference-choice.ts";
import { getDefaultRestoreTarget } from "../_lib/live-datacenter.ts";
import { planDifferences, planOneDifference } from "../actions.ts";
import type { LoadedDifferences } from "./use-differences.ts";

export type DifferenceRestoreState = {
  groups: readonly DifferenceGroup[];
  choice: DifferenceChoice;
  setChoice: (choice: DifferenceChoice) => void;
  target: Datacenter | null;
  /** Whether the user has asked for another target than the usual one. */
  hasOwnTarget: boolean;
  /** null goes back to the usual target. */
  setTarget: (target: Datacenter | null) => void;
  token: string;
  setToken: (token: string) => void;
  /** All of these have to allow the restore. */
  scopes: readonly Scope[];
  isAllowed: boolean;
  planSelected: () => void;
  planSingleDifference: (selection: PartialRestoreSelection) => void;
  isPending: boolean;
  error: Error | null;
};

/** `source` is the snapshot and the focus, which stay the same when the user compares again. */
type Edit = { source: string; listId: string; groups: readonly DifferenceGroup[]; choice: DifferenceChoice };
/** Stored outside the page. Otherwise, going back from a plan would select a deselected hotfix again. */
const lastEdit = createStore<Edit | null>(null);

/** The selection, and the plan that is made of it. null unless the page lists what can be restored. */
export function useDifferenceRestore(differences: LoadedDifferences | null): DifferenceRestoreState | null {
  const router = useRouter();
  const edit = lastEdit.useValue((state) => state);
  const [ownTarget, setTarget] = useState<Datacenter | null>(null);
  const [token, setToken] = useState("");
  const openPlan = ({ id }: { id: string }) => router.push(`/recoveries/${id}`);
  const plan = useActionAndRefresh(planDifferences, openPlan);
  const singlePlan = useActionAndRefresh(planOneDifference, openPlan);
  const comparison = differences?.comparison;
  const target = ownTarget ?? (comparison === undefined ? null : getDefaultRestoreTarget(comparison));
  const scopes = [comparison?.a, comparison?.b, target].filter((scope) => scope != null);
  const isAllowed = useCanInAllScopes("restore.run", scopes).allowed;
  if (!differences?.isForRestore) return null;

  const { listId, focus, list } = differences;
  const { id, a } = differences.comparison;
  const groups = list?.groups ?? [];
  const source = JSON.stringify([a.snapshotId, focus]);
  // In another list, the same IDs stand for other groups.
  const preselection =
    edit?.source === source ? keepDeselections(groups, edit) : createPreselectedChoice(groups);
  const choice = edit?.listId === listId ? edit.choice : preselection;
  const destination = target && {
    clusterId: target.clusterId,
    datacenter: target.datacenter,
    token: token || undefined,
  };
  return {
    groups,
    choice,
    setChoice: (next) => lastEdit.set({ source, listId, groups, choice: next }),
    target,
    hasOwnTarget: ownTarget !== null,
    setTarget,
    token,
    setToken,
    scopes,
    isAllowed,
    planSelected() {
      singlePlan.reset();
      if (destination !== null) plan.mutate({ id, ...destination, ...focus, ...toSelection(choice, groups) });
    },
    planSingleDifference(selection) {
      plan.reset();
      if (destination !== null && a.snapshotId !== null)
        singlePlan.mutate({ snapshotId: a.snapshotId, ...destination, selections: [selection] });
    },
    isPending: plan.isPending || singlePlan.isPending,
    error: plan.error ?? singlePlan.error,
  };
}
