"use client";

import { useRouter } from "next/navigation";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { planPart } from "../actions.ts";

/** Creates the plan of a partial restore, which writes nothing, and opens it. */
export function usePlanPartialRestore() {
  const router = useRouter();
  return useAction(planPart, ({ id }) => router.push(`/recoveries/${id}`));
}
