import { AppError, createConflictError } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PreflightCheckName, PreflightCheckView } from "#core/restore/full/contract.ts";
import {
  findStoppingWarnings,
  formatWarningWithName,
  type PreflightCheckResult,
} from "#core/restore/full/preflight/index.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import type { RestoreCommandOptions } from "./options.ts";

export type RestoreWarning = Pick<PreflightCheckView, "name" | "title" | "detail" | "todo">;

/** What decides which warnings need a name. */
export type WarningFacts = {
  /** The results of the checks. */
  lines: PreflightCheckResult[];
  isTargetEmpty: boolean;
  /** The archive contains the token of --token-after. */
  hasTokenAfter: boolean;
  /** --rollback is set, and the archive was taken of this datacenter within the last day. */
  isRollback: boolean;
};

/** Advice for the command line. It replaces a check's own advice where that refers to the web console. */
const todos: Partial<Record<PreflightCheckName, string>> = {
  token: "Restore with a management token, and pass a token from FILE with --token-after.",
  auth_methods:
    'Save each auth method with "consul acl auth-method read" first, and create it again after the restore.',
  age: 'To see what changes, use "snapkeep diff" to compare FILE with a new snapshot.',
  origin: "Check the file and CONSUL_HTTP_ADDR. This is expected after rebuilding a cluster.",
  impact: "Snapkeep can't tell which records and workloads the restore removes.",
  node_ids: "This is expected after rebuilding a cluster. Add --repair-nodes to repair the nodes.",
};

const tokenAfterTodo = "FILE has the token of --token-after, so use that one after the restore.";

/** All checks that didn't pass. A blocker that the command can't be certain of counts as a warning. */
export const selectPreflightWarnings = ({
  lines,
  hasTokenAfter,
}: Pick<WarningFacts, "lines" | "hasTokenAfter">): RestoreWarning[] =>
  lines
    .filter(({ result }) => result !== "pass")
    .map(({ name, title, detail, todo }) => ({
      name,
      title,
      detail,
      todo: name === "token" && hasTokenAfter ? tokenAfterTodo : (todos[name] ?? todo),
    }));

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
    throw new AppError("archive_invalid", escapeForTerminal(blockers.map(formatRestoreWarning).join(" ")));
}

/**
 * The warnings that the user still has to accept. A rollback restores what the datacenter had, and is urgent, so only the
 * tokens that were revoked after its restore stop it.
 */
export function findWarningsToAccept(
  { lines, isTargetEmpty, hasTokenAfter, isRollback }: WarningFacts,
  { isStrict, accepted }: Pick<RestoreCommandOptions, "isStrict" | "accepted">,
): PreflightCheckResult[] {
  const relevantLines =
    isRollback && !isStrict ? lines.filter(({ name }) => name === "deleted_tokens") : lines;
  return findStoppingWarnings(relevantLines, { accepted, isStrict, isTargetEmpty, hasTokenAfter });
}

/** Names the whole flag, so that it can replace the one that the user has given. */
export function createUnacceptedWarningsError(
  missing: readonly PreflightCheckResult[],
  { accepted }: Pick<RestoreCommandOptions, "accepted">,
): AppError {
  const names = new Set([...accepted, ...missing.map(({ name }) => name)]);
  return createConflictError(
    escapeForTerminal(
      `Accept the warnings first. Missing: ${missing.map(formatWarningWithName).join("; ")}. To restore anyway, use --accept ${[...names].join(",")} in the same command.`,
    ),
  );
}
