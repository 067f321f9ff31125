import { writeSync } from "node:fs";
import { Readable } from "node:stream";
import { type ArchiveRestoreFacts, readRestoreFacts } from "#core/engine/archive/identity/index.ts";
import { assertArchiveUnchanged, type SendArchiveOutcome, sendArchive } from "#core/engine/consul/index.ts";
import { isAppError, toAppError } from "#core/kernel/errors.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { otherTrustDomain, twoVotersReason } from "#core/restore/full/preflight/index.ts";
import { buildAgentJoinSteps } from "#core/restore/verdict/index.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr, writeJson } from "../io.ts";
import {
  type ArchiveFile,
  asBuffers,
  assertFileIsAbsent,
  toUnreadableFileError,
} from "../sources/archive-file.ts";
import { openArchiveArgument } from "../sources/find-archive.ts";
import { saveRemovedTokenIds } from "../sources/safety-mark.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { printArchiveFindings } from "../terminal/findings-text.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";
import { verifyRestoreWithNewSnapshot } from "./check.ts";
import { confirmRestore } from "./confirm.ts";
import { checkAndOptionallyRepairNodes, type NodesBefore, readNodesBefore } from "./nodes.ts";
import { type RestoreCommandOptions, readRestoreOptions } from "./options.ts";
import {
  describeNextSteps,
  exitCodeByOutcome,
  type RestoreCommandResult,
  summarizeComparison,
  summarizeRefusal,
} from "./outcome.ts";
import {
  assertNoTokenRevokedSince,
  assertServersCanLoad,
  type CommandPreflight,
  readImpactFromSafetySnapshot,
  runCommandPreflight,
} from "./preflight.ts";
import { countRemovedSinceSafetyFile } from "./removed.ts";
import { runRepairOnly } from "./repair-only.ts";
import { type SafetyFile, takeSafetyFile, toSafetySnapshotPath } from "./safety.ts";
import { assertTargetServersUnchanged, readTargetServerIds } from "./same-servers.ts";
import { connectAndCheckRestoreTarget, type RestoreTarget } from "./target.ts";
import { formatRestoreWarning, selectPreflightWarnings } from "./warnings.ts";
import { writeRestoreResult } from "./write-restore-result.ts";

const sigtermExitCode = 143;

type StepPrinter = (text: string) => Promise<void>;

/** `snapkeep restore FILE`. Needs only a file and Consul's own variables, but no server or database. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const options = readRestoreOptions(args);
  const refusals: UsageError[] = [];
  const refuseUnlessEmpty = (error: UsageError): void => void refusals.push(error);
  const forRestore = options.repair === "only" ? undefined : { refuseUnlessEmpty };
  const archive = await openArchiveArgument(options.name, options.source, io, forRestore);
  if (!archive.canReopen)
    throw new UsageError("restore can't read FILE from a pipe. Save it to a file first.");
  const printStep: StepPrinter = async (text) => {
    io.progress.hide();
    await io.errors.write(`${text}\n`);
    await io.errors.flush();
  };
  await printStep(`Verifying ${escapeForTerminal(archive.name)}…`);
  const facts = await readFacts(archive);
  if (!facts.report.ok) {
    await printArchiveFindings(io, archive.name, facts.report);
    await printStep("Nothing was sent to Consul.");
    return exitCodes.found;
  }
  await printStep(describeVerifiedArchive(facts));
  let target: RestoreTarget;
  let safety: SafetyFile | null;
  let before: FactsBeforeRestore;
  try {
    target = await connectAndCheckRestoreTarget(options.datacenter, {
      isRestoring: options.repair !== "only",
    });
    if (options.repair === "only") return await runRepairOnly({ options, archive, target }, io);
    await printStep(
      `${target.datacenter} at ${target.address}: leader ${target.leader}, Consul ${target.version}${formatRaftIndexSuffix(target)}`,
    );
    const checkedIds = await readTargetServerIds(target);
    const preflight = await runCommandPreflight({ archive, facts, target, options });
    if (refusals[0] !== undefined && !preflight.isTargetEmpty) throw refusals[0];
    before = { ...preflight, nodes: await readNodesBefore(archive, { ...target, token: undefined }) };
    const warnings = selectPreflightWarnings(preflight);
    for (const warning of warnings)
      await printStep(`Warning: ${escapeForTerminal(formatRestoreWarning(warning))} [${warning.name}]`);
    const twoVoters = preflight.lines.find(({ reason }) => reason === twoVotersReason);
    if (twoVoters !== undefined) await printStep(`Note: ${twoVoters.title}.`);
    await confirmRestore(options, target.datacenter, preflight, io);
    safety = await saveSafetySnapshot(options, target, printStep);
    await assertArchiveUnchanged(toArchiveUpload(archive, facts), new AbortController().signal);
    await assertTargetServersUnchanged(target, checkedIds, safety?.serverIds);
    await assertServersCanLoad(preflight, target, safety?.file ?? null);
    await assertNoTokenRevokedSince(preflight, target, printStep);
  } catch (error) {
    if (!isAppError(error)) throw toUnreadableFileError(options.safetyFile ?? archive.name, error);
    await printToStderr(io, appendNothingSent(error.userMessage));
    return exitCodes.found;
  }
  return await sendAndReport({ options, archive, facts, target, safety, before, printStep, io });
}

/** Facts about the target that must be read first, because the restore overwrites them. */
type FactsBeforeRestore = CommandPreflight & { nodes: NodesBefore };

