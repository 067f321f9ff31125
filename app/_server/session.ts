import "server-only";
import { isDeepStrictEqual } from "node:util";
import { parseSetCookieHeader } from "better-auth/cookies";
import { cookies, headers } from "next/headers";
import { redirect } from "next/navigation";
import { cache } from "react";
import { AppError } from "#core/kernel/errors.ts";
import type { RequestContext, TicketOwner, UserCaller } from "#core/kernel/operations/operation.ts";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import {
  backgroundHeader,
  foldersPath,
  toSafeNextPath,
  type Viewer,
} from "#core/platform/access/contract.ts";
import type { Runtime } from "#core/runtime/index.ts";
import { readRequestUrl } from "./request.ts";
import { getRuntime } from "./runtime.ts";

type SignInAnswer = Awaited<ReturnType<Runtime["sessions"]["signIn"]>>;
type SignedInUser = Awaited<ReturnType<Runtime["sessions"]["createFirstAdmin"]>>;

const readCaller = async () => getRuntime().sessions.authenticate(new Headers(await headers()));

/** The user of this request, or null. Cached per request. */
export const getCurrentCaller = cache(readCaller);

/** For a long response: whether the session still exists, with the same roles. */
export const hasSameSessionAndRoles = async (): Promise<boolean> =>
  isDeepStrictEqual(await readCaller(), await getCurrentCaller());

/** The user as shown on pages. */
export function toViewer({ userId, name, role, grants }: Viewer): Viewer {
  return { userId, name, role, grants };
}

export const lacksTwoFactor = ({ lacks }: UserCaller): boolean =>
  lacks === "enrollment" || lacks === "two-factor";

/** The address of a sign-in page that continues to `next` afterwards. */
export const withNextParam = (path: string, next: string): string =>
  next === "/" ? path : `${path}?next=${encodeURIComponent(next)}`;

/** For every page of the console: opens the setup or the missing step of the sign-in, or the page of a team's member. */
export async function requireViewer(): Promise<Viewer> {
  const caller = await getCurrentCaller();
  if (caller === null) {
    if (await getRuntime().sessions.setupNeeded()) redirect("/setup");
    redirect(withNextParam("/sign-in", await readRequestedPath()));
  }
  if (lacksTwoFactor(caller)) redirect(withNextParam("/sign-in/two-factor", await readRequestedPath()));
  if (hasOnlyFolders(caller) && ![foldersPath, "/account"].includes((await readRequestUrl()).pathname))
    redirect(foldersPath);
  // Only a whole page counts, because Next also loads parts of pages without a user.
  if ((await headers()).get("accept")?.includes("text/html") === true) await recordSessionActivity(caller);
  return toViewer(caller);
}

/** Counts this request as activity of its session, unless a page made it to stay up to date. */
export async function recordSessionActivity(caller: TicketOwner): Promise<void> {
  if (caller.kind === "person" && !(await headers()).has(backgroundHeader))
    await getRuntime().sessions.noteActivity(caller);
}

/** The requested page, to return to after the sign-in. */
async function readRequestedPath(): Promise<string> {
  const url = await readRequestUrl();
  // Next's own mark on the requests of a navigation.
  url.searchParams.delete("_rsc");
  return toSafeNextPath(`${url.pathname}${url.search}`);
}

/** Passes the sign-in library's cookies on through Next. */
export async function forwardSetCookies(setCookies: string[]): Promise<void> {
  const jar = await cookies();
  for (const line of setCookies) {
    for (const [name, cookie] of parseSetCookieHeader(line)) {
      jar.set(name, decodeURIComponent(cookie.value), {
        httpOnly: true,
        path: cookie.path ?? "/",
        sameSite: "lax",
        secure: cookie.secure ?? false,
        maxAge: cookie["max-age"],
      });
    }
  }
}

/** @throws AppError `unauthenticated`. */
export async function requireCaller() {
  const caller = await getCurrentCaller();
  if (caller !== null && !lacksTwoFactor(caller)) return caller;
  throw new AppError("unauthenticated", "Sign in to continue.");
}

/** The JSON response to a sign-in, with the cookies of the session. */
export function createSignInResponse(
  signedIn: SignedInUser | SignInAnswer,
  context: RequestContext,
): Response {
  const answer = new Headers({ "cache-control": "no-store", "x-request-id": context.requestId });
  for (const line of signedIn.setCookies) answer.append("set-cookie", line);
  const body = signedIn.caller === null ? { next: signedIn.next } : toViewer(signedIn.caller);
  return Response.json(body, { status: 200, headers: answer });
}
