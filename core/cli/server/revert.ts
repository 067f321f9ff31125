import { foldersMax } from "#core/kernel/consul/key-folders.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import { parseAgeMs } from "#core/kernel/time/age.ts";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { isRevertRefused } from "#core/restore/folders/names.ts";
import { countWrites, selectionsMax } from "#core/restore/partial/names.ts";
import { parseArgumentsWithFormat, parseChoiceFlag } from "../arguments.ts";
import { revertCommand } from "../commands/server.ts";
import { type ExitCode, exitCodes, RequestFailed, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr, writeJson } from "../io.ts";
import { askOnTerminal, hasTerminal } from "../terminal/ask.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { chooseFolderDatacenter, type DatacenterFlags } from "./choose-datacenter.ts";
import { connectToServer, type ServerApi } from "./connect.ts";
import {
  describeUnprintedKeys,
  formatFolderDatacenter,
  formatKeyInFolder,
  printedKeysMax,
  requireFolderArguments,
} from "./folder-text.ts";
import { pollUntilEnded, retryDuringOutage, retryWhileBusy } from "./waiting.ts";

type Session = { api: ServerApi; io: CommandIo };
type PlanRequest = { folders: string[]; to: string; only: string[] | undefined; needsAllKeys: boolean };
type ApplyFlags = { reason: string; yes: boolean; accepted: string[] };
type RevertEnd = { revert: FolderRevert; code: ExitCode; text: string };

const signs = { create: "+", update: "~", delete: "-", unchanged: " " };

const toRevertPath = (id: string): string => `/folders/reverts/${encodeURIComponent(id)}`;

/** `snapkeep revert`. Its exit code is only 0 if Snapkeep has listed the whole folder, and found no difference. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, revertCommand.flags);
  const beforeOnly = args.slice(
    0,
    args.findIndex((arg) => arg.startsWith("--only")),
  );
  if (values.only && positionals[1]?.endsWith("/") && beforeOnly.includes(positionals[1]))
    throw new UsageError("--only needs a single folder.");
  const only = values.only && [...values.only, ...positionals.splice(1)];
  if (only !== undefined && only.length > selectionsMax)
    throw new UsageError(`--only takes up to ${selectionsMax} keys.`);
  const folders = requireFolderArguments(positionals, foldersMax);
  const isJson = format === "json";
  const { to = "", reason = "", yes = false } = values;
  if (to.trim() === "")
    throw new UsageError("--to is required: a snapshot's ID, an age such as 2h, or a time.");
  const accepted =
    values.accept === undefined
      ? []
      : [parseChoiceFlag("accept", values.accept, revertCommand.flags.accept.choices, "reverted")];
  const session = { api: connectToServer(values), io };
  if (session.api.isLocal())
    throw new UsageError(
      "A revert needs an API token with the folder or restorer role, also on this host. Set SNAPKEEP_ADDR and SNAPKEEP_TOKEN.",
    );
  const plan = await createPlan(session, values, {
    folders,
    to: to.trim(),
    only,
    needsAllKeys: values.all === true,
  });
  const flags = { reason, yes, accepted };
  const isPrinted = !isJson && plan.state === "planned" && !isRevertRefused(plan, accepted);
  if (isPrinted && !yes) await printPlan(plan, accepted, io);
  const { revert, code, text } =
    findEndWithoutWrites(plan, flags) ?? (await confirmAndApply(session, plan, flags));
  // Applying can still be refused, and a script then reads the earlier snapshot's ID from stdout.
  if (isPrinted && yes && code !== exitCodes.reverted) await printPlan(revert, accepted, io);
  if (isJson) await writeJson(io, revert);
  else if (code === exitCodes.reverted)
    await io.out.write(`${escapeForTerminal(revert.earlierSnapshotId ?? "")}\n`);
  else if (code === exitCodes.fine) await io.out.write(`${escapeForTerminal(text)}\n`);
  await io.out.flush();
  if (code !== exitCodes.fine) await printToStderr(io, escapeForTerminal(text));
  return code;
}

/** All attempts mean the same snapshot, however long they wait: a later one may have the bad values. */
function createPlan(
  session: Session,
  flags: DatacenterFlags,
  { folders, to, only, needsAllKeys }: PlanRequest,
): Promise<FolderRevert> {
  const { api, io } = session;
  const ageMs = parseAgeMs(to);
  const startedMs = performance.now();
  let snapshotId: string | undefined;
  function getTarget(): string {
    const waitedS = Math.floor((performance.now() - startedMs) / 1_000);
    return snapshotId ?? (ageMs === null || waitedS === 0 ? to : `${ageMs / 1_000 + waitedS}s`);
  }
  async function attempt(): Promise<FolderRevert> {
    const dc = await chooseFolderDatacenter(api, flags);
    const { id } = await retryWhileBusy(io, () =>
      api<{ id: string }>("/folders/reverts", { ...dc, folders, only, to: getTarget() }),
    );
    const plan = await waitWhileRunning(session, id, needsAllKeys);
    if (plan instanceof RequestFailed) throw new RequestFailed(plan.message, false);
    snapshotId = plan.snapshotId;
    return plan;
  }
  return retryDuringOutage(io, attempt, describeOutage);
}

