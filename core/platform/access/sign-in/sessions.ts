import type { UserCaller } from "#core/kernel/operations/operation.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { findStrongestRole } from "../contract.ts";
import { findUnmetRequirement, type SignInPolicyService } from "../policy/policy.ts";
import type { AccessStore, UserRow } from "../store.ts";
import { isLocalUser } from "../users/administrators.ts";
import { parseGrants } from "../users/grants.ts";
import { getUserDisplayName } from "../users/users.ts";
import type { Auth } from "./auth.ts";
import { toAuthLibraryHeaders } from "./request-headers.ts";

/** Activity is only saved at this interval, to avoid a write per request. */
const activityEveryMs = 30_000;
/** The cookie's name under HTTPS in earlier versions. Other hosts of the domain can set it. */
const formerCookie = "__Secure-snapkeep.session_token";

const hasTwoFactor = (user: UserRow): boolean => user.twoFactorEnabled || user._count.passkeys > 0;

/** Finds the user of a session cookie, extends sessions that are in use, and ends them. */
export function createSignInSessions(deps: {
  auth: Auth;
  store: AccessStore;
  clock: Clock;
  policy: SignInPolicyService;
  baseUrl: string;
  cookiePrefix: string;
}) {
  const { auth, store, clock, policy } = deps;
  const cookie = `${deps.cookiePrefix}.session_token`;

  /** The session cookies of a request, each under the name that the library expects. The current one is first. */
  function extractSessionCookies(headers: Headers): { only: Headers; isFormer: boolean }[] {
    const pairs = toAuthLibraryHeaders(headers, "unknown", "session_token").get("cookie")?.split("; ") ?? [];
    return (deps.baseUrl.startsWith("https:") ? [cookie, formerCookie] : [cookie])
      .map((name) => {
        const value = pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length);
        if (value === undefined) return null;
        return { only: new Headers({ cookie: `${cookie}${value}` }), isFormer: name === formerCookie };
      })
      .filter((candidate) => candidate !== null);
  }

  return {
    /**
     * Reads the roles and the policy from the database each time. It doesn't count as activity.
     * @returns the user of the session cookie, or null.
     */
    async authenticate(headers: Headers): Promise<UserCaller | null> {
      const [sent] = extractSessionCookies(headers);
      const authSession = sent === undefined ? null : await auth.api.getSession({ headers: sent.only });
      const user = authSession === null ? null : await store.findUser(authSession.user.id);
      if (authSession === null || user === null || user.disabledAt !== null) return null;
      const { session } = authSession;
      // The former name only works for sessions from before the upgrade.
      if (sent?.isFormer === true && session.provedAt != null) return null;
      const grants = parseGrants(user.grantsJson);
      const lacks = findUnmetRequirement(await policy.read(), {
        grants,
        isUnenrolled: isLocalUser(user) && !hasTwoFactor(user),
        isFromProvider: !isLocalUser(user),
        usedTwoFactor: session.twoFactor === true,
        sinceProofMs: clock.nowMs() - ((session.confirmedAt ?? session.provedAt)?.getTime() ?? 0),
      });
      return {
        kind: "person",
        userId: user.id,
        name: getUserDisplayName(user),
        role: findStrongestRole(grants),
        grants,
        sessionId: session.id,
        signedInWith: session.signedInWith ?? "password",
        ...(lacks === null ? {} : { lacks, isFromProvider: !isLocalUser(user) }),
      };
    },

    /** The user did something, so the idle time starts again. */
    async noteActivity({ sessionId }: UserCaller): Promise<void> {
      const session = await store.findSession(sessionId);
      const now = new Date(clock.nowMs());
      if (session === null || Math.abs(now.getTime() - session.updatedAt.getTime()) < activityEveryMs) return;
      const expiresAt = await policy.computeExpiryAfterActivity(session.createdAt);
      // With a full disk, users must still be able to read.
      await store.changeSession(sessionId, now, { updatedAt: now, expiresAt }).catch(() => undefined);
    },

    /** Ends the sessions of both cookie names, or the browser would fall back to the older one. */
    async signOut(headers: Headers): Promise<string[]> {
      const sent = extractSessionCookies(headers).map(({ only }) => only);
      let setCookies: string[] = [];
      for (const only of sent.length === 0 ? [new Headers()] : sent)
        setCookies = (await auth.api.signOut({ headers: only, returnHeaders: true })).headers.getSetCookie();
      return setCookies;
    },
  };
}
