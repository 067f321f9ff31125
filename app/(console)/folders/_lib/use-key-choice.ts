import { useQuery } from "@tanstack/react-query";
import { useEffect, useEffectEvent, useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { planRevert } from "../actions.ts";
import { revertValuesQuery } from "../queries.ts";

export type RevertRow = FolderRevert["rows"][number];
export type KeyChoice = ReturnType<typeof useKeyChoice>;

/** Several quick ticks get one plan. */
const replanAfterMs = 300;

/** Creates another plan for the folder and the snapshot of a revert. */
export function useReplan(onPlan: (id: string) => void) {
  const plan = useActionAndRefresh(planRevert, ({ id }) => onPlan(id));
  const create = ({ clusterId, datacenter, folder, snapshotId, only, change }: FolderRevert): void =>
    plan.mutate({
      clusterId: clusterId ?? undefined,
      datacenter,
      folder,
      to: snapshotId,
      only: only ?? undefined,
      change: change ?? undefined,
    });
  return { ...plan, create };
}

const toSelectionKey = (only: readonly string[] | null): string => JSON.stringify(only?.toSorted() ?? null);

/**
 * The keys that a member ticks. Each selection gets its own plan, so that the button applies exactly what is shown.
 * @param revert that of `id`, or the previous one while that loads.
 */
export function useKeyChoice(
  firstPlan: FolderRevert,
  revert: FolderRevert,
  id: string,
  onPlan: (id: string) => void,
) {
  const [{ plan, rows }, setShown] = useState({ plan: firstPlan, rows: firstPlan.rows });
  if (revert !== plan && revert.state === "planned") {
    const rowsByKeyId = new Map([...rows, ...revert.rows].map((row) => [row.keyId, row]));
    setShown({ plan: revert, rows: [...rowsByKeyId.values()] });
  }
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map());
  const hasCheckboxes = firstPlan.folders.length === 1 && firstPlan.nextCursor === null;
  const isTicked = ({ keyId, isRestoredSince }: RevertRow): boolean => ticks.get(keyId) ?? !isRestoredSince;
  const only =
    !hasCheckboxes || rows.every(isTicked) ? firstPlan.only : rows.filter(isTicked).map(({ text }) => text);
  const selectionKey = toSelectionKey(only);

  const replan = useReplan(onPlan);
  const isPlanning = replan.isPending || plan.id !== id;
  const isOutdated = selectionKey !== toSelectionKey(plan.only);
  const keyToPlan = isOutdated && !isPlanning && !replan.isError && only?.length !== 0 ? selectionKey : null;
  const createPlan = useEffectEvent(() => replan.create({ ...firstPlan, only }));
  useEffect(() => {
    const timer = keyToPlan === null ? undefined : setTimeout(createPlan, replanAfterMs);
    return () => clearTimeout(timer);
  }, [keyToPlan]);

  const firstValues = useQuery(revertValuesQuery(firstPlan.id));
  const shownValues = useQuery(revertValuesQuery(plan.id));
  const valueRows = [...(firstValues.data?.rows ?? []), ...(shownValues.data?.rows ?? [])];
  function onTick({ keyId }: RevertRow, isChecked: boolean): void {
    if (replan.isError) replan.reset();
    setTicks(new Map(ticks).set(keyId, isChecked));
  }
  return {
    plan,
    rows,
    isTicked,
    onTick: hasCheckboxes ? onTick : null,
    valuesByKeyId: new Map(valueRows.map(({ keyId, values }) => [keyId, values])),
    valuesError: shownValues.error,
    error: replan.error,
    obstacle:
      only?.length === 0
        ? "Select a key"
        : (isPlanning || isOutdated) && "Waiting for the plan of these keys",
  };
}