const describeOutage = (revert: FolderRevert | RequestFailed): string | null =>
  revert instanceof RequestFailed || !revert.isOutage ? null : escapeForTerminal(revert.outcomeText ?? "");

/** An age would mean another snapshot by then. */
const describeRetry = ({ snapshotId }: FolderRevert): string =>
  `Run the command again with --to ${snapshotId}.`;

/** @param needsAllKeys otherwise it only has the first ones. */
function waitWhileRunning(
  { api }: Session,
  id: string,
  needsAllKeys = false,
): Promise<FolderRevert | RequestFailed> {
  return pollUntilEnded(async () => {
    const revert = await api<FolderRevert>(`${toRevertPath(id)}?limit=${printedKeysMax}`);
    if (revert.state === "planning" || revert.state === "applying") return null;
    while (needsAllKeys && revert.nextCursor !== null) {
      const query = new URLSearchParams({ limit: "500", cursor: revert.nextCursor });
      const page = await api<FolderRevert>(`${toRevertPath(id)}?${query}`);
      revert.rows.push(...page.rows);
      revert.nextCursor = page.nextCursor;
    }
    return revert;
  });
}

async function printPlan(
  { counts, folders, locks, lockNames, isAtomic, restoredSince, ...plan }: FolderRevert,
  accepted: readonly string[],
  io: CommandIo,
): Promise<void> {
  const folder = (folders.length === 1 && folders[0]) || "";
  const isAccepted = accepted.includes("reverted");
  const rows = plan.rows.filter(({ isRestoredSince }) => isAccepted || !isRestoredSince);
  for (const { action, text } of rows)
    await io.out.write(`${signs[action]} ${formatKeyInFolder(text, folder)}\n`);
  const writeCount = countWrites(counts) - (isAccepted ? 0 : (restoredSince?.writeCount ?? 0));
  if (writeCount > rows.length) await io.out.write(`${describeUnprintedKeys(writeCount - rows.length)}\n`);
  await io.out.flush();
  const sentences = [
    !isAtomic &&
      `${formatCount(counts.create)} to create, ${formatCount(counts.update)} to update, ${formatCount(counts.delete)} to delete. That needs several transactions, so it isn't atomic.`,
    locks > 0 &&
      `${formatCountWithNoun(locks, "lock is", "locks are")} left alone, and not compared: ${escapeForTerminal(formatNames(lockNames, locks))}.`,
  ];
  for (const sentence of sentences) if (sentence) await io.errors.write(`${sentence}\n`);
  await io.errors.flush();
}

const formatNames = (names: readonly string[], count: number): string =>
  `${names.join(", ")}${count > names.length ? ` and ${formatCount(count - names.length)} more` : ""}`;

function describeMatch(revert: FolderRevert, verb: string): string {
  const { folders, only, snapshotId, snapshotTakenAt } = revert;
  const folder = folders.length === 1 ? folders[0] : `The set of ${folders.join(", ")}`;
  const subject =
    only === null ? folder : `The selection of ${formatCountWithNoun(only.length, "key")} of ${folder}`;
  return `${subject} in ${formatFolderDatacenter(revert)} ${verb} ${snapshotId} (${formatUtcShort(snapshotTakenAt, Date.now())} UTC)`;
}

function toMatchingEnd(revert: FolderRevert): RevertEnd {
  const limit = revert.only === null ? "" : " The other keys weren't compared.";
  return { revert, code: exitCodes.fine, text: `${describeMatch(revert, "matches")}.${limit}` };
}

function describeDifferences(revert: FolderRevert): string {
  const { count, names } = revert.missing;
  return count === 0
    ? `${describeMatch(revert, "isn't completely reverted to")}.`
    : `${describeMatch(revert, "differs from")}: ${formatNames(names, count)}.`;
}

/** With a space before it, or empty. */
const describeCause = ({ causeText, restoredSince }: FolderRevert): string =>
  (causeText === null ? "" : ` ${causeText}`) +
  (restoredSince === null ? "" : " To write those keys anyway, add --accept reverted.");

const toRefusedEnd = (revert: FolderRevert): RevertEnd => ({
  revert,
  code: revert.earlierSnapshotId === null ? exitCodes.wrongUse : exitCodes.reverted,
  text: `Nothing was written. ${revert.refusalText} To write it anyway, add --accept reverted.`,
});

