import { UsageError } from "../exit.ts";

const timePattern = /^(\d{4}-\d\d-\d\d)(?:[T ]+(\d\d:\d\d)(:\d\d)?(?:\.\d+)?)? *(Z|UTC|[+-]\d\d:\d\d)?$/;

/** @throws UsageError */
export function parseBackupChoice(values: { installation?: string; at?: string }) {
  return {
    installation: values.installation === undefined ? undefined : parseInstallation(values.installation),
    until: values.at === undefined ? undefined : parseUntil(values.at),
  };
}

/** Accepts a name that the command prints, or the installation's full ID from a destination's marker. */
function parseInstallation(typed: string): string {
  const text = typed.trim().toLowerCase();
  if (/^[0-9a-f]{8}(-[0-9a-f]{8})?$/.test(text)) return text;
  if (/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text)) return text.slice(0, 8);
  throw new UsageError("--installation needs a name from the output of backup --restore, such as 1f2e3d4c.");
}

/** The end of the day, minute or second, because the command prints times without seconds. */
function parseUntil(typed: string): Date {
  const [, day, minute = "23:59", second = ":59", zone = "Z"] =
    timePattern.exec(typed.trim().toUpperCase()) ?? [];
  const until = new Date(`${day}T${minute}${second}.999${zone === "UTC" ? "Z" : zone}`);
  // JavaScript takes February 30 for a day in March.
  if (Number.isNaN(until.getTime()) || !new Date(`${day}T00:00Z`).toISOString().startsWith(`${day}`))
    throw new UsageError('--at needs a time in UTC, such as "2026-12-24 03:10", or a day.');
  return until;
}