/** Consul's message can end with or without a full stop. */
function appendNothingSent(message: string): string {
  const text = message.replace(/ ?Nothing was sent to Consul\.$/, "");
  return `${text}${/[.!?]$/.test(text) ? "" : "."} Nothing was sent to Consul.`;
}

function readFacts(archive: ArchiveFile): Promise<ArchiveRestoreFacts> {
  return readRestoreFacts({
    open: async () => archive.open(),
    inThread: false,
    signal: new AbortController().signal,
    sampleKeys: 1,
    endsBeforeMs: Date.now(),
  }).catch((error: unknown) => Promise.reject(toUnreadableFileError(archive.name, error)));
}

function describeVerifiedArchive({ report, datacenter, versions }: ArchiveRestoreFacts): string {
  const { meta, records, archiveBytes } = report;
  const from = datacenter === null ? "" : `, from ${escapeForTerminal(datacenter)}`;
  const version = versions[0] === undefined ? "" : `, Consul ${escapeForTerminal(versions.join(", "))}`;
  return `Verified: ${formatBinaryBytes(archiveBytes)}, ${formatCountWithNoun(records.total, "record")}, raft index ${formatCount(meta?.index ?? 0)}${from}${version}`;
}

function formatRaftIndexSuffix({ appliedIndex }: RestoreTarget): string {
  return appliedIndex === null ? "" : `, raft index ${formatCount(appliedIndex)}`;
}

async function saveSafetySnapshot(
  { withoutSafety, safetyFile }: RestoreCommandOptions,
  target: RestoreTarget,
  printStep: StepPrinter,
): Promise<SafetyFile | null> {
  if (withoutSafety !== null) {
    await printStep(`No safety snapshot: ${escapeForTerminal(withoutSafety)}`);
    return null;
  }
  const file = safetyFile ?? toSafetySnapshotPath(target.datacenter, Date.now());
  await assertFileIsAbsent(file);
  await printStep(`Taking a safety snapshot of ${target.datacenter}…`);
  const safety = await takeSafetyFile(target, file);
  await printStep(
    `Saved to ${escapeForTerminal(file)}: ${formatBinaryBytes(safety.bytes)}, raft index ${formatCount(safety.raftIndex)}, verified`,
  );
  return safety;
}

type Run = {
  readonly options: RestoreCommandOptions;
  readonly archive: ArchiveFile;
  readonly facts: ArchiveRestoreFacts;
  readonly target: RestoreTarget;
  readonly safety: SafetyFile | null;
  readonly before: FactsBeforeRestore;
  readonly printStep: StepPrinter;
  readonly io: CommandIo;
};

