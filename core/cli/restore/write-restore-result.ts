import { removedUnknownText } from "#core/restore/full/names.ts";
import type { CommandIo } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { describeNodeRepair } from "./nodes.ts";
import type { RestoreCommandOptions } from "./options.ts";
import { type RestoreCommandResult, writeNextSteps } from "./outcome.ts";

/** Prints the result of a restore for a reader. */
export async function writeRestoreResult(
  { out }: CommandIo,
  result: RestoreCommandResult,
  { repair }: RestoreCommandOptions,
): Promise<void> {
  await out.write(`${result.datacenter}: ${result.outcome === "not_sent" ? "not sent" : result.outcome}\n`);
  await out.write(`  ${escapeForTerminal(result.text)}\n`);
  const hasOwnDifferences = result.verdict === "neither" || result.verdict === "snapshot";
  for (const example of hasOwnDifferences ? (result.report?.examples ?? []) : [])
    await out.write(`  ${escapeForTerminal(example)}\n`);
  if (result.outcome === "restored") await out.write(`  ${result.removed?.text ?? removedUnknownText}\n`);
  if (repair !== "no" && result.nodes !== null)
    await out.write(`  ${escapeForTerminal(describeNodeRepair(result.nodes))}\n`);
  await writeNextSteps(out, result.nextSteps);
}
