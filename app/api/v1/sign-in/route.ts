import { headers } from "next/headers";
import { readKnownFields, runWithProblemResponse } from "#app/_server/route.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { createSignInResponse } from "#app/_server/session.ts";

export const POST = (request: Request) =>
  runWithProblemResponse(async (context) => {
    const body = await readKnownFields(request, ["username", "password", "newPassword"]);
    const input = {
      username: String(body.username ?? ""),
      password: String(body.password ?? ""),
      ...(body.newPassword === undefined ? {} : { newPassword: String(body.newPassword) }),
    };
    return createSignInResponse(
      await getRuntime().sessions.signIn(input, new Headers(await headers()), context),
      context,
    );
  });
