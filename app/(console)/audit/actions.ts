"use server";

import { createServerAction } from "#app/_server/action.ts";

export const verifyChain = createServerAction("audit.verify");
export const makeEvidence = createServerAction("evidence.report");
export const exportEntries = createServerAction("audit.export");
