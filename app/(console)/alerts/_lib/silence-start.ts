import { plainText } from "#app/_ui/table/arrange.ts";

/** A text field, because a date field would use the browser's time zone, and pages show UTC. */
const form = /^(\d{4}-\d{2}-\d{2})(?:\s+|T)(\d{1,2}):(\d{2})(?::00)?\s*(?:Z|UTC)?$/i;

/** Reads "2026-12-31 22:00" as UTC. @returns ISO 8601, or null if it is no such time. */
export function parseStart(typed: string): string | null {
  const [, day, hour = "", minute] =
    form.exec(
      plainText(typed)
        .replace(/\p{Pd}/gu, "-")
        .trim(),
    ) ?? [];
  const text = `${day}T${hour.padStart(2, "0")}:${minute}:00.000Z`;
  // JavaScript would turn 30 February into a day in March.
  return new Date(text).toJSON() === text ? text : null;
}
