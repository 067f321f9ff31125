import { useRouter } from "next/navigation";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { planRevert } from "../../actions.ts";
import type { FolderView } from "./step-changes.tsx";

/** Creates the plan of a revert and opens it. It writes nothing. */
export function useRevertPlan({ dc, folder }: FolderView) {
  const router = useRouter();
  const plan = useActionAndRefresh(planRevert, ({ id }) => router.push(`/recoveries/${id}`));
  const onError = createFailureToastHandler("Could not create the plan");
  return {
    isPending: plan.isPending,
    create: (snapshots: { to: string; change?: string }) =>
      plan.mutate({ ...dc, folder, ...snapshots }, { onError }),
  };
}