/** @returns null if it is to be applied. Without writes, that still records the keys that differ, and counts for later reverts. */
function findEndWithoutWrites(revert: FolderRevert, { yes, accepted }: ApplyFlags): RevertEnd | null {
  if (revert.state !== "planned") return judgeRevert(revert, exitCodes.wrongUse);
  if (isRevertRefused(revert, accepted)) return toRefusedEnd(revert);
  if (countWrites(revert.counts) > 0 || (yes && revert.approvalText === null)) return null;
  if (revert.missing.count === 0 && revert.causeText === null) return toMatchingEnd(revert);
  const heldText =
    revert.missing.count === 0 ? "" : " A session holds these keys, or Consul's API can't write them.";
  return {
    revert,
    code: exitCodes.found,
    text: describeDifferences(revert) + heldText + describeCause(revert),
  };
}

/** @param failedCode for a revert that wrote nothing. */
function judgeRevert(revert: FolderRevert, failedCode: ExitCode): RevertEnd {
  const { id, state, outcomeText } = revert;
  if (state === "applied") return toMatchingEnd(revert);
  if (state === "partial")
    return { revert, code: exitCodes.found, text: describeDifferences(revert) + describeCause(revert) };
  if (revert.refusalText !== null) return toRefusedEnd(revert);
  if (state === "failed") return { revert, code: failedCode, text: outcomeText ?? "Nothing was written." };
  return {
    revert,
    code: exitCodes.unproven,
    text: `${`The revert ${id} is ${state}. ${outcomeText ?? ""}`.trim()} ${describeRetry(revert)}`,
  };
}

const describePlan = (plan: FolderRevert, accepted: readonly string[]): string =>
  `${describeMatch(plan, "differs from")}.${accepted.includes("reverted") ? "" : describeCause(plan)}`;

/** @returns the reason. null: the user doesn't want it, or can't be asked. */
async function askForConfirmation(
  io: CommandIo,
  plan: FolderRevert,
  { reason, accepted }: ApplyFlags,
): Promise<string | null> {
  if (!hasTerminal()) return null;
  const action = plan.approvalText === null ? "Revert it?" : `${plan.approvalText} Ask for approval?`;
  const question = `${escapeForTerminal(describePlan(plan, accepted))} ${action} [y/N] `;
  if (!/^y(?:es)?$/i.test(await askOnTerminal(io, question))) return null;
  return reason.trim() === "" ? askOnTerminal(io, "Reason, for the audit log: ") : reason;
}

type ApplyResult = { answer: object | RequestFailed; revert: FolderRevert | RequestFailed };

async function applyAndWait(
  session: Session,
  { id, rows }: FolderRevert,
  input: { reason: string; accepted: string[] },
): Promise<ApplyResult> {
  const answer = await retryWhileBusy(session.io, () =>
    session.api<object>(`${toRevertPath(id)}/apply`, input),
  ).catch((error: unknown) => {
    // Without an answer, the server may have started it.
    if (error instanceof RequestFailed && error.isTransient && !error.isBusy) return error;
    throw error;
  });
  return { answer, revert: await waitWhileRunning(session, id, rows.length > printedKeysMax) };
}

/** Why the request to apply hasn't arrived. null: it has, or that is unknown. */
function findUnstartedCause({ answer, revert }: ApplyResult): RequestFailed | null {
  const isUnstarted =
    !(revert instanceof RequestFailed) && revert.state === "planned" && revert.requestState !== "waiting";
  return isUnstarted && answer instanceof RequestFailed ? answer : null;
}

async function confirmAndApply(session: Session, plan: FolderRevert, flags: ApplyFlags): Promise<RevertEnd> {
  const { io } = session;
  const { id } = plan;
  const reason = flags.yes ? flags.reason : await askForConfirmation(io, plan, flags);
  if (reason === null) {
    const text = `${describePlan(plan, flags.accepted)} Nothing was written. To revert it, add --yes.`;
    return { revert: plan, code: exitCodes.found, text };
  }
  const { answer, revert } = await retryDuringOutage(
    io,
    () => applyAndWait(session, plan, { reason, accepted: flags.accepted }),
    (result) => findUnstartedCause(result)?.message ?? describeOutage(result.revert),
  );
  if (revert instanceof RequestFailed)
    return {
      revert: plan,
      code: exitCodes.unproven,
      text: `The result of the revert ${id} is unknown. ${revert.message} ${describeRetry(plan)}`,
    };
  if (revert.state !== "planned") return judgeRevert(revert, exitCodes.found);
  const cause = findUnstartedCause({ answer, revert });
  if (cause !== null)
    return {
      revert,
      code: exitCodes.unproven,
      text: `The revert ${id} hasn't started. ${cause.message} ${describeRetry(plan)}`,
    };
  const text = `Nothing was written yet. ${revert.approvalText ?? ""} The request for ${id} is on the page Restores, and approving it reverts the folder.`;
  return { revert, code: exitCodes.found, text };
}
