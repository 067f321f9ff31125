import { readSecretFile } from "#core/kernel/files/secret-file.ts";
import { formatOrList } from "#core/kernel/text/format-text.ts";
import { preflightNames } from "#core/restore/full/names.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { restoreCommand } from "../commands/files.ts";
import { UsageError } from "../exit.ts";
import { assertSourceFlagsHaveLatest, type SourceFlags } from "../sources/find-archive.ts";
import { hasTerminal } from "../terminal/ask.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

export type RestoreCommandOptions = {
  readonly name: string;
  readonly source: SourceFlags;
  /** null: the datacenter of the connected agent. */
  readonly datacenter: string | null;
  /** null: ask the user. */
  readonly confirm: string | null;
  readonly withoutSafety: string | null;
  readonly safetyFile: string | null;
  /** For the comparison afterwards, if the current token no longer exists. */
  readonly tokenAfter: string | null;
  /** Whether nodes with old addresses are repaired: after the restore, or without one. */
  readonly repair: "no" | "afterwards" | "only";
  readonly endSessions: boolean;
  /** Whether `accepted` must also name the routine warnings. */
  readonly isStrict: boolean;
  /** The user says that the file is the safety snapshot of the last restore. */
  readonly isRollback: boolean;
  readonly accepted: readonly string[];
  readonly format: "pretty" | "json";
};

/** @throws UsageError or AppError before anything is read or requested */
export function readRestoreOptions(args: readonly string[]): RestoreCommandOptions {
  // Accepts a single dash, like Consul's own command line.
  const normalizedArgs = args.map((arg) => arg.replace(/^-(dc|datacenter)(?==|$)/, "--$1"));
  const { values, positionals, format } = parseArgumentsWithFormat(normalizedArgs, restoreCommand.flags);
  const [name = ""] = requirePositionals(positionals, 1, 1, "one FILE");
  if (name === "-") throw new UsageError("restore can't read FILE from a pipe. Save it to a file first.");
  if (values.dc !== undefined && values.dc !== (values.datacenter ?? values.dc))
    throw new UsageError("Use either --datacenter or --dc, not both.");
  const confirm = values.confirm ?? null;
  const afterwards = values["repair-nodes"] === true ? "afterwards" : "no";
  const repair = values["repair-only"] === true ? "only" : afterwards;
  const endSessions = values["end-sessions"] === true;
  if (endSessions && repair === "no")
    throw new UsageError("--end-sessions requires --repair-nodes or --repair-only.");
  if (confirm === null && repair !== "only" && !hasTerminal())
    throw new UsageError("No terminal available. Use --confirm with the name of the datacenter to restore.");
  const withoutSafety = values["without-safety"]?.trim() ?? null;
  if (withoutSafety === "") throw new UsageError("--without-safety requires a reason.");
  if (withoutSafety !== null && values["safety-out"] !== undefined)
    throw new UsageError("Use either --safety-out or --without-safety, not both.");
  const tokenFile = values["token-after"];
  if (repair === "only" && tokenFile !== undefined)
    throw new UsageError(
      "--repair-only uses the token in CONSUL_HTTP_TOKEN or CONSUL_HTTP_TOKEN_FILE, not --token-after.",
    );
  assertSourceFlagsHaveLatest([name], { in: values.in, cluster: values.cluster });
  const datacenter = values.datacenter ?? values.dc;
  return {
    name,
    source: { ...values, datacenter: datacenter ?? values.confirm },
    datacenter: datacenter ?? null,
    confirm,
    withoutSafety,
    safetyFile: values["safety-out"] ?? null,
    tokenAfter:
      tokenFile === undefined ? null : readSecretFile("--token-after", tokenFile, { isToken: true }),
    repair,
    endSessions,
    isStrict: values.strict === true,
    isRollback: values.rollback === true,
    accepted: parseAcceptedWarnings(values.accept),
    format,
  };
}

function parseAcceptedWarnings(accept = ""): string[] {
  const accepted = accept.split(/[\s,]+/).filter((name) => name !== "");
  const unknownName = accepted.find((name) => !preflightNames.some((checkName) => checkName === name));
  if (unknownName !== undefined)
    throw new UsageError(
      `Unknown warning '${escapeForTerminal(unknownName)}'. Use ${formatOrList(preflightNames)}.`,
    );
  return accepted;
}
