"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { saveRpoFollowsSchedule } from "../_lib/rpo-follows-schedule.ts";
import type { UnmetRpoText } from "../_lib/unmet-rpo.ts";

/** Offers to let a cluster's RPO follow its schedules. */
export function UnmetRpoNote({ id, name, unmet }: { id: string; name: string; unmet: UnmetRpoText }) {
  const follow = useActionAndRefresh(() => saveRpoFollowsSchedule({ id }), toastIfAwaitingApproval);
  const action = (
    <GuardedButton
      permission="cluster.manage"
      scopes={[{ clusterId: id, datacenter: null }]}
      size="xs"
      loading={follow.isPending}
      onClick={() => follow.mutate()}
    >
      Follow the schedule
    </GuardedButton>
  );
  return (
    <>
      <Note tone="warn" title={unmet.title} action={action}>
        {unmet.text} Take snapshots more often, or let the RPO follow the schedule for the whole {name}{" "}
        cluster.
      </Note>
      <ErrorNote title="Could not change the RPO." error={follow.error} />
    </>
  );
}
