import {
  type ArchiveFinding,
  type Inspection,
  type SnapshotMeta,
  toConsulInspectTable,
  type VerifyReport,
} from "#core/engine/archive/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";
import { type TerminalRow, writeTable } from "../terminal/table.ts";
import { writeLoadProblem } from "./load-text.ts";

/** The common parts of the reports for an archive and a bare state.bin. */
export type Inspected = {
  readonly report: Pick<VerifyReport, "ok" | "meta" | "records" | "lastIndex"> & {
    readonly findings: readonly ArchiveFinding[];
    readonly meta: SnapshotMeta | null;
  };
  readonly inspection: Inspection;
};

type Write = (text: string) => Promise<void> | undefined;

/** Prints Consul's own table, followed by more facts. The report must have a meta.json. */
export async function writeInspection(write: Write, inspected: Inspected, kvDetails: boolean): Promise<void> {
  const { report, inspection } = inspected;
  const meta = report.meta === null ? null : { ...report.meta, id: escapeForTerminal(report.meta.id) };
  await write(toConsulInspectTable({ ...report, meta }, escapePrefixNames(inspection), { kvDetails }));
  await write("\n");
  const { unlisted } = inspection.kv;
  if (kvDetails && unlisted.count > 0) {
    await write(` ${formatCountWithNoun(unlisted.count, "key")} in prefixes that are not listed\n\n`);
  }
  await writeTable(write, [" What", "Details"], toFactRows(inspection));
  await writeLoadProblem(write, inspection);
  if (inspection.servers.length === 0) return;
  await write("\n");
  const servers = inspection.servers.map(({ node, address, suffrage, version, id }) =>
    [` ${node ?? "-"}`, address, suffrage, version ?? "-", id].map(escapeForTerminal),
  );
  await writeTable(write, [" Server", "Address", "Suffrage", "Version", "ID"], servers);
}

/** Consul prints prefixes unchanged. Here, a line break in a name could forge a line. */
function escapePrefixNames(inspection: Inspection): Inspection {
  const prefixes = inspection.kv.prefixes.map((entry) => ({
    ...entry,
    prefix: escapeForTerminal(entry.prefix),
  }));
  return { ...inspection, kv: { ...inspection.kv, prefixes } };
}

function toFactRows(inspection: Inspection): TerminalRow[] {
  const { kv, counts } = inspection;
  const formatNames = ({ names, hasMore }: Inspection["datacenters"]) =>
    names.length === 0 ? "-" : escapeForTerminal(names.join(", ")) + (hasMore ? ", …" : "");
  const largest = kv.count === 0 ? "" : `, the largest ${formatBinaryBytes(kv.largestValueBytes)}`;
  return [
    [" Created", inspection.createdAt ?? "-"],
    [" Edition", inspection.edition],
    [" Datacenters", formatNames(inspection.datacenters)],
    [" Server versions", formatNames(inspection.serverVersions)],
    [" Consul versions", formatNames(inspection.consulVersions)],
    [" Cluster ID", escapeForTerminal(inspection.clusterId ?? "-")],
    [
      " Keys",
      `${formatCountWithNoun(kv.count, "key")}, ${formatBinaryBytes(kv.valueBytes)} of values${largest}`,
    ],
    [
      " Catalog",
      [
        formatCountWithNoun(counts.nodes, "node"),
        formatCountWithNoun(counts.services, "service instance"),
        formatCountWithNoun(counts.checks, "check"),
        formatCountWithNoun(counts.sessions, "session"),
      ].join(", "),
    ],
    [
      " ACL",
      [
        formatCountWithNoun(counts.aclTokens, "token"),
        formatCountWithNoun(counts.aclPolicies, "policy", "policies"),
        formatCountWithNoun(counts.aclRoles, "role"),
      ].join(", "),
    ],
    [
      " Mesh",
      [
        formatCountWithNoun(counts.configEntries, "config entry", "config entries"),
        formatCountWithNoun(counts.intentions, "intention"),
        formatCountWithNoun(counts.peerings, "peering"),
      ].join(", "),
    ],
  ];
}
