"use client";

import { useRouter } from "next/navigation";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { planPart } from "../actions.ts";

/** Creates the plan of a partial restore, which writes nothing, and opens it. */
export function usePlanAndOpenPartialRestore() {
  const router = useRouter();
  return useActionAndRefresh(planPart, ({ id }) => router.push(`/recoveries/${id}`));
}
