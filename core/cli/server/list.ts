import type { SnapshotPage, SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { isArchiveMissing, snapshotStates } from "#core/backup/snapshots/names.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import type { ClusterList, DatacenterList } from "#core/platform/clusters/contract.ts";
import {
  parseArgumentsWithFormat,
  parseChoiceFlag,
  parseWholeNumberFlag,
  requirePositionals,
} from "../arguments.ts";
import { listCommand } from "../commands/server.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { type TerminalRow, writeTable } from "../terminal/table.ts";
import { readClusterId } from "./choose-datacenter.ts";
import { connectToServer, type ServerApi } from "./connect.ts";

const pageRowsMax = 200;
const headings = ["ID", "Taken, UTC", "Cluster", "Datacenter", "State", { right: "Size" }, "Note"];

/** `snapkeep list` */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, listCommand.flags);
  requirePositionals(positionals, 0, 0, "only flags, such as --datacenter NAME");
  const limit = parseWholeNumberFlag("limit", values.limit, [1, 999_999]) ?? 20;
  const query = new URLSearchParams();
  if (values.state !== undefined)
    query.set("state", parseChoiceFlag("state", values.state, snapshotStates, "verified"));
  if (values.datacenter !== undefined) query.set("datacenter", values.datacenter.trim());
  const api = connectToServer(values);
  if (values.cluster !== undefined) query.set("clusterId", await readClusterId(api, values.cluster));
  const rows: SnapshotRow[] = [];
  let page: SnapshotPage;
  do {
    query.set("limit", String(Math.min(pageRowsMax, limit - rows.length)));
    page = await api<SnapshotPage>(`/snapshots?${query}`);
    rows.push(...page.rows);
    query.set("cursor", page.nextCursor ?? "");
  } while (page.nextCursor !== null && rows.length < limit);
  if (rows.length === 0) await assertKnownDatacenter(api, query);
  if (format === "json") await writeJson(io, rows);
  else if (rows.length === 0) await io.errors.write("No snapshots found.\n");
  else await writeTable(io.out.write, headings, (await withCurrentClusterNames(api, rows)).map(toCells));
  if (page.nextCursor !== null && values.limit === undefined)
    await io.errors.write(`These are the latest ${rows.length} of ${page.total}. For more, use --limit.\n`);
  return exitCodes.fine;
}

/** A datacenter that is gone is still known by its snapshots, in any state. @throws UsageError */
async function assertKnownDatacenter(api: ServerApi, query: URLSearchParams): Promise<void> {
  const clusterId = query.get("clusterId");
  const name = query.get("datacenter");
  if (name === null) return;
  const inAnyState = new URLSearchParams({ datacenter: name, limit: "1", ...(clusterId && { clusterId }) });
  if ((await api<SnapshotPage>(`/snapshots?${inAnyState}`)).rows.length > 0) return;
  const { datacenters } = await api<DatacenterList>("/datacenters");
  const datacenterNames = datacenters
    .filter((dc) => clusterId === null || dc.clusterId === clusterId)
    .map(({ datacenter }) => datacenter);
  if (datacenterNames.includes(name)) return;
  const choices = [...new Set(datacenterNames)].join(", ") || "none yet";
  throw new UsageError(escapeForTerminal(`No datacenter named ${name}. Datacenters: ${choices}.`));
}

/** A row has the name that its cluster had then. */
async function withCurrentClusterNames(api: ServerApi, rows: readonly SnapshotRow[]): Promise<SnapshotRow[]> {
  const { clusters } = await api<ClusterList>("/clusters");
  const names = new Map<string | null, string>(clusters.map(({ id, name }) => [id, name]));
  return rows.map((row) => ({ ...row, clusterName: names.get(row.clusterId) ?? row.clusterName }));
}

function toCells(row: SnapshotRow): TerminalRow {
  const state = [
    isArchiveMissing(row) ? "missing" : row.state,
    ...(row.loadProblem === null ? [] : [row.loadProblem.isCertain ? "can't be loaded" : "may not load"]),
    ...(row.pinned ? ["pinned"] : []),
  ];
  const takenAt = row.takenAt.slice(0, 19).replace("T", " ");
  return [
    ...[row.id, takenAt, row.clusterName, row.datacenter ?? "", state.join(", ")].map((text) =>
      escapeForTerminal(text),
    ),
    { right: row.archiveBytes === null ? "" : formatByteSize(row.archiveBytes) },
    escapeForTerminal(row.note),
  ];
}
