import type { UserCaller } from "#core/kernel/operations/operation.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import type { CommandCaller } from "./command-caller.ts";
import { parseBearerToken } from "./identify-caller.ts";

/** Says whose request limit a request counts towards. Unlike `identifyCaller`, it records and refuses nothing. */
export function createCredentialFinder(deps: {
  sessions: { authenticate(headers: Headers): Promise<UserCaller | null> };
  tokens: Pick<TokenService, "findActiveId">;
  commands: CommandCaller;
}) {
  /** @returns the ID of a valid API token, or of the user of a session. null: the request has neither. */
  return async function findCredentialOwner(headers: Headers): Promise<string | null> {
    const bearer = parseBearerToken(headers.get("authorization"));
    const token = headers.get("x-consul-token") ?? (bearer?.own ? bearer.text : null);
    if (token === null) return (await deps.sessions.authenticate(headers))?.userId ?? null;
    return deps.commands.authenticate(token) === null ? deps.tokens.findActiveId(token) : "command-line";
  };
}
