import type { RestoreDetail } from "#core/restore/full/contract.ts";

/** `03:18:19.412 UTC  contents equal`, one line each. It stays in UTC, to be read beside Consul's log. */
export function formatRestoreLog(log: RestoreDetail["log"]): string {
  return log.map((line) => `${formatUtcTime(line.at)}  ${line.text}`).join("\n");
}

/** The UTC time with milliseconds, from any ISO time. */
function formatUtcTime(at: string): string {
  const date = new Date(at);
  return Number.isNaN(date.getTime()) ? at : `${date.toISOString().slice(11, 23)} UTC`;
}
