import { AppError, createConflictError } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PreflightCheckName, PreflightCheckView } from "#core/restore/full/contract.ts";
import { formatWarningWithName, type PreflightCheckResult } from "#core/restore/full/preflight/index.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import type { RestoreCommandOptions } from "./options.ts";

export type RestoreWarning = Pick<PreflightCheckView, "name" | "title" | "detail" | "todo">;

/** Advice for the command line. It replaces a check's own advice where that refers to the web console. */
const todos: Partial<Record<PreflightCheckName, string>> = {
  token: "Restore with a management token, and pass a token from FILE with --token-after.",
  auth_methods:
    'Save each auth method with "consul acl auth-method read" first, and create it again after the restore.',
  age: 'To see what changes, use "snapkeep diff" to compare FILE with a new snapshot.',
  impact: "Snapkeep can't tell which records and workloads the restore removes.",
  node_ids: "This is expected after rebuilding a cluster. Add --repair-nodes to repair the nodes.",
};

/** All checks that didn't pass. A blocker that the command can't be certain of counts as a warning. */
export const selectPreflightWarnings = (lines: readonly PreflightCheckResult[]): RestoreWarning[] =>
  lines
    .filter(({ result }) => result !== "pass")
    .map(({ name, title, detail, todo }) => ({ name, title, detail, todo: todos[name] ?? todo }));

export const formatRestoreWarning = ({ title, detail, todo }: RestoreWarning): string =>
  `${title}: ${ensureFullStop(detail)} ${todo}`;

/**
 * Refuses an archive that Consul can't load. It would crash the leader, then the next leader, and each of
 * them again at every start.
 * @param lines the checks whose blockers are certain.
 * @throws AppError `archive_invalid`
 */
export function assertNoBlockers(lines: readonly PreflightCheckResult[]): void {
  const blockers = lines.filter(({ result }) => result === "block");
  if (blockers.length > 0)
    throw new AppError({
      code: "archive_invalid",
      userMessage: escapeForTerminal(blockers.map(formatRestoreWarning).join(" ")),
    });
}

/** Warnings only stop callers that have asked for it, because a script must not fail at a new one in an emergency. */
export function assertAccepted(
  warnings: readonly RestoreWarning[],
  { isStrict, accepted }: Pick<RestoreCommandOptions, "isStrict" | "accepted">,
): void {
  const unaccepted = warnings.filter(({ name }) => !accepted.includes(name));
  if (isStrict && unaccepted.length > 0)
    throw createConflictError(
      `With --strict, --accept must name all warnings. Missing: ${unaccepted.map(formatWarningWithName).join("; ")}.`,
    );
}
