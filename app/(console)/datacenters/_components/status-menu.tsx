"use client";

import { useAccessDecider } from "#app/_client/session/viewer.tsx";
import { ActionItems, type MenuAction } from "#app/_ui/popups/action-menu.tsx";
import type { DatacenterAction, DatacenterPage } from "#core/monitoring/datacenters/contract.ts";
import type { DatacenterActionBehavior } from "./use-datacenter-actions.tsx";

type Props = {
  page: DatacenterPage;
  toActionBehavior: (action: DatacenterAction) => DatacenterActionBehavior;
  onSilence: () => void;
};

/** The status's actions after the main one, and the items for its alerts. */
export function StatusMenu({ page, toActionBehavior, onSilence }: Props) {
  const decide = useAccessDecider();
  const toMenuAction = (label: string, { permission, run }: DatacenterActionBehavior): MenuAction => {
    const decision = decide(permission, page);
    return {
      label,
      ...("href" in run ? run : { onSelect: run.onClick }),
      disabledReason: decision.allowed ? null : decision.reason,
    };
  };
  // The list of lost writes covers a loss of the offered snapshot, and its changed values, too.
  const others = page.verdict.actions
    .slice(1)
    .filter((action) => action.kind !== "restorePart" || action.snapshotId !== page.offer?.snapshotId);
  const items = [
    ...others.map((action) => toMenuAction(action.label, toActionBehavior(action))),
    { label: "Show alerts", href: "/alerts", rule: others.length > 0 },
    toMenuAction("Silence…", { permission: "alert.silence", run: { onClick: onSilence } }),
  ];
  return <ActionItems actions={items} />;
}
