import { z } from "zod";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

/** The plan of a partial restore that hasn't been applied. Users need access to all of its scopes to read it. */
export type RequestedPlan = {
  scopes: readonly Scope[];
  expiresAt: Date;
  /** What has happened since it was created that keeps it from being applied, or null. */
  outdatedText: string | null;
};

/** The stored request to apply a plan. */
export type PlanApprovalRequest = {
  id: string;
  byUserId: string | null;
  byName: string;
  at: Date;
  planId: string;
  reason: string;
  accepted: string[];
};

/** Only these two fields leave a stored input, because the rest of it can contain an ACL token. */
export const shownInput = defineStoredJson(
  "a change that waits for approval",
  z.object({ reason: z.string().default(""), accepted: z.array(z.string()).default([]) }),
);

/** @returns null if the request isn't for a partial restore. */
export const findPlanId = ({ operation, state }: { operation: string; state: string }): string | null =>
  operation === "recoveries.apply" ? state : null;
