import type { RestoreDetail } from "#core/restore/full/contract.ts";

/** `03:18:19.412  contents equal`, one line each, for copying. */
export function logText(log: RestoreDetail["log"]): string {
  return log.map((line) => `${clock(line.at)}  ${line.text}`).join("\n");
}

/** The UTC time with milliseconds, from any ISO time. */
function clock(at: string): string {
  const date = new Date(at);
  return Number.isNaN(date.getTime()) ? at : date.toISOString().slice(11, 23);
}
