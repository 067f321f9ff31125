import { describeHoldReason } from "#core/backup/destinations/names.ts";
import { findByIdOrName } from "#core/kernel/operations/find-by-id-or-name.ts";
import { parseArguments, parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { destinationCommand } from "../commands/database.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { writeTable } from "../terminal/table.ts";
import { withDatabase } from "./with-database.ts";

/** snapkeep destination list|confirm */
export async function run([action, ...rest]: readonly string[], io: CommandIo): Promise<ExitCode> {
  if (action === "list") return printDestinations(rest, io);
  if (action === "confirm") return confirmDestinationLocation(rest, io);
  throw new UsageError("Use destination list or confirm.");
}

async function printDestinations(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { format } = parseArgumentsWithFormat(args, destinationCommand.actions.list.flags);
  return withDatabase(async (local) => {
    const { destinations } = await local.plan("copies.destinations", {});
    if (format === "json") await writeJson(io, destinations);
    else {
      const rows = destinations.map(({ name, place: location, enabled, hold, counts }) => [
        name,
        location,
        String(counts.good),
        hold === null
          ? enabled
            ? "in use"
            : "disabled"
          : `${describeHoldReason(hold.reason).toLowerCase()}: ${hold.text}`,
      ]);
      await writeTable(io.out.write, ["Name", "Location", "Copies", "State"], rows);
    }
    return exitCodes.fine;
  });
}

async function confirmDestinationLocation(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { positionals } = parseArguments(args, {});
  const [nameOrId = ""] = requirePositionals(positionals, 1, 1, "the destination");
  return withDatabase(async (local) => {
    const { destinations } = await local.plan("copies.destinations", {});
    const match = findByIdOrName(destinations, nameOrId);
    if (match === undefined) throw new UsageError(`No destination named ${nameOrId}.`);
    await local.plan("copies.confirmDestination", { id: match.id });
    await io.out.write(
      `Confirmed the location of ${match.name}. The server checks the copies there and resumes.\n`,
    );
    return exitCodes.fine;
  });
}
