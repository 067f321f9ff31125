import { headers } from "next/headers";
import { runWithProblemResponse } from "#app/_server/route.ts";
import { getRuntime } from "#app/_server/runtime.ts";

type Params = { params: Promise<{ providerId: string }> };

/**
 * The address to which the identity provider sends users after the sign-in. The only public path of the sign-in
 * library.
 */
export const GET = (request: Request, { params }: Params) =>
  runWithProblemResponse(async (context) => {
    if ((await params).providerId !== "oidc") return new Response(null, { status: 404 });
    const query = new URL(request.url).search.slice(1);
    const { to, setCookies } = await getRuntime().sessions.finishProvider(
      query,
      new Headers(await headers()),
      context,
    );
    const redirectHeaders = new Headers({
      location: to,
      "cache-control": "no-store",
      "x-request-id": context.requestId,
    });
    for (const line of setCookies) redirectHeaders.append("set-cookie", line);
    return new Response(null, { status: 303, headers: redirectHeaders });
  });
