import { type ExitCode, exitCodes } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { checkAndOptionallyRepairNodes, describeNodeRepair, readNodesBefore } from "./nodes.ts";
import type { RestoreCommandOptions } from "./options.ts";
import { formatNextStep, writeNextSteps } from "./outcome.ts";
import type { RestoreTarget } from "./target.ts";

/** `snapkeep restore --repair-only FILE`: repairs the nodes after an earlier restore of FILE, and sends no archive. */
export async function runRepairOnly(
  {
    options,
    archive,
    target,
  }: { options: RestoreCommandOptions; archive: ArchiveFile; target: RestoreTarget },
  { out }: CommandIo,
): Promise<ExitCode> {
  const { client, datacenter } = target;
  const connection = { client, datacenter, token: undefined };
  const { nodes, steps } = await checkAndOptionallyRepairNodes(
    connection,
    await readNodesBefore(archive, connection),
    options,
  );
  const nextSteps = steps.map(formatNextStep);
  if (options.format === "json")
    await out.write(`${JSON.stringify({ file: archive.name, datacenter, nodes, nextSteps })}\n`);
  else {
    await out.write(`${datacenter}: ${escapeForTerminal(describeNodeRepair(nodes))}\n`);
    await writeNextSteps(out, nextSteps);
  }
  return nodes.problem === null ? exitCodes.fine : exitCodes.found;
}
