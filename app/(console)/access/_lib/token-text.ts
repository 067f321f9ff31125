import { quoteForShell } from "#core/kernel/text/format-text.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";

/** The lifetime of a new token in days. null: no expiry, which is never the default. */
export const tokenLifetimeOptions = [
  { days: 30, label: "30 days" },
  { days: 90, label: "90 days" },
  { days: 365, label: "1 year" },
  { days: null, label: "Never" },
] as const;
export const defaultTokenLifetimeDays = 90;

const soonMs = 14 * 24 * 3_600_000;

/** Whether a token expires within two weeks. */
export function isExpiringSoon(token: TokenView, now: number): boolean {
  if (token.state !== "active" || token.expiresAt === null) return false;
  return Date.parse(token.expiresAt) - now < soonMs;
}

/** Invalid tokens, which are hidden by default. */
export const isTokenInactive = (token: TokenView): boolean =>
  token.state === "revoked" || token.state === "expired";

/** A command to test a token, which stays out of the shell's history. */
export function buildCurlExample(origin: string): string {
  return `curl -H "Authorization: Bearer $SNAPKEEP_TOKEN" ${quoteForShell(`${origin}/api/v1/snapshots?limit=5`)}`;
}
