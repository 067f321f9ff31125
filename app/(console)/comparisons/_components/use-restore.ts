"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import type { Datacenter, Scope } from "#core/kernel/operations/scope.ts";
import { encodeItemBitmap } from "#core/restore/differences/names.ts";
import { findChosenRestoreTarget, getDefaultRestoreTarget } from "../_lib/live-datacenter.ts";
import { type CompareParams, liveSideParam, type UpdateCompareParams } from "../_lib/params.ts";
import { planDifferences } from "../actions.ts";
import { type DifferenceChoiceState, useDifferenceChoice } from "./use-choice.ts";
import type { LoadedDifferences } from "./use-differences.ts";

export type DifferenceRestoreState = DifferenceChoiceState & {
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
  isPending: boolean;
  error: Error | null;
};

/** The selection, and the plan that is made of it. null unless the page lists what can be restored. */
export function useDifferenceRestore(
  differences: LoadedDifferences | null,
  params: CompareParams,
  onChange: UpdateCompareParams,
): DifferenceRestoreState | null {
  const router = useRouter();
  const [token, setToken] = useState("");
  const plan = useActionAndRefresh(planDifferences, ({ id }) => router.push(`/recoveries/${id}`));
  const comparison = differences?.comparison;
  const usualTarget = comparison === undefined ? null : getDefaultRestoreTarget(comparison);
  const ownTarget = findChosenRestoreTarget(params);
  const target = ownTarget ?? usualTarget;
  const choiceState = useDifferenceChoice(
    differences,
    target,
    params.b === liveSideParam && params.id === null,
  );
  const scopes = [comparison?.a, comparison?.b, target].filter((scope) => scope != null);
  const isAllowed = useCanInAllScopes("restore.run", scopes).allowed;
  if (!differences?.isForRestore) return null;

  return {
    ...choiceState,
    target,
    hasOwnTarget: ownTarget !== null,
    setTarget(next) {
      choiceState.keepChoice(next ?? usualTarget);
      onChange({ targetCluster: next?.clusterId ?? null, targetDatacenter: next?.datacenter ?? null });
    },
    token,
    setToken,
    scopes,
    isAllowed,
    planSelected() {
      if (target === null || !choiceState.isKnown) return;
      plan.mutate({
        id: differences.comparison.id,
        ...differences.focus,
        clusterId: target.clusterId,
        datacenter: target.datacenter,
        token: token || undefined,
        itemBitmap: encodeItemBitmap(choiceState.choice),
      });
    },
    isPending: plan.isPending,
    // The failure belongs to the list that the plan was made of.
    error: plan.variables?.id === differences.comparison.id ? plan.error : null,
  };
}
