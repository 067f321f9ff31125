import { getOAuthState } from "better-auth/api";
import type { GenericOAuthConfig } from "better-auth/plugins/generic-oauth";
import type { Database } from "#core/engine/db/index.ts";
import { AppError, toErrorMessage } from "#core/kernel/errors.ts";
import type { Proxies } from "#core/kernel/network/proxies.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { describeProviderProblem, type ProviderProblem, toSafeNextPath } from "../contract.ts";
import type { SignInPolicyService } from "../policy/policy.ts";
import { getCurrentSignInAttempt, type SignInAttempt, withSignInAttempt } from "../sign-in/attempt.ts";
import { type Auth, providerCallbackPath, providerId } from "../sign-in/auth.ts";
import { toAuthLibraryHeaders, toCookieHeader } from "../sign-in/request-headers.ts";
import { type AccessStore, userKeys } from "../store.ts";
import { isLocalUser } from "../users/administrators.ts";
import type { GroupRoleService } from "./group-roles.ts";
import type { OidcSettings } from "./oidc-settings.ts";
import { fetchDiscoveryDocument, toProviderAccountId, toProviderConfig } from "./provider.ts";
import {
  type Claims,
  deriveProviderUserName,
  describeReceivedGroups,
  didProviderOmitGroups,
  extractGroups,
  findUndecidedChecks,
  type GroupGrants,
  isAllowedDomain,
} from "./provider-claims.ts";
import { describeProviderError } from "./provider-error.ts";
import { buildProviderAuthParams, hasTwoFactorClaim, resolveAuthTime } from "./provider-proof.ts";

/** A sign-in with the provider in progress. `granted`: the roles of the user's groups, until the account is known. */
type ProviderAttempt = SignInAttempt & {
  granted: GroupGrants | null;
  problem: ProviderProblem | null;
  /** The name that the provider gave, for the log. */
  who: string | null;
  /** Which groups arrived, if none has a role. */
  groupsText?: string;
};

/** Timeout for the whole exchange with the provider. */
const exchangeMs = 20_000;

type ProviderOutcome =
  | { caller: UserCaller; setCookies: string[]; next: string }
  /** `error`: what the provider or the sign-in library said. It and `groupsText` are only for administrators. */
  | {
      problem: ProviderProblem;
      who: string | null;
      groupsText?: string;
      error: string | null;
      setCookies: string[];
    };

