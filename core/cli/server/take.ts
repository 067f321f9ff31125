import { setTimeout as sleep } from "node:timers/promises";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { DatacenterList } from "#core/platform/clusters/contract.ts";
import { parseArguments, parseFormatFlag, requirePositionals } from "../arguments.ts";
import { takeCommand } from "../commands/server.ts";
import { type ExitCode, exitCodes, RequestFailed } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { chooseDatacenter } from "./choose-datacenter.ts";
import { connectToServer, type ServerApi } from "./connect.ts";

const pauseMsMax = 1_000;
/** Long enough for a restart of the server, which then knows the result. */
const unreachedMsMax = 120_000;

/** `snapkeep take`. Only the ID of a good snapshot goes to stdout, so that a script can't continue with another. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals } = parseArguments(args, takeCommand.flags);
  requirePositionals(positionals, 0, 0, "only flags, such as --datacenter NAME");
  const format = parseFormatFlag(values, takeCommand.flags);
  const api = connectToServer(values);
  const list = await api<DatacenterList>("/datacenters");
  const chosen = chooseDatacenter(list, values);
  if (!("datacenter" in chosen)) {
    await printToStderr(
      io,
      escapeForTerminal(`Snapkeep can't reach ${chosen.clusterName}. ${ensureFullStop(chosen.problem)}`),
    );
    return exitCodes.found;
  }
  const { clusterId, datacenter } = chosen;
  const { note, pin } = values;
  const mode = values.stale === true ? "stale" : "consistent";
  const { id } = await api<{ id: string }>("/snapshots", { clusterId, datacenter, mode, note, pin });
  const snapshot = await waitForEnd(api, id, io);
  if (snapshot instanceof RequestFailed) {
    await printToStderr(io, `The result of ${escapeForTerminal(id)} is unknown. ${snapshot.message}`);
    return exitCodes.found;
  }
  const formatDatacenter = createDatacenterLabeler([...list.datacenters, ...list.unreached]);
  const { isGood, text } = judgeSnapshot(snapshot, formatDatacenter(chosen));
  if (format === "json") await io.out.write(`${JSON.stringify(snapshot)}\n`);
  else if (isGood) await io.out.write(`${escapeForTerminal(id)}\n`);
  await io.out.flush();
  await (isGood
    ? io.errors.write(`${escapeForTerminal(text)}\n`)
    : printToStderr(io, escapeForTerminal(text)));
  return isGood ? exitCodes.fine : exitCodes.found;
}

async function waitForEnd(
  api: ServerApi,
  id: string,
  io: CommandIo,
): Promise<SnapshotDetail | RequestFailed> {
  let answeredMs = performance.now();
  let bytes = 0;
  for (let pauseMs = 50; ; pauseMs = Math.min(pauseMs * 2, pauseMsMax)) {
    await sleep(pauseMs);
    try {
      const snapshot = await api<SnapshotDetail>(`/snapshots/${encodeURIComponent(id)}`);
      if (snapshot.state !== "taking") return snapshot;
      answeredMs = performance.now();
      const { bytesDone = bytes, bytesExpected = null } = snapshot.progress ?? {};
      io.progress.add(id, bytesDone - bytes, bytesExpected);
      bytes = bytesDone;
    } catch (error) {
      if (!(error instanceof RequestFailed)) throw error;
      if (!error.isTransient || performance.now() - answeredMs > unreachedMsMax) return error;
    }
  }
}

/** A verified archive that Consul is certain to reject protects no deployment. */
export function judgeSnapshot(
  snapshot: Pick<SnapshotDetail, "id" | "state" | "mode" | "archiveBytes" | "failureText" | "loadProblem">,
  label: string,
): { isGood: boolean; text: string } {
  const { id, state, archiveBytes, failureText, loadProblem } = snapshot;
  const name = `Snapshot ${id} of ${label}`;
  const isStaleOnRequest = state === "stale" && snapshot.mode === "stale";
  if (state !== "verified" && !isStaleOnRequest)
    return { isGood: false, text: `${name} isn't good (${state}). ${failureText ?? ""}`.trim() };
  const size = formatByteSize(archiveBytes ?? 0);
  const text = isStaleOnRequest
    ? `${name} is stale, ${size}. The archive is intact, but may lack recent writes.`
    : `${name} is verified, ${size}.`;
  if (loadProblem === null) return { isGood: true, text };
  const { isCertain, title, detail, todo } = loadProblem;
  return { isGood: !isCertain, text: [text, ...[title, detail, todo].map(ensureFullStop)].join(" ") };
}
