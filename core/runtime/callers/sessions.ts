import { createNotFoundError, toAppError } from "#core/kernel/errors.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { AuditedAction, Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import { parseInput } from "#core/kernel/operations/parse-input.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  describeProviderProblem,
  type PasskeySignInInput,
  passkeySignInInput,
  type SecondFactorInput,
  secondFactorInput,
  setupInput,
  signInInput,
  toSafeNextPath,
} from "#core/platform/access/contract.ts";
import type { AccessService, SignedIn, SignInAnswer } from "#core/platform/access/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import { createRefusalEntryLimiter } from "../execution/refusal-entry-limiter.ts";

const refusalCodes = ["unauthenticated", "forbidden", "rate_limited"];

/**
 * Signing in and out. These aren't operations, because there is no user yet whose permission could be checked. They are
 * recorded like all others.
 */
export function createSessions(deps: {
  access: AccessService;
  audit: AuditService;
  clock: Clock;
  log: Logger;
}) {
  const { access, audit } = deps;
  const refusalRows = createRefusalEntryLimiter(deps.clock);
  const createSubject = (
    action: string,
    caller: Caller | null,
    target: AuditedAction["target"],
    request: RequestContext,
  ): AuditedAction => ({ action, caller, request, target, reason: null, correlationId: newCorrelationId() });

  type SignInAttempt = { action: string; label: string; userId: string | null; words: string };

  /** Records how a session started, or that the password was right but another step is missing. */
  function writeSuccess(
    about: SignInAttempt,
    caller: Caller | null,
    request: RequestContext,
  ): Promise<number> {
    if (caller?.kind !== "person") {
      const target = { id: about.userId, label: about.label };
      const words = `${about.words}The sign-in needs another step.`;
      return audit.write(createSubject("session.password_accepted", null, target, request), "ok", words);
    }
    const { userId: id, name, grants, signedInWith } = caller;
    if (about.action !== "setup.first_admin")
      return audit.write(
        createSubject("session.sign_in", caller, { id, label: signedInWith }, request),
        "ok",
        about.label === "recovery code" ? about.label : null,
      );
    const first = createSubject(about.action, caller, { id, label: about.label }, request);
    return audit.write({ ...first, changes: { before: null, after: { name, grants } } }, "ok");
  }

  async function runAudited<Answer extends { caller: Caller | null }>(
    about: SignInAttempt,
    request: RequestContext,
    work: () => Promise<Answer>,
  ): Promise<Answer> {
    try {
      const answer = await work();
      await writeSuccess(about, answer.caller, request);
      return answer;
    } catch (error) {
      const failure = toAppError(error);
      const outcome = refusalCodes.includes(failure.code) ? "denied" : "failed";
      const target = { id: about.userId, label: about.label };
      const words = refusalRows.countAndGetDetailToLog(
        request.address,
        `${about.words}${failure.userMessage}`,
      );
      if (words !== null)
        await audit.write(createSubject(about.action, null, target, request), outcome, words);
      throw failure;
    }
  }

  return {
    authenticate: access.authenticate,
    noteActivity: access.noteActivity,
    setupNeeded: access.isSetupNeeded,
    /** The ways to sign in, for the sign-in page. */
    offer: access.offer,

    async signIn(raw: unknown, headers: Headers, request: RequestContext): Promise<SignInAnswer> {
      const input = parseInput(signInInput, raw);
      const { username } = input;
      const userId = await access.findAccountId(username);
      // An unknown username may be a password typed into the wrong field.
      const words = userId === null ? "An unknown name: " : `${username}: `;
      const about = { action: "session.sign_in", label: "password", userId, words };
      return runAudited(about, request, () => access.signIn(input, headers, request.address));
    },

    async signInWithTwoFactorCode(
      raw: SecondFactorInput,
      headers: Headers,
      request: RequestContext,
    ): Promise<SignInAnswer> {
      const input = parseInput(secondFactorInput, raw);
      const waiting = await access.findPendingSecondFactor(headers);
      const about = {
        action: "session.second_factor",
        label: input.recoveryCode === undefined ? "code" : "recovery code",
        userId: waiting?.userId ?? null,
        words: waiting === null ? "" : `${waiting.name}: `,
      };
      return runAudited(about, request, () => access.secondFactor(input, headers, request.address));
    },

    /** @returns the options for `startAuthentication` in the browser */
    beginPasskey: access.beginPasskeySignIn,

    async signInWithPasskey(
      raw: PasskeySignInInput,
      headers: Headers,
      request: RequestContext,
    ): Promise<SignInAnswer> {
      const { response } = parseInput(passkeySignInInput, raw);
      const about = { action: "session.sign_in", label: "passkey", userId: null, words: "" };
      return runAudited(about, request, () => access.passkeySignIn(response, headers, request.address));
    },

    /** @returns the identity provider's page to send the browser to. */
    async beginProvider(
      next: string,
      headers: Headers,
      again = false,
    ): Promise<{ url: string; setCookies: string[] }> {
      if (access.provider === null) throw createNotFoundError("identity provider");
      return access.provider.begin(next, headers, again);
    },

    /** @returns the next path, which contains the problem if there was one */
    async finishProvider(
      query: string,
      headers: Headers,
      request: RequestContext,
    ): Promise<{ to: string; setCookies: string[] }> {
      if (access.provider === null) throw createNotFoundError("identity provider");
      const { name } = access.provider;
      const outcome = await access.provider.finish(query, headers, request.address);
      const { setCookies } = outcome;
      const caller = "caller" in outcome ? outcome.caller : null;
      const about = createSubject(
        "session.sign_in",
        caller,
        { id: caller?.userId ?? null, label: name },
        request,
      );
      if ("caller" in outcome) {
        await audit.write(about, "ok");
        return { to: toSafeNextPath(outcome.next), setCookies };
      }
      const problem =
        outcome.error === null
          ? `${describeProviderProblem(outcome.problem, name)} ${outcome.groupsText ?? ""}`.trim()
          : `The sign-in with ${name} failed. ${outcome.error}`;
      const problemText = outcome.who === null ? problem : `${outcome.who}: ${problem}`;
      const words = refusalRows.countAndGetDetailToLog(request.address, problemText);
      if (words !== null) {
        if (outcome.error !== null) deps.log.warn(problemText);
        await audit.write(about, "denied", words);
      }
      return { to: `/sign-in?problem=${outcome.problem}`, setCookies };
    },

    createFirstAdmin(raw: unknown, headers: Headers, request: RequestContext): Promise<SignedIn> {
      const input = parseInput(setupInput, raw);
      const about = { action: "setup.first_admin", label: input.username, userId: null, words: "" };
      return runAudited(about, request, () => access.createFirstAdmin(input, headers, request.address));
    },

    async signOut(headers: Headers, request: RequestContext): Promise<string[]> {
      const caller = await access.authenticate(headers);
      const cookies = await access.signOut(headers);
      if (caller !== null) {
        const target = { id: caller.userId, label: caller.name };
        await audit.write(createSubject("session.sign_out", caller, target, request), "ok");
      }
      return cookies;
    },
  };
}
