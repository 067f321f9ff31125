import { formatCount } from "#core/kernel/text/format-text.ts";
import type { TempConsulReport, TempConsulResult } from "#core/restore/temp-consul/index.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { writeTable } from "../terminal/table.ts";

/** The result of `snapkeep drill`, also its JSON. */
export type DrillCommandResult = TempConsulResult & {
  readonly file: string;
  readonly consulVersion: string;
  /** null if the archive doesn't contain the version of its servers, or contains several. */
  readonly sameVersion: boolean | null;
};

type Write = (text: string) => Promise<void> | undefined;

const verdicts = {
  passed: "proven",
  differs: "not proven, differences found",
  failed: "not proven",
} as const;

export async function printDrillResult(write: Write, drillResult: DrillCommandResult): Promise<void> {
  const { report } = drillResult;
  await write(
    `${escapeForTerminal(drillResult.file)}: ${verdicts[drillResult.outcome]}\n  ${escapeForTerminal(drillResult.text)}\n`,
  );
  await write(`  ${describeVersions(drillResult)}\n`);
  await write(`  ${describeDurations(drillResult, report)}\n`);
  if (report === null) return;
  await write(`  ${report.sampledEqual} of ${report.sampledKeys} sampled keys match\n`);
  for (const { act, text } of report.byConsul)
    if (act === "migrated") await write(`  ${escapeForTerminal(text)}\n`);
  for (const example of report.examples) await write(`  ${escapeForTerminal(example)}\n`);
  await write("\n");
  const rows = report.kinds.map((kind) => [
    `  ${kind.typeName}`,
    kind.kind,
    ...[
      kind.wanted,
      kind.found,
      kind.equal,
      kind.migrated,
      kind.moved,
      kind.writtenSince,
      kind.lost,
      kind.unexplained,
    ].map(formatCount),
  ]);
  const headings = [
    "ARCHIVE",
    "CONSUL",
    "EQUAL",
    "MIGRATED",
    "BY CONSUL",
    "WRITTEN SINCE",
    "LOST",
    "UNEXPLAINED",
  ];
  await writeTable(write, ["  TYPE", "KIND", ...headings], rows);
}

function describeVersions({ consulVersion, archiveVersions, sameVersion }: DrillCommandResult): string {
  const takenBy =
    archiveVersions.length === 0 ? "an unknown version" : escapeForTerminal(archiveVersions.join(", "));
  const text = `Tested with Consul ${consulVersion}; snapshot taken by ${takenBy}`;
  return sameVersion === false ? `${text} (different version)` : text;
}

function describeDurations({ durationMs }: DrillCommandResult, report: TempConsulReport | null): string {
  const formatSeconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
  if (report === null) return `${formatSeconds(durationMs)} in total`;
  const { startMs, restoreMs, compareMs } = report;
  return `${formatSeconds(durationMs)} in total: start ${formatSeconds(startMs)}, restore ${formatSeconds(restoreMs)}, compare ${formatSeconds(compareMs)}`;
}
