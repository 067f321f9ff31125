import type {
  DatacenterLosses,
  ListedLoss,
  MissingPath,
  SnapshotChange,
} from "#core/inspect/changes/contract.ts";
import { describeExistingKeys, formatLossCounts, formatRecordNames } from "#core/inspect/changes/names.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { createLabelerForClusters } from "#core/kernel/text/datacenter-label.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { changesCommand } from "../commands/database.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { writeTable } from "../terminal/table.ts";
import { withDatabase } from "./with-database.ts";

/** `snapkeep changes`: the changes from snapshot to snapshot. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, changesCommand.flags);
  requirePositionals(positionals, 0, 0, "only flags, such as --datacenter NAME");
  const { since = "24h", datacenter } = values;
  return withDatabase(async (local) => {
    await local.assertDatacenter(datacenter);
    const rows: SnapshotChange[] = [];
    let waiting = 0;
    let cursor: string | undefined;
    do {
      const page = await local.execute("changes.list", { since, datacenter, cursor, limit: 200 });
      rows.push(...page.rows);
      waiting = page.waiting;
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
    const changedDatacenters = new Map(
      rows.map(({ clusterId, datacenter }) => [
        toScopeKey({ clusterId, datacenter }),
        { clusterId, datacenter },
      ]),
    );
    const formatDatacenter = createLabelerForClusters(await local.clusters.list());
    const missing: (MissingPath & { datacenter: string })[] = [];
    const missingRows: string[][] = [];
    for (const dc of changedDatacenters.values()) {
      const page = await local.execute("changes.list", { ...dc, since, limit: 1 });
      for (const path of page.missing?.places ?? []) {
        missing.push({ datacenter: dc.datacenter, ...path });
        missingRows.push(toMissingCells(path, formatDatacenter(dc)));
      }
    }
    const { datacenters } = await local.execute("losses.list", { datacenter });
    const losses = datacenters.flatMap((dc) => dc.losses);
    const checks = datacenters.map(({ clusterId, datacenter, check }) => ({
      clusterId,
      datacenter,
      ...check,
    }));
    const write = io.out.write;
    if (format === "json") await writeJson(io, { rows, waiting, missing, losses, checks });
    else {
      await writeTable(
        write,
        columns,
        rows.map((row) => toChangeCells(row, formatDatacenter(row))),
      );
      if (losses.length > 0) {
        await write("\nLosses\n");
        await writeTable(
          write,
          lossColumns,
          losses.flatMap((loss) => toLossRows(loss, formatDatacenter(loss))),
        );
      }
      if (missing.length > 0) {
        await write("\nRemoved and still missing in the latest snapshot\n");
        await writeTable(write, missingColumns, missingRows);
      }
    }
    if (waiting > 0)
      await io.errors.write(
        `${formatCountWithNoun(waiting, "snapshot hasn't", "snapshots haven't")} been compared yet.\n`,
      );
    for (const line of datacenters.flatMap((dc) => describeIncompleteCheck(dc, formatDatacenter(dc))))
      await io.errors.write(`${line}\n`);
    const hasNoChanges =
      waiting === 0 && rows.every(({ added, changed, removed }) => added + changed + removed === 0);
    return values["exit-code"] === true && !hasNoChanges ? exitCodes.found : exitCodes.fine;
  });
}

const columns = ["Taken, UTC", "Since", "Datacenter", "Added", "Changed", "Removed", "Keys removed from"];
const missingColumns = ["Datacenter", "Keys", "Last in", "Taken, UTC", "Folder or key"];
const formatMinute = (iso: string): string => iso.slice(0, 16).replace("T", " ");

function toChangeCells(
  { takenAt, before, added, changed, removed, removedFrom }: SnapshotChange,
  label: string,
) {
  const counts = [added, changed, removed].map(String);
  const keyPaths = removedFrom.map(({ text }) => (text === "" ? "all keys" : escapeForTerminal(text)));
  return [
    formatMinute(takenAt),
    before === null ? "first" : formatMinute(before.takenAt),
    escapeForTerminal(label),
    ...counts,
    keyPaths.join(", "),
  ];
}

function toMissingCells({ keys, of, last, text }: MissingPath, label: string) {
  const keyPath = text === "" ? "all keys" : escapeForTerminal(text);
  return [escapeForTerminal(label), `${keys} of ${of}`, last.snapshotId, formatMinute(last.takenAt), keyPath];
}

const lossColumns = ["Datacenter", "Missing", "First seen, UTC", "Last in", "Folder, key or names"];

function toLossRows({ parts, firstSeenAt, snapshot }: ListedLoss, label: string): string[][] {
  return parts.map((part) => {
    const location =
      part.place === null ? formatRecordNames(part).slice(0, 3).join(", ") : part.place.text || "all keys";
    return [
      escapeForTerminal(label),
      describeExistingKeys([part]) || formatLossCounts([part]),
      formatMinute(firstSeenAt),
      snapshot?.snapshotId ?? "",
      escapeForTerminal(location),
    ];
  });
}

function describeIncompleteCheck({ check }: Pick<DatacenterLosses, "check">, label: string): string[] {
  return check.problem === null
    ? []
    : [
        `The check for deleted keys in ${escapeForTerminal(label)} is incomplete. ${escapeForTerminal(check.problem)}`,
      ];
}
