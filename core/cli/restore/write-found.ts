import { removedUnknownText } from "#core/restore/full/names.ts";
import type { CommandIo } from "../io.ts";
import { visible } from "../visible-text.ts";
import { repairText } from "./nodes.ts";
import type { RestoreOptions } from "./options.ts";
import { type RestoreFound, writeNextSteps } from "./outcome.ts";

/** Prints the result of a restore for a reader. */
export async function writeFound(
  { out }: CommandIo,
  found: RestoreFound,
  { repair }: RestoreOptions,
): Promise<void> {
  await out.write(`${found.datacenter}: ${found.outcome === "not_sent" ? "not sent" : found.outcome}\n`);
  await out.write(`  ${visible(found.text)}\n`);
  for (const example of found.verdict === "neither" ? (found.report?.examples ?? []) : [])
    await out.write(`  ${visible(example)}\n`);
  if (found.outcome === "restored") await out.write(`  ${found.removed?.text ?? removedUnknownText}\n`);
  if (repair !== "no" && found.nodes !== null) await out.write(`  ${visible(repairText(found.nodes))}\n`);
  await writeNextSteps(out, found.nextSteps);
}