/** Signs in with the identity provider: the redirect there, and the callback. */
export function createProviderSignIn(deps: {
  db: Database;
  store: AccessStore;
  clock: Clock;
  settings: OidcSettings;
  proxies: Proxies;
  readClientSecret: () => string | null;
  createAuth: (provider: GenericOAuthConfig) => Auth;
  policy: SignInPolicyService;
  baseUrl: string;
  groupRoles: GroupRoleService;
  authenticate: (headers: Headers) => Promise<UserCaller | null>;
}) {
  const { store, settings, groupRoles } = deps;
  let created: { auth: Auth; clientSecret: string | null } | null = null;

  /**
   * Created at the first sign-in, because it needs a request to the provider, and local sign-ins must not wait for
   * that. It is created again for a renewed secret.
   * @throws ProviderError if the provider doesn't respond.
   */
  async function getAuth(): Promise<Auth> {
    const clientSecret = deps.readClientSecret();
    if (created?.clientSecret === clientSecret) return created.auth;
    const provider = toProviderConfig(
      { ...settings, clientSecret },
      await fetchDiscoveryDocument(settings.issuer, deps.proxies),
      grantOrRevokeAccessByClaims,
    );
    created = { auth: deps.createAuth(provider), clientSecret };
    return created.auth;
  }

  /** Stores the groups' roles in the attempt. The user gets them when the session starts. */
  async function grantOrRevokeAccessByClaims(claims: Claims, isPartial: boolean): Promise<boolean> {
    const attempt = getCurrentSignInAttempt() as ProviderAttempt | null;
    if (attempt === null) return false;
    attempt.who = deriveProviderUserName(claims, settings.issuer);
    const undecided = isPartial
      ? findUndecidedChecks(claims, { ...settings, groupRoles: groupRoles.list() })
      : {};
    const granted = await groupRoles.resolve(extractGroups(claims, settings.groupsClaim));
    const areGroupsOmitted = didProviderOmitGroups(claims, settings.groupsClaim);
    if (!undecided.domain && !isAllowedDomain(claims, settings)) attempt.problem = "domain";
    else if (!undecided.groups && granted === null)
      attempt.problem = areGroupsOmitted ? "many-groups" : "groups";
    if (attempt.problem === "groups")
      attempt.groupsText = describeReceivedGroups(claims, settings.groupsClaim);
    if (attempt.problem !== null) {
      await revokeAccess(claims);
      return false;
    }
    if (undecided.domain || undecided.groups || granted === null) {
      attempt.problem = "unreachable";
      return false;
    }
    if (areGroupsOmitted) granted.from += `, since ${settings.name} didn't send the groups: too many`;
    attempt.granted = granted;
    const request = { issuer: settings.issuer, again: (await getOAuthState())?.again === true };
    attempt.proof = {
      provedAt: await resolveAuthTime(claims, request, store, deps.clock.nowMs()),
      twoFactor: hasTwoFactorClaim(claims, settings),
    };
    return true;
  }

  /**
   * If the provider no longer confirms a user, removes the roles of earlier sign-ins, which API tokens depend on, and
   * ends all sessions. The next accepted sign-in restores the roles.
   */
  async function revokeAccess(claims: Claims): Promise<void> {
    const user = await store.findUserByAccount(providerId, toProviderAccountId(settings, claims));
    if (user === null || isLocalUser(user)) return;
    await deps.db.transaction(async (tx) => {
      await groupRoles.assign(user, null, settings.name, tx);
      await store.endSessions(user.id, null, tx);
    });
  }

  async function admitUserAndSyncRoles(this: ProviderAttempt, userId: string): Promise<AppError | null> {
    const user = await store.findUser(userId);
    if (user === null || user.disabledAt !== null || this.granted === null) {
      this.problem = user?.disabledAt == null ? "refused" : "disabled";
      const userMessage = describeProviderProblem(this.problem, settings.name);
      return new AppError("forbidden", userMessage);
    }
    const { granted } = this;
    await deps.db.transaction(async (tx) => {
      await groupRoles.assign(user, granted, settings.name, tx);
      await store.writeSetting(userKeys.reportedTwoFactor(userId), String(this.proof.twoFactor), tx);
      await store.changeUser(userId, { lastSignInAt: new Date(deps.clock.nowMs()) }, tx);
    });
    return null;
  }

  return {
    name: settings.name,

    /**
     * @param again the user must authenticate, even with a session at the provider.
     * @returns where to send the browser. @throws AppError when the provider does not answer.
     */
    async begin(
      next: string,
      headers: Headers,
      again = false,
    ): Promise<{ url: string; setCookies: string[] }> {
      const additionalParams = buildProviderAuthParams(await deps.policy.read(), settings, again);
      try {
        await fetchDiscoveryDocument(settings.issuer, deps.proxies);
        const { response, headers: answer } = await (await getAuth()).api.signInSocial({
          body: {
            provider: providerId,
            callbackURL: toSafeNextPath(next),
            disableRedirect: true,
            additionalParams,
            additionalData: { again },
          },
          headers: toAuthLibraryHeaders(headers, "unknown", null),
          returnHeaders: true,
        });
        if (typeof response.url !== "string") throw new Error("The library gave no address.");
        return { url: response.url, setCookies: answer.getSetCookie() };
      } catch (cause) {
        const userMessage = describeProviderProblem("unreachable", settings.name);
        const message = toErrorMessage(cause);
        throw new AppError("conflict", userMessage, { message, retryable: true, cause });
      }
    },

    /** @param query the provider's callback parameters: the code and the state, or an error. */
    async finish(query: string, headers: Headers, address: string): Promise<ProviderOutcome> {
      let firstError: string | null = null;
      const attempt: ProviderAttempt = {
        method: settings.name,
        address,
        proof: { provedAt: new Date(0), twoFactor: false },
        granted: null,
        problem: null,
        who: null,
        refusal: null,
        admit: admitUserAndSyncRoles,
        noteLibraryError(message, cause) {
          firstError ??= [message, describeProviderError(cause)].filter(Boolean).join(": ");
        },
      };
      const url = new URL(`${providerCallbackPath}?${query}`, deps.baseUrl);
      const request = new Request(url, { headers: toAuthLibraryHeaders(headers, address, "state") });
      const answer = await withSignInAttempt(attempt, () =>
        awaitWithTimeout(getAuth().then((ready) => ready.handler(request))),
      );
      const setCookies = answer?.headers.getSetCookie() ?? [];
      const target = answer?.headers.get("location") ?? "";
      const caller = await deps.authenticate(new Headers({ cookie: toCookieHeader(setCookies) }));
      if (caller !== null && attempt.problem === null)
        return { caller, setCookies, next: toSafeNextPath(target) };
      const { who, groupsText } = attempt;
      if (attempt.problem !== null)
        return { problem: attempt.problem, who, groupsText, error: null, setCookies };
      const parameters = Object.fromEntries(new URLSearchParams(target.split("?")[1]));
      const problem = answer === null ? "unreachable" : toProviderProblem(parameters.error);
      const error = problem === "refused" ? (firstError ?? describeProviderError(parameters)) : null;
      return { problem, who, error, setCookies };
    },
  };
}

async function awaitWithTimeout(work: Promise<Response>): Promise<Response | null> {
  const timeout = new Promise<null>((resolve) => setTimeout(() => resolve(null), exchangeMs).unref());
  return Promise.race([work.catch(() => null), timeout]);
}

/** The library reports errors as a code in its redirect URL. */
function toProviderProblem(code: string | undefined): ProviderProblem {
  if (code?.startsWith("state_") || code === "please_restart_the_process") return "expired";
  return code === "provider_not_found" || code === "oauth_provider_not_found" ? "unreachable" : "refused";
}
