import { useRouter } from "next/navigation";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { planPartialRestore } from "../actions.ts";
import { clearSelectedItems } from "./selection-store.ts";

/** Creates the plan of a partial restore, which writes nothing, and opens it. */
export function useCreateAndOpenPlan(snapshotId: string) {
  const router = useRouter();
  return useActionAndRefresh(planPartialRestore, ({ id }) => {
    clearSelectedItems(snapshotId);
    router.push(`/recoveries/${id}`);
  });
}
