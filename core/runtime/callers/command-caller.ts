import { hash, randomBytes, timingSafeEqual } from "node:crypto";
import type { TicketOwner } from "#core/kernel/operations/operation.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { parseTokenOfUser } from "#core/kernel/settings/command-access.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { tokenPrefix } from "#core/platform/tokens/contract.ts";

const hashToken = (text: string): Buffer => hash("sha256", text, "buffer");

export type CommandCaller = ReturnType<typeof createCommandCaller>;

/**
 * The token of `snapkeep take` and `snapkeep list` on this host. The server writes it into the data folder, whose
 * readers could also create an API token.
 */
export function createCommandCaller() {
  const token = `${tokenPrefix}${randomBytes(32).toString("base64url")}`;
  return {
    token,
    authenticate(text: string): TicketOwner | null {
      const credentials = parseTokenOfUser(text);
      if (!timingSafeEqual(hashToken(credentials.token), hashToken(token))) return null;
      return {
        kind: "token",
        tokenId: "command-line",
        name: `command line (${toShortPrintableLine(credentials.user).slice(0, 60)})`,
        role: "operator",
        makerId: null,
        grants: [{ role: "operator", ...everywhere }],
      };
    },
  };
}
