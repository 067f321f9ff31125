"use client";

import { useRouter } from "next/navigation";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { planWithFolders } from "../actions.ts";
import classes from "./partial-restores.module.css";

/** Opens a new plan that also has the missing keys below the selected ones. */
export function AddFolders({ row, token }: { row: PartialRestore; token: string }) {
  const router = useRouter();
  const plan = useActionAndRefresh(planWithFolders, ({ id }) => router.push(`/recoveries/${id}`));
  return (
    <div className={classes.offer}>
      <GuardedButton
        permission="restore.run"
        scopes={[row]}
        size="xs"
        loading={plan.isPending}
        onClick={() => plan.mutate({ id: row.id, token: token || undefined })}
      >
        Plan with the missing keys
      </GuardedButton>
      <ErrorNote title="Could not create the plan." error={plan.error} />
    </div>
  );
}
