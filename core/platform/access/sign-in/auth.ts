import { prismaAdapter } from "better-auth/adapters/prisma";
import { createAuthEndpoint } from "better-auth/api";
import { setSessionCookie } from "better-auth/cookies";
import { betterAuth } from "better-auth/minimal";
import { type GenericOAuthConfig, genericOAuth } from "better-auth/plugins/generic-oauth";
import { twoFactor } from "better-auth/plugins/two-factor";
import { username } from "better-auth/plugins/username";
import { z } from "zod";
import type { Database } from "#core/engine/db/index.ts";
import { passwordCharsMax, passwordCharsMin, usernameSchema } from "../contract.ts";
import type { PasswordHasher } from "../credentials/password-hash.ts";
import { type SignInPolicyService, sessionMs } from "../policy/policy.ts";
import { getCurrentSignInAttempt } from "./attempt.ts";

export const authAddressHeader = "x-snapkeep-address";
/** The identity provider redirects users to this path below the base URL. */
export const providerId = "oidc";
export const providerCallbackPath = `/api/auth/callback/${providerId}`;

export type Auth = ReturnType<typeof createAuth>;

/**
 * Browsers accept a `__Host-` cookie only over HTTPS and from this host, so other hosts of the domain can't set one.
 * All ports of a host share their cookies, so the demo's would replace that of an installation beside it.
 */
export const buildCookiePrefix = (baseUrl: string, isDemo: boolean): string =>
  `${baseUrl.startsWith("https:") ? "__Host-" : ""}snapkeep${isDemo ? "-demo" : ""}`;

/** No request can set such a field. */
const serverOnly = { input: false } as const;

/** Functions that the library lacks. They have no path, so only the server can call them. */
const serverOnlyPlugin = {
  id: "snapkeep-doors",
  endpoints: {
    /** Starts a session for a user who signed in with a passkey. */
    startSession: createAuthEndpoint.serverOnly(
      { method: "POST", body: z.object({ userId: z.string() }) },
      async (ctx) => {
        const { userId } = ctx.body;
        const user = await ctx.context.internalAdapter.findUserById(userId);
        const session = user === null ? null : await ctx.context.internalAdapter.createSession(userId);
        if (user === null || session === null) return null;
        await setSessionCookie(ctx, { session, user });
        return { token: session.token };
      },
    ),
    /** The user whose second factor this browser still has to enter. */
    pendingSecondFactor: createAuthEndpoint.serverOnly({ method: "GET" }, async (ctx) => {
      const cookie = ctx.context.createAuthCookie("two_factor");
      const identifier = await ctx.getSignedCookie(cookie.name, ctx.context.secret);
      if (typeof identifier !== "string") return null;
      const verification = await ctx.context.internalAdapter.findVerificationValue(identifier);
      return verification === null || verification.expiresAt < new Date()
        ? null
        : { userId: verification.value };
    }),
  },
};

/** Sessions record how they started. Accounts don't store the identity provider's tokens, which nothing needs. */
const createDatabaseHooks = (policy: SignInPolicyService) => ({
  session: {
    create: {
      before: async (session: { userId: string; createdAt: Date }) => {
        const attempt = getCurrentSignInAttempt();
        if (attempt === null) throw new Error("A session begins only through a door of Snapkeep.");
        attempt.refusal = await attempt.admit(session.userId);
        if (attempt.refusal !== null) return false as const;
        const expiresAt = await policy.computeExpiryAfterActivity(session.createdAt);
        const { proof, method, address } = attempt;
        return { data: { ...session, ...proof, expiresAt, signedInWith: method, ipAddress: address } };
      },
    },
  },
  account: {
    create: {
      before: async (account: object) => ({
        data: { ...account, accessToken: null, refreshToken: null, idToken: null, scope: null },
      }),
    },
  },
});

/**
 * better-auth: local passwords (scrypt) by user name, two-factor authentication, sessions, and at most one identity
 * provider. Sign-up is disabled: only the setup token, an administrator or the provider's groups create accounts.
 * @param secret signs the session cookies.
 */
export function createAuth(deps: {
  db: Database;
  secret: string;
  baseUrl: string;
  cookiePrefix: string;
  provider: GenericOAuthConfig | null;
  hasher: PasswordHasher;
  policy: SignInPolicyService;
}) {
  return betterAuth({
    database: prismaAdapter(deps.db.prisma, { provider: "sqlite" }),
    secret: deps.secret,
    baseURL: deps.baseUrl,
    telemetry: { enabled: false },
    logger: {
      level: "error",
      log: (_, message, cause) => getCurrentSignInAttempt()?.noteLibraryError?.(message, cause),
    },
    // Snapkeep counts by account and address for all entry points. The library would only count its own path.
    rateLimit: { enabled: false },
    emailAndPassword: {
      enabled: true,
      disableSignUp: true,
      minPasswordLength: passwordCharsMin,
      maxPasswordLength: passwordCharsMax,
      password: { hash: deps.hasher.hash, verify: deps.hasher.verify },
    },
    // A session ends after twelve hours, even if it is in use, like its cookie. This also ends stolen sessions.
    session: {
      expiresIn: sessionMs / 1_000,
      disableSessionRefresh: true,
      additionalFields: {
        signedInWith: { type: "string", ...serverOnly, defaultValue: "password" },
        provedAt: { type: "date", ...serverOnly, required: false },
        confirmedAt: { type: "date", ...serverOnly, required: false },
        twoFactor: { type: "boolean", ...serverOnly, required: false },
      },
    },
    user: {
      additionalFields: {
        grantsJson: { type: "string", ...serverOnly, defaultValue: "[]" },
        disabledAt: { type: "date", ...serverOnly, required: false },
        breakGlass: { type: "boolean", ...serverOnly, defaultValue: false },
      },
    },
    account: { accountLinking: { enabled: false }, updateAccountOnSignIn: false },
    onAPIError: { errorURL: "/sign-in" },
    advanced: {
      cookiePrefix: deps.cookiePrefix,
      // The library's own switch would put `__Secure-` before the prefix.
      useSecureCookies: false,
      defaultCookieAttributes: { secure: deps.baseUrl.startsWith("https:") },
      // Only trust the address that the server determined.
      ipAddress: { ipAddressHeaders: [authAddressHeader] },
    },
    databaseHooks: createDatabaseHooks(deps.policy),
    plugins: [
      username({
        usernameValidator: (name) => usernameSchema.safeParse(name).success,
        minUsernameLength: 2,
        maxUsernameLength: 40,
      }),
      twoFactor({ issuer: "Snapkeep", twoFactorCookieMaxAge: 300 }),
      serverOnlyPlugin,
      genericOAuth({ config: deps.provider === null ? [] : [deps.provider] }),
    ],
  });
}
