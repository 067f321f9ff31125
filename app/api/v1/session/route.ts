import { createJsonResponse, runWithProblemResponse } from "#app/_server/route.ts";
import { recordSessionActivity, requireCaller } from "#app/_server/session.ts";

export const GET = () =>
  runWithProblemResponse(async (context) => {
    const caller = await requireCaller();
    await recordSessionActivity(caller);
    const { userId, name, role } = caller;
    return createJsonResponse({ userId, name, role }, 200, context);
  });
