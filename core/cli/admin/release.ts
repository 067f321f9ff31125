import type { KeptList } from "#core/backup/retention/contract.ts";
import { formatByteSize, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { releaseCommand } from "../commands/database.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { writeTable } from "../terminal/table.ts";
import { withDatabase } from "./with-database.ts";

/** snapkeep release */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, releaseCommand.flags);
  requirePositionals(positionals, 0, 0, "none");
  return withDatabase(async (local) => {
    const keptSnapshots = await local.plan("retention.kept", {});
    const isReleased = values.yes === true && keptSnapshots.count > 0;
    if (isReleased) await local.plan("retention.releaseKept", {});
    if (format === "json") await writeJson(io, { ...keptSnapshots, isReleased });
    else await printKeptSnapshots(keptSnapshots, isReleased, io);
    return exitCodes.fine;
  });
}

async function printKeptSnapshots({ count, bytes, rows }: KeptList, isReleased: boolean, { out }: CommandIo) {
  if (count === 0) return out.write("No snapshots are kept beyond the retention rules.\n");
  const cells = rows.map((row) => [
    row.id,
    row.clusterName,
    row.datacenter ?? "",
    row.takenAt,
    formatByteSize(row.bytes),
    row.reason,
  ]);
  await writeTable(out.write, ["ID", "Cluster", "Datacenter", "Taken", "Size", "Reason"], cells);
  const summary = `${formatCountWithNoun(count, "snapshot")} (${formatByteSize(bytes)})`;
  return out.write(
    isReleased ? `Released ${summary}.\n` : `To release ${summary}, run snapkeep release --yes.\n`,
  );
}
