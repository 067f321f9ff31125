import { findByIdOrName } from "#core/kernel/find-by-id-or-name.ts";
import { readAgentFile } from "#core/runtime/index.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../visible-text.ts";
import { withRecords } from "./with-records.ts";

type Options = { cluster: string; isDry: boolean; mayReduce: boolean; format: "text" | "json" };

/** snapkeep import agent.json: imports the configuration of Consul Enterprise's snapshot agent. */
export async function importAgent(file: string, options: Options, io: CommandIo): Promise<ExitCode> {
  const { isDry, mayReduce, format } = options;
  const writeLine = (json: object, text: string) =>
    io.out.write(`${format === "json" ? JSON.stringify(json) : escapeForTerminal(text)}\n`);
  return withRecords(async (local) => {
    const existingCluster = findByIdOrName(await local.clusters.list(), options.cluster);
    const cluster = existingCluster?.name ?? options.cluster;
    const { settings, lines, leftOut } = readAgentFile(file, cluster, existingCluster);
    for (const line of lines) await writeLine(line, `${line.key}: ${line.verdict}. ${line.text}`);
    // A new cluster has no backups that its first rules could reduce.
    const isAllowed = (reductions: readonly string[]) =>
      mayReduce || existingCluster === undefined || reductions.length === 0;
    const { changes, reductions } = await local.applySettings(
      settings,
      (preview) => !isDry && isAllowed(preview.reductions),
    );
    for (const { setting, before, after } of changes) {
      const text = `${JSON.stringify(before)} → ${JSON.stringify(after)}`;
      await writeLine({ key: setting, verdict: "replaced", text, before, after }, `${setting}: ${text}`);
    }
    if (!isAllowed(reductions)) {
      const effect = `The import would ${reductions.join("; ")}.`;
      await printToStderr(
        io,
        escapeForTerminal(`Nothing was changed. ${effect} To do that, add --reduce-backups.`),
      );
      return exitCodes.found;
    }
    for (const reduction of existingCluster === undefined ? [] : reductions) {
      const text = `Snapkeep ${isDry ? "would" : "will"} ${reduction}.`;
      await writeLine({ key: "backups", verdict: "reduced", text }, `backups: reduced. ${text}`);
    }
    const { addresses = [] } = settings.clusters[0] ?? {};
    const cron = settings.schedules[0]?.cron;
    const summary = `cluster ${cluster} at ${addresses.join(", ")}, ${cron === undefined ? "no schedule" : `schedule ${cron}`}`;
    if (format === "text")
      await io.out.write(`${isDry ? "Would set" : "Set"}: ${escapeForTerminal(summary)}.\n`);
    if (leftOut.length === 0) return exitCodes.fine;
    await printToStderr(
      io,
      `Not imported: ${escapeForTerminal(leftOut.join(", "))}. Set that up before you stop the agent.`,
    );
    return exitCodes.found;
  });
}
