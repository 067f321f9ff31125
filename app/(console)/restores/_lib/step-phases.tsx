import {
  type Icon,
  IconCrown,
  IconGitCompare,
  IconHeartbeat,
  IconKey,
  IconListCheck,
  IconRestore,
  IconShieldCheck,
  IconTool,
  IconUpload,
  IconUsers,
} from "@tabler/icons-react";
import { isRestoreInProgress, isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import type { Phase, PhaseState } from "#app/_ui/status/phases.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { RestoreDetail, RestoreStep, RestoreStepView } from "#core/restore/full/contract.ts";
import { relabelOutcomeDatacenter } from "./stored-text.ts";

const icons: Record<RestoreStep, Icon> = {
  approval: IconUsers,
  preflight: IconListCheck,
  safety: IconShieldCheck,
  sent: IconUpload,
  applied: IconRestore,
  leader: IconCrown,
  compared: IconGitCompare,
  token: IconKey,
  new_token: IconKey,
  previous_token: IconKey,
  nodes: IconTool,
  watch: IconHeartbeat,
};

/** The next steps in order. Approval, token and repairs are shown only when they happen. */
const expected: readonly [RestoreStep, string][] = [
  ["preflight", "Recheck servers and access"],
  ["safety", "Take safety snapshot"],
  ["sent", "Send archive"],
  ["applied", "Consul applies the snapshot"],
  ["leader", "Wait for a leader"],
  ["compared", "Compare with the snapshot"],
  ["watch", "Monitor leader, servers and service checks"],
];

/** The steps of a restore with their progress. */
export function listRestorePhases(row: RestoreDetail, times: Times): Phase[] {
  const steps = addMonitoringStep(row);
  const startedPhases = steps.map((step, index) => toPhase(row, step, index, times));
  return [...startedPhases, ...listUpcomingPhases(row)];
}

/** Shows monitoring as a step even if the server couldn't record it. It replaces an earlier monitoring step. */
function addMonitoringStep(row: RestoreDetail): RestoreStepView[] {
  const isRecorded = row.steps.some(({ step, state }) => step === "watch" && state === "running");
  if (!isRestoreMonitored(row) || isRecorded) return row.steps;
  const at = row.finishedAt ?? row.startedAt;
  const title = "Monitoring leader, servers and service checks";
  return [...row.steps, { step: "watch", state: "running", title, text: "", at, tookMs: null }];
}

/** When Consul applied the archive, from its own step or else from the response to the upload. */
export function findAppliedTime(row: RestoreDetail): string | null {
  const appliedStep = row.steps.find(({ step, state }) => step === "applied" && state === "done");
  const sent = row.steps.find(({ step, state }) => step === "sent" && state === "done");
  return appliedStep?.at ?? (row.consulStatus === 200 ? (sent?.at ?? null) : null);
}

function toPhase(row: RestoreDetail, step: RestoreStepView, index: number, times: Times): Phase {
  const running = step.state === "running";
  return {
    key: `${step.step} ${index}`,
    what: step.title,
    state: toPhaseState(step),
    icon: icons[step.step],
    when: running ? describeRunningStep(row, step, times) : formatStepTiming(step, times),
    more: (
      <>
        {relabelOutcomeDatacenter(step.text, row)}
        {running && <StepBar row={row} step={step} now={times.now} />}
      </>
    ),
  };
}

function toPhaseState(step: RestoreStepView): PhaseState {
  switch (step.state) {
    case "running":
      return "run";
    case "done":
      return "done";
    case "failed":
      return "bad";
    case "skipped":
      return "warn";
    default:
      return step.state satisfies never;
  }
}

/** `03:17:53 CEST, took 9 s` */
function formatStepTiming(step: RestoreStepView, times: Times): string {
  const durationSuffix = step.tookMs === null ? "" : `, took ${formatDuration(step.tookMs)}`;
  return `${times.exact(step.at)}${durationSuffix}`;
}

function describeRunningStep(row: RestoreDetail, step: RestoreStepView, times: Times): string {
  if (step.step === "sent" && row.bytesTotal > 0) {
    return `${formatBytes(row.bytesSent)} of ${formatBytes(row.bytesTotal)}`;
  }
  if (step.step === "watch" && row.watchUntil !== null) {
    const { wholeMs, goneMs } = computeMonitoringTimes(row, row.watchUntil, step, times.now);
    return `${formatDuration(goneMs)} of ${formatDuration(wholeMs)}`;
  }
  return times.exact(step.at);
}

/** Monitoring starts at the end of the restore. Elapsed time is in whole seconds, so that the text doesn't flicker. */
function computeMonitoringTimes(row: RestoreDetail, until: string, step: RestoreStepView, now: number) {
  const fromMs = Date.parse(row.finishedAt ?? step.at);
  const wholeMs = Date.parse(until) - fromMs;
  const seconds = Math.floor((now - fromMs) / 1_000);
  return { wholeMs, goneMs: Math.min(wholeMs, Math.max(0, seconds * 1_000)) };
}

function StepBar({ row, step, now }: { row: RestoreDetail; step: RestoreStepView; now: number }) {
  const percent = computeStepPercent(row, step, now);
  if (percent === undefined) return null;
  return (
    <div style={{ padding: "8px 0 2px" }}>
      <ProgressBar percent={percent} label={step.title} />
    </div>
  );
}

/** null: the progress is unknown; undefined: show no bar. */
function computeStepPercent(
  row: RestoreDetail,
  step: RestoreStepView,
  now: number,
): number | null | undefined {
  if (step.step === "sent") return row.bytesTotal > 0 ? (row.bytesSent / row.bytesTotal) * 100 : null;
  if (step.step === "watch" && row.watchUntil !== null) {
    const { wholeMs, goneMs } = computeMonitoringTimes(row, row.watchUntil, step, now);
    return wholeMs > 0 ? (goneMs / wholeMs) * 100 : null;
  }
  return step.step === "applied" || step.step === "compared" || step.step === "safety" ? null : undefined;
}

/** Empty if the restore has ended. */
function listUpcomingPhases(row: RestoreDetail): Phase[] {
  if (!isRestoreInProgress(row) && row.state !== "waiting") return [];
  const last = Math.max(-1, ...row.steps.map(({ step }) => expected.findIndex(([name]) => name === step)));
  return expected.slice(last + 1).map(([step, what]) => ({
    key: `to come ${step}`,
    what,
    state: "wait",
    icon: icons[step],
  }));
}
