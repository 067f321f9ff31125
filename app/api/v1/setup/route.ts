import { headers } from "next/headers";
import { readKnownFields, runWithProblemResponse } from "#app/_server/route.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { createSignInResponse } from "#app/_server/session.ts";

export const POST = (request: Request) =>
  runWithProblemResponse(async (context) => {
    const body = await readKnownFields(request, ["setupToken", "username", "password"]);
    const signedIn = await getRuntime().sessions.createFirstAdmin(
      body,
      new Headers(await headers()),
      context,
    );
    return createSignInResponse(signedIn, context);
  });
