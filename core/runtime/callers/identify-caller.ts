import { AppError } from "#core/kernel/errors.ts";
import { newCorrelationId, newRequestId } from "#core/kernel/ids.ts";
import type { TicketOwner, UserCaller } from "#core/kernel/operations/operation.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { findSessionPolicyError } from "#core/platform/access/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import { tokenPrefix } from "#core/platform/tokens/contract.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import type { CommandCaller } from "./command-caller.ts";

/** One entry per token in this time, because a program with an old token could fill the log. */
const refusalEveryMs = 24 * 3_600_000;

/**
 * Reads the token from an Authorization header. If a proxy requires a password, browsers send it with every request
 * (Basic), and others add a Bearer token of their identity provider.
 * @returns `own` for an API token, valid or not; null if the header can't contain one.
 */
export function parseBearerToken(
  authorization: string | null | undefined,
): { text: string; own: boolean } | null {
  const match = /^Bearer(?: +(\S*))? *$/i.exec(authorization ?? "");
  if (match === null) return null;
  const text = match[1] ?? "";
  return { text, own: text.startsWith(tokenPrefix) };
}

/**
 * Identifies the caller: a program by its API token, or a user by the session cookie. An invalid API token is rejected
 * even with a valid cookie, because it was sent on purpose.
 */
export function createCallerIdentifier(deps: {
  sessions: { authenticate(headers: Headers): Promise<UserCaller | null> };
  tokens: TokenService;
  commands: CommandCaller;
  audit: AuditService;
  clock: Clock;
}) {
  const { sessions, tokens, commands, audit, clock } = deps;
  /** When each token was last logged. Only known token IDs are keys, so callers can't make it grow. */
  const loggedMs = new Map<string, number>();

  /** Unknown tokens aren't recorded, because anyone could send any number of them. */
  async function writeRefusal(text: string, headers: Headers, address: string, requestId: string) {
    const rejectedToken = await tokens.findRejectedToken(text);
    if (rejectedToken === null) return;
    const nowMs = clock.monotonicMs();
    if (nowMs - (loggedMs.get(rejectedToken.id) ?? Number.NEGATIVE_INFINITY) < refusalEveryMs) return;
    loggedMs.set(rejectedToken.id, nowMs);
    const userAgent = headers.get("user-agent")?.slice(0, 300) ?? null;
    await audit.write(
      {
        action: "token.use",
        caller: null,
        request: { requestId, address, userAgent, door: "route" },
        target: { id: rejectedToken.id, label: rejectedToken.name },
        reason: null,
        correlationId: newCorrelationId(),
      },
      "denied",
      rejectedToken.why,
    );
  }

  /** @throws AppError `unauthenticated` for an invalid token, and for a session without required two-factor authentication */
  return async function identifyCaller(
    headers: Headers,
    address: string,
    requestId: string = newRequestId(),
  ): Promise<TicketOwner | null> {
    const authorization = headers.get("authorization");
    const bearer = parseBearerToken(authorization);
    if (bearer?.own !== true) {
      const user = await sessions.authenticate(headers);
      // Streams and metrics aren't operations, so the check in `execute` wouldn't reach them.
      const refusal = user === null ? null : findSessionPolicyError(user);
      if (refusal !== null) throw refusal;
      if (user !== null) return user;
    }
    if (bearer === null) {
      if (authorization?.includes(tokenPrefix) !== true) return null;
      const userMessage = `Send the API token in this header: "Authorization: Bearer ${tokenPrefix}…".`;
      throw new AppError("unauthenticated", userMessage);
    }
    const caller = commands.authenticate(bearer.text) ?? (await tokens.authenticate(bearer.text, address));
    if (caller !== null) return caller;
    await writeRefusal(bearer.text, headers, address, requestId);
    throw new AppError("unauthenticated", "This API token is unknown, expired or revoked.");
  };
}
