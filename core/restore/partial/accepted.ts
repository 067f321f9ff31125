import { createConflictError } from "#core/kernel/errors.ts";
import { isRoutineWarning } from "#core/restore/verdict/index.ts";
import type { PlanWarning } from "./contract.ts";

const formatWarnings = (warnings: readonly PlanWarning[]): string =>
  warnings.map(({ name, title }) => `"${name}" (${title})`).join("; ");

/**
 * @param isApproved the request was checked when it was made, and its approver has seen all warnings.
 * @returns a sentence about the warnings that weren't accepted. Empty if there are none.
 * @throws AppError `conflict` if one of them isn't routine, or if the caller is strict.
 */
export function checkWarningsAccepted(
  warnings: readonly PlanWarning[],
  { accepted, strict }: { accepted: readonly string[]; strict: boolean },
  isApproved = false,
): string {
  const unaccepted = warnings.filter(({ name }) => !accepted.includes(name));
  const missing = unaccepted.filter((warning) => strict || !(isApproved || isRoutineWarning(warning)));
  if (missing.length > 0)
    throw createConflictError(
      `Accept these warnings of the plan first: ${formatWarnings(missing)}. Add their names to "accepted".`,
    );
  return unaccepted.length === 0 ? "" : `Warnings that weren't accepted: ${formatWarnings(unaccepted)}.`;
}
