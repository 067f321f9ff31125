import { useRouter } from "next/navigation";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { planPartialRestore } from "../actions.ts";
import { clearSelectedItems } from "./selection-store.ts";

/** Creates the plan of a partial restore, which writes nothing, and opens it. */
export function useCreatePlan(snapshotId: string) {
  const router = useRouter();
  return useAction(planPartialRestore, ({ id }) => {
    clearSelectedItems(snapshotId);
    router.push(`/recoveries/${id}`);
  });
}