async function sendAndReport(run: Run): Promise<ExitCode> {
  const { options, target, safety, facts, before, io } = run;
  const sentAt = new Date();
  const sendOutcome = await sendToConsul(run);
  io.progress.hide();
  const isSent = sendOutcome.state === "succeeded" || sendOutcome.state === "unknown";
  const { token, reason, ...outcome } = isSent
    ? await compareAfterRestore(run, sendOutcome)
    : { ...summarizeRefusal(sendOutcome), token: undefined, reason: sendOutcome.reason };
  const connection = { client: target.client, datacenter: target.datacenter, token };
  const nodeCheck =
    outcome.outcome === "restored"
      ? await checkAndOptionallyRepairNodes(connection, before.nodes, options)
      : null;
  const safetyFile = safety?.file ?? null;
  const { removedTokenIds, ...impact } = await readImpactFromSafetySnapshot(
    before,
    isSent ? safetyFile : null,
  );
  if (safetyFile !== null && outcome.outcome !== "unchanged" && outcome.verdict !== "safety")
    await saveRemovedTokenIds(safetyFile, removedTokenIds);
  const joinClientSteps = buildAgentJoinSteps(before.lines, {
    isOriginUnknown: before.origin.kind === "unknown",
    keepsCommand: true,
  });
  const restoreResult: RestoreCommandResult = {
    file: run.archive.name,
    datacenter: target.datacenter,
    consulStatus: sendOutcome.consulStatus,
    safetyFile,
    removed:
      outcome.outcome === "restored"
        ? await countRemovedSinceSafetyFile(
            safetyFile,
            run.archive,
            sendOutcome.consulStatus === 200 ? null : sentAt,
          )
        : null,
    warnings: selectPreflightWarnings(before),
    nodes: nodeCheck?.nodes ?? null,
    // The command for a rollback would reach the other servers, too.
    nextSteps:
      reason === "other_servers"
        ? []
        : describeNextSteps(
            { outcome: outcome.outcome, safetyFile },
            {
              hasAclTokens: facts.hasAclTokens,
              hasSessions: facts.report.records.byType.some(({ name }) => name === "Session"),
              isSecondary: target.primary != null,
              ...impact,
              hasOtherCa: before.lines.some(({ reason }) => reason === otherTrustDomain),
              nodeSteps: [...joinClientSteps, ...(nodeCheck?.steps ?? [])],
            },
          ),
    ...outcome,
  };
  if (options.format === "json") await writeJson(io, restoreResult);
  else await writeRestoreResult(io, restoreResult, options);
  const isUnrepaired = options.repair !== "no" && nodeCheck !== null && nodeCheck.nodes.problem !== null;
  return isUnrepaired ? exitCodes.unproven : exitCodeByOutcome[restoreResult.outcome];
}

async function sendToConsul({ archive, facts, target, printStep }: Run): Promise<SendArchiveOutcome> {
  await printStep(`Sending ${formatBinaryBytes(facts.report.archiveBytes)} to ${target.address}…`);
  const outcome = await sendArchive({
    client: target.client,
    datacenter: target.datacenter,
    token: undefined,
    archive: toArchiveUpload(archive, facts),
    idleTimeoutMs: target.timeouts.idleMs,
    // The same timeout as for a snapshot, because reading an archive can take as long as writing one.
    answerTimeoutMs: target.timeouts.firstByteMs,
    signal: new AbortController().signal,
    beforeFirstByte: async () => warnWhenKilled(target),
    onBytes: () => undefined,
    // A failed message must not change the outcome.
    onAllSent: () => void printStep("Sent. Consul is applying the snapshot…").catch(() => undefined),
  });
  await printStep(outcome.text);
  return outcome;
}

/** From the first byte on, the user must learn the consequences of ending this process. */
function warnWhenKilled({ datacenter, address }: RestoreTarget): void {
  const warning = `\nsnapkeep: Part of the archive was already sent to ${address}, so the data in ${datacenter} may have been replaced. Check the datacenter before you do anything else.\n`;
  // Written synchronously, because the process ends immediately.
  const warn = (): void => void writeSync(2, warning);
  process.prependListener("SIGINT", warn);
  process.once("SIGTERM", () => {
    warn();
    process.exit(sigtermExitCode);
  });
}

async function compareAfterRestore(run: Run, sendOutcome: SendArchiveOutcome) {
  const { options, archive, facts, target, safety, printStep } = run;
  await printStep(
    `Comparing a new snapshot of ${target.datacenter} with ${escapeForTerminal(archive.name)}…`,
  );
  const tokens = options.tokenAfter === null ? [undefined] : [options.tokenAfter, undefined];
  const examination = await verifyRestoreWithNewSnapshot({
    target,
    open: () => asBuffers(archive.open()),
    safetyFile: safety?.file ?? null,
    serverIds: safety?.serverIds,
    liveIndex: safety?.raftIndex ?? target.appliedIndex,
    sentIndex: facts.report.meta?.index ?? 0,
    stateBytes: facts.report.stateBytes,
    tokens,
    isAnswered: sendOutcome.state === "succeeded",
    printStep,
  }).catch((error: unknown) => {
    const { code, message, reason } = toAppError(error);
    return { problem: message, code, reason };
  });
  const token = "problem" in examination ? undefined : tokens[examination.tokenAt];
  const reason = "problem" in examination ? examination.reason : undefined;
  return {
    ...summarizeComparison(target.datacenter, sendOutcome, examination, safety !== null),
    token,
    reason,
  };
}

function toArchiveUpload(archive: ArchiveFile, { report }: ArchiveRestoreFacts) {
  return {
    bytes: report.archiveBytes,
    sha256: report.digests.archiveSha256,
    open: async () => Readable.from(asBuffers(archive.open())),
  };
}
