import { z } from "zod";
import type { ConsulClient } from "../client.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";

/**
 * An agent's time limits for one exchange, measured from the request's headers; null: no limit. Since 1.22.5, Consul
 * uses Go's two limits, also for transfers in progress: the whole request body must arrive within `read_timeout`, and
 * the last byte of the response must be sent within `write_timeout`.
 */
export type TransferLimits = { readMs: number | null; writeMs: number | null };
export type LimitSetting = "read_timeout" | "write_timeout";

/** The default of http_config. */
const defaultMs = 15 * 60_000;
const askTimeoutMs = 3_000;

const selfSchema = z.object({
  Config: z.object({ Version: z.string() }),
  DebugConfig: z.object({ HTTPReadTimeout: z.string().nullish(), HTTPWriteTimeout: z.string().nullish() }),
});

/** Consul logs each denied request as an error. */
const deniedClients = new WeakSet<object>();

/**
 * Reads the limits of the agent at this address from `/v1/agent/self`. Each agent has its own.
 * @param options.remembersDenial if Consul has denied the client's own token once, later calls return null at once.
 * @returns null if they are unknown: the token lacks agent:read, or there is no quick response.
 */
export async function readTransferLimits(
  client: Pick<ConsulClient, "getJson">,
  { remembersDenial, ...options }: { address: string; token?: string; remembersDenial?: boolean },
): Promise<TransferLimits | null> {
  const remembers = remembersDenial === true && !options.token;
  if (remembers && deniedClients.has(client)) return null;
  const response = client.getJson("/v1/agent/self", { ...options, timeoutMs: askTimeoutMs });
  const json = await response.catch((error: unknown) => {
    if (remembers && hasConsulErrorText("denied", error)) deniedClients.add(client);
  });
  const self = selfSchema.safeParse(json);
  if (!self.success) return null;
  const { Config, DebugConfig } = self.data;
  const parseLimitOrDefault = (text: string | null | undefined) =>
    text === null || text === undefined ? getDefaultLimitMs(Config.Version) : parseGoDuration(text);
  return {
    readMs: parseLimitOrDefault(DebugConfig.HTTPReadTimeout),
    writeMs: parseLimitOrDefault(DebugConfig.HTTPWriteTimeout),
  };
}

function getDefaultLimitMs(version: string): number | null {
  const [major = 0, minor = 0, patch = 0] = version.split(/[.+-]/).map(Number);
  const hasLimits = major > 1 || (major === 1 && (minor > 22 || (minor === 22 && patch >= 5)));
  return hasLimits ? defaultMs : null;
}

const unitsMs: Record<string, number> = {
  h: 3_600_000,
  m: 60_000,
  s: 1_000,
  ms: 1,
  µs: 1e-3,
  ns: 1e-6,
};

/** `15m0s`, as Go writes it. @returns null for zero or less, which means no limit. */
export function parseGoDuration(text: string): number | null {
  if (text.startsWith("-")) return null;
  let totalMs = 0;
  for (const [, number = "", unit = ""] of text.matchAll(/(\d+(?:\.\d+)?)(h|ms|µs|ns|m|s)/g))
    totalMs += Number(number) * (unitsMs[unit] ?? 0);
  return totalMs > 0 ? totalMs : null;
}

/**
 * Whether a limit can be the reason for an interruption after this time. The two clocks differ slightly, and ours
 * starts first.
 */
export function isPastLimit(elapsedMs: number, limitMs: number | null | undefined): limitMs is number {
  return limitMs !== null && limitMs !== undefined && elapsedMs >= limitMs * 0.99;
}

/** Names the setting behind the limit: `http_config.write_timeout on 10.0.3.11:8500 limits each response to 15 min`. */
export function describeTransferLimit(setting: LimitSetting, address: string, limitMs: number): string {
  const what = setting === "read_timeout" ? "upload" : "response";
  return `http_config.${setting} on ${address} limits each ${what} to ${formatTransferDuration(limitMs)}`;
}

/** How to fix it. The response to an upload counts from the start of the upload, so uploads need both settings. */
export function describeHowToRaiseLimit(setting: LimitSetting | "both", limitMs: number): string {
  const hours = Math.max(1, Math.ceil((limitMs * 4) / 3_600_000));
  const which = setting === "both" ? "read_timeout and write_timeout" : setting;
  return `Set ${which} to "${hours}h" under http_config on that agent, restart it and try again.`;
}

/** `2.5 s`, `15 min`, `1 h 30 min`. */
export function formatTransferDuration(ms: number): string {
  if (ms < 60_000) return `${Math.round(ms / 100) / 10} s`;
  const minutes = Math.round(ms / 60_000);
  const hours = Math.floor(minutes / 60);
  return [hours > 0 && `${hours} h`, minutes % 60 > 0 && `${minutes % 60} min`].filter(Boolean).join(" ");
}
