import { createJsonResponse, readKnownFields, runWithProblemResponse } from "#app/_server/route.ts";
import { recordSessionActivity, requireCaller } from "#app/_server/session.ts";

export const GET = (request: Request) =>
  runWithProblemResponse(async (context) => {
    const caller = await requireCaller();
    await readKnownFields(request, []);
    await recordSessionActivity(caller);
    const { userId, name, role } = caller;
    return createJsonResponse({ userId, name, role }, 200, context);
  });
