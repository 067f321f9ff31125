import type { IdentityReport } from "#core/engine/archive/identity/index.ts";
import type { SendArchiveOutcome } from "#core/engine/consul/index.ts";
import { quoteForShell } from "#core/kernel/text/format-text.ts";
import {
  buildDeletedTokenSteps,
  buildWorkloadSteps,
  decidePeeringAndCaSteps,
  type PreflightCheckResult,
  type RemovedCounts,
  type WorkloadImpact,
} from "#core/restore/full/preflight/index.ts";
import {
  describeFailedComparison,
  describeRestoreProof,
  type FailedRestoreComparison,
  isRestoreUnanswered,
  type NextStep,
  type RestoreProof,
  type RestoreVerdict,
  type RestoreVerification,
  toNextSteps,
} from "#core/restore/verdict/index.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import type { NodesResult } from "./nodes.ts";
import type { RestoreWarning } from "./warnings.ts";

/** The outcome of a restore. `restored` requires a matching comparison with a new snapshot. */
type RestoreEnd = RestoreProof["end"] | "not_sent" | "refused";

/** The result of `snapkeep restore`, also its JSON. */
export type RestoreCommandResult = {
  readonly file: string;
  readonly datacenter: string;
  readonly outcome: RestoreEnd;
  readonly text: string;
  readonly consulStatus: number | null;
  readonly verdict: RestoreVerdict | null;
  readonly safetyFile: string | null;
  /** null: unknown, or nothing was restored. */
  readonly removed: RemovedCounts | null;
  readonly report: IdentityReport | null;
  /** null: the datacenter doesn't provably have the data of the file. */
  readonly nodes: NodesResult | null;
  readonly warnings: readonly RestoreWarning[];
  readonly nextSteps: readonly string[];
};

type OutcomeSummary = Pick<RestoreCommandResult, "outcome" | "text" | "verdict" | "report">;

export const exitCodeByOutcome: Record<RestoreEnd, ExitCode> = {
  restored: exitCodes.fine,
  not_sent: exitCodes.found,
  refused: exitCodes.found,
  unchanged: exitCodes.found,
  unproven: exitCodes.unproven,
};

/** The outcome if Consul received nothing, or refused before it read the archive. */
export function summarizeRefusal({ state, text }: SendArchiveOutcome): OutcomeSummary {
  return { outcome: state === "refused" ? "refused" : "not_sent", text, verdict: null, report: null };
}

/** The outcome after data was sent. `restored` and `unchanged` require a comparison. */
export function summarizeComparison(
  datacenter: string,
  { state, text: before, consulStatus, cutBy, isAllSent = false }: SendArchiveOutcome,
  examination: RestoreVerification | FailedRestoreComparison,
  hasSafety: boolean,
): OutcomeSummary {
  const mayServersDiffer = isAllSent && examination.isMissingOnNewLeader === true;
  if ("problem" in examination) {
    const text = describeFailedComparison(examination, {
      datacenter,
      isAnswered: state === "succeeded",
      before,
      mayServersDiffer,
    });
    return { outcome: "unproven", text, verdict: null, report: null };
  }
  const { end, text } = describeRestoreProof(examination, {
    datacenter,
    consulStatus,
    cutBy: cutBy ?? null,
    hasSafety,
    mayServersDiffer,
    lateRestore: isRestoreUnanswered(isAllSent, consulStatus) ? "possible" : undefined,
  });
  return { outcome: end, text, verdict: examination.verdict, report: examination.snapshot };
}

/** The user's next steps, in order. Empty if nothing was replaced. */
export function describeNextSteps(
  { outcome, safetyFile }: Pick<RestoreCommandResult, "outcome" | "safetyFile">,
  { hasAclTokens, hasSessions, isSecondary, hasOtherCa, nodeSteps, workloads, lines = [] }: ReplacedFacts,
): string[] {
  if (outcome !== "restored" && outcome !== "unproven") return [];
  const compareStep: NextStep = {
    title: "Compare manually",
    text: "Take a new snapshot, and compare it with FILE.",
    command: "consul snapshot save now.snap && snapkeep diff FILE now.snap",
  };
  const rollbackStep: NextStep = {
    title: "To roll back, restore the safety snapshot",
    text: "Use a token that is valid now.",
    command: `snapkeep restore --rollback ${quoteForShell(safetyFile ?? "")}`,
  };
  const steps = [
    ...(outcome === "unproven" ? [compareStep] : []),
    ...nodeSteps,
    ...toNextSteps({
      ...decidePeeringAndCaSteps(lines),
      leader: isSecondary,
      oldTokens: hasAclTokens,
      agentTokens: hasAclTokens,
      vault: lines.some(({ name }) => name === "vault"),
      watchers: true,
      mesh: hasOtherCa,
      sessions: hasSessions,
      cachedIntentions: workloads?.hasIntentionsBack === true,
    }),
    ...buildDeletedTokenSteps(lines),
    ...buildWorkloadSteps(workloads),
    ...(safetyFile === null ? [] : [rollbackStep]),
  ];
  return steps.map(formatNextStep);
}

export const formatNextStep = ({ title, text, command }: NextStep): string =>
  `${title}. ${text}${command === null ? "" : ` Run: ${command}`}`;

export async function writeNextSteps(out: CommandIo["out"], steps: readonly string[]): Promise<void> {
  if (steps.length > 0) await out.write("\nNext:\n");
  for (const step of steps) await out.write(`- ${escapeForTerminal(step)}\n`);
}

/** What the restore has replaced, as far as the file and the target show. */
type ReplacedFacts = {
  hasAclTokens: boolean;
  hasSessions: boolean;
  isSecondary: boolean;
  hasOtherCa: boolean;
  /** The checks of the preflight. */
  lines?: readonly PreflightCheckResult[];
  nodeSteps: readonly NextStep[];
  workloads?: WorkloadImpact;
};
