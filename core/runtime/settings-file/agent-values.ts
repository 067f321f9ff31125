import { sumBy } from "#core/kernel/collections/sum.ts";
import { AppError } from "#core/kernel/errors.ts";

export type JsonObject = Record<string, unknown>;

/** The documentation lists every key, so users leave unused ones empty. */
export const isAgentValueUnset = (value: unknown): boolean =>
  value === null ||
  (typeof value === "string" && value.trim() === "") ||
  (typeof value === "object" && Object.values(value).every(isAgentValueUnset));

const createInvalidValueError = (key: string, wanted: string): AppError =>
  new AppError("invalid_input", `${key} must be ${wanted}.`);

/** The error doesn't repeat the value, because it may be a secret. */
export function parseAgentText(key: string, value: unknown): string {
  if (typeof value === "string") return value.trim();
  throw createInvalidValueError(key, "text in quotes");
}

export function parseAgentCount(key: string, value: unknown): number {
  const count = typeof value === "string" ? Number(value) : value;
  if (typeof count === "number" && Number.isInteger(count) && count >= 0) return count;
  throw createInvalidValueError(key, `a whole number such as 30, not ${JSON.stringify(value)}`);
}

export function parseAgentFlag(key: string, value: unknown): boolean {
  const text = String(value).trim().toLowerCase();
  if (text === "true" || text === "false") return text === "true";
  throw createInvalidValueError(key, `true or false, not ${JSON.stringify(value)}`);
}

const unitMinutes: Record<string, number> = { h: 60, m: 1, s: 1 / 60, ms: 1 / 60_000, us: 0, ns: 0 };

/** Durations in Go's format: 1h, 90m, 1h30m. 0 needs no unit. */
export function parseAgentMinutes(key: string, value: unknown): number {
  const text = typeof value === "string" ? value.trim() : value;
  if (text === 0 || text === "0") return 0;
  const parts = [...String(text).matchAll(/(\d+(?:\.\d+)?)(ms|us|ns|h|m|s)/g)];
  if (parts.length === 0 || parts.map(([matchedText]) => matchedText).join("") !== text)
    throw createInvalidValueError(key, `a duration such as "1h" or "30m", not ${JSON.stringify(value)}`);
  return sumBy(parts, ([, count, unit]) => Number(count) * (unitMinutes[unit ?? ""] ?? 0));
}
