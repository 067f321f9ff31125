"use client";

import { IconArrowBackUp, IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { explainNotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { selectionsMax } from "#core/restore/partial/names.ts";
import type { SelectableItem } from "../_lib/selectable-items.ts";
import { type SelectedSnapshotItem, selectSnapshotItem, useSelectedItems } from "../_lib/selection-store.ts";
import { useCreateAndOpenPlan } from "../_lib/use-create-plan.ts";

type Props = {
  id: string;
  choice: SelectableItem;
  /** The item's name, for screen readers. */
  label: string;
  /** Whether these are the main buttons of their page. */
  isMain?: boolean;
};

/**
 * The buttons of a key, folder or record in a snapshot. `Restore…` leads to its plan for the snapshot's own datacenter.
 * If that datacenter isn't connected, it selects the item instead, because the selection asks for a target.
 */
export function ItemRestoreButtons({ id, choice, label, isMain = false }: Props) {
  const snapshot = useQuery({ ...snapshotDetailQuery(id), enabled: false }).data;
  const datacenters = useQuery(datacentersQuery).data?.datacenters;
  const selection = useSelectedItems(id);
  const plan = useCreateAndOpenPlan(id);
  if (snapshot === undefined) return null;
  const target = datacenters?.find(
    ({ clusterId, datacenter, state }) =>
      clusterId === snapshot.clusterId && datacenter === snapshot.datacenter && state === "ok",
  );
  const item = "chosen" in choice ? choice.chosen : null;
  const whyNot = "reason" in choice ? choice.reason : explainNotRestorable(snapshot);
  const sharedProps = { permission: "restore.run", scopes: [snapshot], size: isMain ? "sm" : "xs" } as const;

  function planRestoreOrSelectItem(): void {
    if (item === null) return;
    if (target === undefined) selectSnapshotItem(id, item);
    else
      plan.mutate(
        {
          snapshotId: id,
          clusterId: target.clusterId,
          datacenter: target.datacenter,
          selections: [item.selection],
        },
        { onError: createFailureToastHandler("Could not create the plan") },
      );
  }

  // A plan of this item alone would drop what is already selected.
  const hasSelection = selection.length > 0;
  return (
    <div className="row" style={{ flex: "none" }}>
      {(hasSelection || target !== undefined) && (
        <GuardedButton
          {...sharedProps}
          reason={whyNot ?? explainUnselectable(selection, item)}
          leftSection={<IconPlus size={14} aria-hidden />}
          aria-label={`Select ${label}`}
          onClick={() => item !== null && selectSnapshotItem(id, item)}
        >
          Select
        </GuardedButton>
      )}
      {!hasSelection && (
        <GuardedButton
          {...sharedProps}
          reason={whyNot}
          variant={isMain ? "primary" : "default"}
          leftSection={<IconArrowBackUp size={14} aria-hidden />}
          aria-label={`Restore ${label}…`}
          loading={plan.isPending}
          onClick={planRestoreOrSelectItem}
        >
          Restore…
        </GuardedButton>
      )}
    </div>
  );
}

function explainUnselectable(
  selection: readonly SelectedSnapshotItem[],
  item: SelectedSnapshotItem | null,
): string | null {
  if (selection.some(({ id }) => id === item?.id)) return "Already selected";
  return selection.length >= selectionsMax ? `You can select up to ${selectionsMax} items` : null;
}
