import { type AppError, createFieldError } from "#core/kernel/errors.ts";
import { isRoutineWarning } from "#core/restore/verdict/index.ts";
import type { PreflightCheckView } from "../contract.ts";
import { formatWarningWithName, type PreflightCheckResult } from "./check-result.ts";

export type WarningAcceptance = {
  accepted: readonly string[];
  /** The routine warnings have to be accepted, too. */
  isStrict: boolean;
  isTargetEmpty: boolean;
  /** The user has given a token for afterwards, and the snapshot contains it. */
  hasTokenAfter: boolean;
};

/** The warnings that stop a restore, for the API and for the command. */
export function findStoppingWarnings(
  lines: readonly PreflightCheckResult[],
  { accepted, isStrict, isTargetEmpty, hasTokenAfter }: WarningAcceptance,
): PreflightCheckResult[] {
  const isRoutine = (line: PreflightCheckResult): boolean =>
    isRoutineWarning(line) ||
    line.isExpected === true ||
    (line.name === "token" &&
      isTargetEmpty &&
      (line.reason === "replicated" || (line.reason === "gone" && hasTokenAfter)));
  return lines.filter(
    (line) => line.result !== "pass" && !accepted.includes(line.name) && (isStrict || !isRoutine(line)),
  );
}

export const createMissingAcceptanceError = (missing: readonly PreflightCheckView[]): AppError =>
  createFieldError(
    "accepted",
    `Accept the warnings first. Missing: ${missing.map(formatWarningWithName).join("; ")}. Add these names to "accepted".`,
  );
