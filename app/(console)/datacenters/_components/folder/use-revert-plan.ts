import { useRouter } from "next/navigation";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { buildFolderHref } from "#core/restore/folders/names.ts";
import { planRevert } from "../../actions.ts";
import type { FolderView } from "./step-changes.tsx";

/** Creates the plan of a revert and opens it. It writes nothing. */
export function useRevertPlan({ dc, folder, onPlan }: FolderView) {
  const router = useRouter();
  // A viewer who has the folder role can't apply a plan on the page of partial restores.
  const isRestorer = useCan("restore.run", dc).allowed;
  const openPlan = (id: string) =>
    router.push(isRestorer ? `/recoveries/${id}` : `${buildFolderHref({ ...dc, folder })}&revert=${id}`);
  const plan = useActionAndRefresh(planRevert, ({ id }) => (onPlan ?? openPlan)(id));
  const onError = createFailureToastHandler("Could not create the plan");
  return {
    isPending: plan.isPending,
    create: (snapshots: { to: string; change?: string }) =>
      plan.mutate({ ...dc, folder, ...snapshots }, { onError }),
  };
}
