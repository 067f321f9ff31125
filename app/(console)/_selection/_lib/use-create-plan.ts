import { useRouter } from "next/navigation";
import { useAction } from "#app/_client/use-action.ts";
import { planPartialRestore } from "../actions.ts";
import { clearChosen } from "./chosen-store.ts";

/** Creates the plan of a partial restore, which writes nothing, and opens it. */
export function useCreatePlan(snapshotId: string) {
  const router = useRouter();
  return useAction(planPartialRestore, ({ id }) => {
    clearChosen(snapshotId);
    router.push(`/recoveries/${id}`);
  });
}
