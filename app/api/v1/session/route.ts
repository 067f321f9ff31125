import { createJsonResponse, handleApiRequest } from "#app/_server/route.ts";
import { noteActivity, requireCaller } from "#app/_server/session.ts";

export const GET = () =>
  handleApiRequest(async (context) => {
    const caller = await requireCaller();
    await noteActivity(caller);
    const { userId, name, role } = caller;
    return createJsonResponse({ userId, name, role }, 200, context);
  });
