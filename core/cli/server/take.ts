import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { noteCharsMax } from "#core/backup/snapshots/names.ts";
import { shortenText } from "#core/kernel/text/clean-text.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { FolderSnapshot } from "#core/restore/folders/contract.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { takeCommand } from "../commands/server.ts";
import { type ExitCode, exitCodes, RequestFailed, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr, writeJson } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import {
  chooseFolderDatacenter,
  type DatacenterFlags,
  describeUnreachedCluster,
  readDatacenterChoice,
} from "./choose-datacenter.ts";
import { connectToServer, type ServerApi } from "./connect.ts";
import { formatFolderDatacenter } from "./folder-text.ts";
import { pollUntilEnded, retryDuringOutage, retryWhileBusy } from "./waiting.ts";

type TakeFlags = DatacenterFlags & {
  note?: string;
  folder?: string;
  pin?: boolean;
  stale?: boolean;
};
/** With `failure`, the result is unknown. Without `snapshot`, none was started. */
type Taken =
  { id: string; failure: RequestFailed } | { id?: string; snapshot?: object; isGood: boolean; text: string };

/** `snapkeep take`. Only the ID of a good snapshot goes to stdout, so that a script can't continue with another. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, takeCommand.flags);
  requirePositionals(positionals, 0, 0, "only flags, such as --datacenter NAME");
  const api = connectToServer(values);
  const isForFolder = api.hasFolderToken() || values.folder !== undefined;
  const taken = await (isForFolder ? takeForFolderDespiteRestart : takeAndWait)(api, values, io);
  if ("failure" in taken) {
    await printToStderr(
      io,
      `The result of ${escapeForTerminal(taken.id)} is unknown. ${taken.failure.message}`,
    );
    return exitCodes.found;
  }
  const { id = "", snapshot, isGood, text } = taken;
  if (format === "json" && snapshot !== undefined) await writeJson(io, snapshot);
  else if (isGood) await io.out.write(`${escapeForTerminal(id)}\n`);
  await io.out.flush();
  await (isGood
    ? io.errors.write(`${escapeForTerminal(text)}\n`)
    : printToStderr(io, escapeForTerminal(text)));
  return isGood ? exitCodes.fine : exitCodes.found;
}

async function takeAndWait(api: ServerApi, flags: TakeFlags, io: CommandIo): Promise<Taken> {
  const { list, chosen } = await readDatacenterChoice(api, flags);
  if (!("datacenter" in chosen)) return { isGood: false, text: describeUnreachedCluster(chosen) };
  const { clusterId, datacenter } = chosen;
  const { pin } = flags;
  const note = shortenText(flags.note?.trim() ?? "", noteCharsMax);
  const mode = flags.stale === true ? "stale" : "consistent";
  const { id } = await api<{ id: string }>("/snapshots", { clusterId, datacenter, mode, note, pin });
  const snapshot = await waitForEnd(api, id, io);
  if (snapshot instanceof RequestFailed) return { id, failure: snapshot };
  const formatDatacenter = createDatacenterLabeler([...list.datacenters, ...list.unreached]);
  return { id, snapshot, ...judgeSnapshot(snapshot, formatDatacenter(chosen)) };
}

function waitForEnd(api: ServerApi, id: string, io: CommandIo): Promise<SnapshotDetail | RequestFailed> {
  let bytes = 0;
  return pollUntilEnded(async () => {
    const snapshot = await api<SnapshotDetail>(`/snapshots/${encodeURIComponent(id)}`);
    if (snapshot.state !== "taking") return snapshot;
    const { bytesDone = bytes, bytesExpected = null } = snapshot.progress ?? {};
    io.progress.add(id, bytesDone - bytes, bytesExpected);
    bytes = bytesDone;
    return null;
  });
}

/** A restart forgets a shared snapshot that hasn't started, so this asks a second time. */
async function takeForFolderDespiteRestart(api: ServerApi, flags: TakeFlags, io: CommandIo): Promise<Taken> {
  const take = (): Promise<Taken> => retryDuringOutage(io, () => takeForFolder(api, flags, io));
  const taken = await take();
  return "failure" in taken && !taken.failure.isTransient ? take() : taken;
}

/** The caller only learns the state and the time of its snapshot. */
async function takeForFolder(api: ServerApi, flags: TakeFlags, io: CommandIo): Promise<Taken> {
  if (flags.pin === true || flags.stale === true)
    throw new UsageError(
      `${flags.folder === undefined ? "A folder's token" : "A snapshot for a folder"} can't use --pin or --stale.`,
    );
  const input = { ...(await chooseFolderDatacenter(api, flags)), note: flags.note, folder: flags.folder };
  const { id } = await retryWhileBusy(io, () => api<{ id: string }>("/folders/snapshots", input));
  let hasWaited = false;
  const snapshot = await pollUntilEnded(async () => {
    const current = await api<FolderSnapshot>(`/folders/snapshots/${encodeURIComponent(id)}`);
    if (current.state === "waiting" && !hasWaited) {
      hasWaited = true;
      await printToStderr(
        io,
        "Tokens have asked for many snapshots. Waiting up to 30 seconds for a shared one.",
      );
      await io.errors.flush();
    }
    return current.state === "waiting" || current.state === "taking" ? null : current;
  });
  if (snapshot instanceof RequestFailed) return { id, failure: snapshot };
  const { state, failureText } = snapshot;
  const name = `Snapshot ${id} of ${formatFolderDatacenter(snapshot)}`;
  const isGood = state === "verified";
  const text = isGood ? `${name} is verified.` : `${name} isn't good (${state}). ${failureText ?? ""}`.trim();
  return { id, snapshot, isGood, text };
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
