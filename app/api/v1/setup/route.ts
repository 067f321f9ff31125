import { headers } from "next/headers";
import { readKnownFields, runWithProblemResponse } from "#app/_server/route.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { createSignInResponse } from "#app/_server/session.ts";

export const POST = (request: Request) =>
  runWithProblemResponse(async (context) => {
    const body = await readKnownFields(request, ["setupToken", "username", "password"]);
    const input = {
      setupToken: String(body.setupToken ?? ""),
      username: String(body.username ?? ""),
      password: String(body.password ?? ""),
    };
    const signedIn = await getRuntime().sessions.createFirstAdmin(
      input,
      new Headers(await headers()),
      context,
    );
    return createSignInResponse(signedIn, context);
  });
