import { tryParseInput } from "#core/kernel/operations/parse-input.ts";
import { evidenceInput } from "#core/monitoring/evidence/contract.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { evidenceCommand } from "../commands/database.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { withDatabase } from "./with-database.ts";

/** snapkeep evidence --from 2026-10-01 --to 2026-12-31 > report.html */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, evidenceCommand.flags);
  requirePositionals(positionals, 0, 0, "only flags, such as --cluster NAME");
  const { cluster: nameOrId, json: _, ...rest } = values;
  return withDatabase(async (local) => {
    const cluster = nameOrId === undefined ? undefined : await local.clusters.findByNameOrId(nameOrId);
    if (nameOrId !== undefined && cluster === undefined)
      throw new UsageError(`No cluster named ${nameOrId}.`);
    const input = tryParseInput(evidenceInput, { ...rest, format, clusterId: cluster?.id });
    if (input.fault !== null)
      throw new UsageError(`--${input.fault.path[0] ?? "from"}: ${input.fault.words}.`);
    await local.assertDatacenter(rest.datacenter, cluster?.id);
    const { content, sha256 } = await local.execute("evidence.report", input.data);
    await io.out.write(content);
    await io.errors.write(`SHA-256 ${sha256}\n`);
    return exitCodes.fine;
  });
}
