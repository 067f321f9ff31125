import type { FolderChanges, FolderLog } from "#core/restore/folders/contract.ts";
import { nowStepId } from "#core/restore/folders/names.ts";
import { parseArgumentsWithFormat } from "../arguments.ts";
import { logCommand } from "../commands/server.ts";
import { type ExitCode, exitCodes, RequestFailed } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { chooseFolderDatacenter } from "./choose-datacenter.ts";
import { connectToServer } from "./connect.ts";
import { requireFolderArguments } from "./folder-text.ts";
import { createLogFormatter, describeLogEnd } from "./log-text.ts";
import { retryWhileBusy } from "./waiting.ts";

type ReadPage = (position: { step?: string; cursor?: string }) => Promise<FolderLog>;

/** `snapkeep log`. Secrets inside values are always redacted, because a pipeline's log is widely read. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values: flags, positionals, format } = parseArgumentsWithFormat(args, logCommand.flags);
  const [folder = ""] = requireFolderArguments(positionals, 1);
  const isJson = format === "json";
  const { since = "24h", values = false } = flags;
  const api = connectToServer(flags);
  const input = {
    ...(await chooseFolderDatacenter(api, flags)),
    folder,
    since,
    values,
    masked: true,
    limit: 200,
  };
  const readPage: ReadPage = (position) => {
    const fields = Object.entries({ ...input, ...position }).filter(([, value]) => value !== undefined);
    const query = new URLSearchParams(fields.map(([name, value]) => [name, String(value)]));
    return retryWhileBusy(io, () => api<FolderLog>(`/folders/log?${query}`));
  };
  const { formatPage, formatStart } = createLogFormatter(Date.now());
  let log: FolderLog | null = null;
  do {
    const page: FolderLog = await readPage(log?.nextCursor ? { cursor: log.nextCursor } : {});
    if (flags.all === true) await addRemainingKeys(page, readPage);
    if (!isJson) for (const line of formatPage(page)) await io.out.write(`${line}\n`);
    await io.out.flush();
    log = log === null ? page : joinPages(log, page);
  } while (log.nextCursor !== null);
  if (!isJson) for (const line of formatStart(log)) await io.out.write(`${line}\n`);
  await io.out.flush();
  if (isJson) await writeJson(io, log);
  else await io.errors.write(`${describeLogEnd(log, since)}\n`);
  return exitCodes.fine;
}

const joinPages = (log: FolderLog, page: FolderLog): FolderLog => ({
  ...page,
  now: log.now,
  rows: [...log.rows, ...page.rows],
  snapshots: log.snapshots + page.snapshots,
  unchecked: log.unchecked + page.unchecked,
});

async function addRemainingKeys({ now, rows }: FolderLog, readPage: ReadPage): Promise<void> {
  async function completeStep(step: string, changes: FolderChanges): Promise<void> {
    while (changes.keysCursor !== null) {
      const page = await readPage({ step, cursor: changes.keysCursor });
      const more = page.now ?? page.rows.find((row) => row.type === "snapshot");
      const problem = page.now?.problem ?? "";
      if (more === undefined || problem !== "")
        throw new RequestFailed(escapeForTerminal(`Could not list all keys. ${problem}`), false);
      changes.keys.push(...more.keys);
      changes.keysCursor = more.keysCursor;
      changes.valuesProblem ??= more.valuesProblem;
    }
  }
  if (now !== null) await completeStep(nowStepId, now);
  for (const row of rows) if (row.type === "snapshot") await completeStep(row.id, row);
}
