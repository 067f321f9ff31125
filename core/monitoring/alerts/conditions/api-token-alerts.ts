import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction } from "./condition-text.ts";

/** By their day in UTC, such as `2027-04-09`. */
export const groupTokensByExpiryDay = (tokens: readonly TokenView[]): Map<string, TokenView[]> =>
  Map.groupBy(tokens, ({ expiresAt }) => expiresAt?.slice(0, 10) ?? "");

export function describeExpiringTokens(day: string, tokens: readonly TokenView[]) {
  const names = formatShortList([...new Set(tokens.map(({ name }) => name))], 10);
  return tokens.length === 1
    ? {
        title: `The API token ${names} expires on ${day} (UTC).`,
        detail: "It is in use. Replace it before then, and revoke it.",
      }
    : {
        title: `${tokens.length} API tokens expire on ${day} (UTC).`,
        detail: `They are in use: ${names}. Replace them before then, and revoke them.`,
      };
}

/** Why no token that is in use expires on this day any more. */
export const explainTokenExpiryEnd = (day: string, nowMs: number): string =>
  Date.parse(day) <= nowMs
    ? "That day has come. Tokens that weren't replaced have expired."
    : "No token that is in use expires then any more.";

/** One alert for all tokens of a day, so that forty teams that began together aren't forty alerts. */
export async function findExpiringApiTokens({ sources }: ConditionContext): Promise<AlertFinding[]> {
  return [...groupTokensByExpiryDay(await sources.tokens.listExpiring())].map(([day, tokens]) => ({
    id: day,
    content: {
      severity: "warning",
      ...describeExpiringTokens(day, tokens),
      action: createLinkAction("View tokens", "/access?tab=tokens"),
      isDeferrable: true,
    },
  }));
}
