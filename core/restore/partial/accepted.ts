import { createConflictError } from "#core/kernel/errors.ts";
import type { PlanWarning } from "./contract.ts";

/**
 * A warning only stops callers that set `strict`, because a script must not fail in an emergency.
 * @returns a sentence about the warnings that weren't accepted. Empty if there are none.
 * @throws AppError `conflict` if there are some for a strict caller.
 */
export function checkWarningsAccepted(
  warnings: readonly PlanWarning[],
  { accepted, strict }: { accepted: readonly string[]; strict: boolean },
): string {
  const unacceptedWarnings = warnings.filter(({ name }) => !accepted.includes(name));
  if (unacceptedWarnings.length === 0) return "";
  const names = unacceptedWarnings.map(({ name, title }) => `"${name}" (${title})`).join("; ");
  if (strict) throw createConflictError(`Accept these warnings of the plan first: ${names}.`);
  return `Warnings that weren't accepted: ${names}.`;
}
