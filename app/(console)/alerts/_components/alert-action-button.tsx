"use client";
import { Button } from "@mantine/core";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { openTakeDialog, showTakeProgress } from "#app/(console)/snapshots/index.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";

type Props = { alert: Pick<AlertView, "action" | "clusterId" | "datacenter">; primary?: boolean };

/** The button that helps with an alert. Its page needs a `TakeHost`. */
export function AlertActionButton({ alert: { action, clusterId, datacenter }, primary = false }: Props) {
  if (action === null) return null;
  if (action.kind === "link") {
    return (
      <Button size="xs" component={Link} href={action.href}>
        {action.label}
      </Button>
    );
  }
  if (clusterId === null || datacenter === null) return null;
  const { label, mode, failedId } = action;
  return (
    <GuardedButton
      permission="snapshot.take"
      scopes={[{ clusterId, datacenter }]}
      size="xs"
      variant={primary ? "primary" : "default"}
      // If a snapshot just failed because there is no leader, this opens what the servers still respond.
      onClick={() =>
        failedId === null ? openTakeDialog({ clusterId, datacenter, mode }) : showTakeProgress(failedId)
      }
    >
      {label}
    </GuardedButton>
  );
}
