import { IconArchive, IconDownload, IconSend, IconShieldCheck } from "@tabler/icons-react";
import { computeProgressFraction, isSnapshotInProgress } from "#app/_client/shared-data/snapshot-state.ts";
import type { Phase, PhaseState } from "#app/_ui/status/phases.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { formatBytes, formatDuration, formatRate } from "#app/_ui/text/format.ts";
import type { SnapshotDetail, TakePhase } from "#core/backup/snapshots/contract.ts";
import {
  describeSnapshotPhase,
  describeTransferredBytes,
  describeTransferTimeLeft,
} from "./snapshot-text.ts";

/** Waiting comes before the first step. */
const order: readonly TakePhase[] = ["asking", "streaming", "verifying", "storing", "done"];

/** The steps of a snapshot or an upload with their progress, from the first request to the stored archive. */
export function listSnapshotPhases(row: SnapshotDetail): Phase[] {
  const at = findCurrentStep(row);
  const toPhaseState = (step: number): PhaseState => {
    if (step < at.step) return "done";
    return step > at.step ? "wait" : at.state;
  };
  const steps = [
    buildRequestPhase(row, toPhaseState(0)),
    buildStreamPhase(row, toPhaseState(1)),
    buildVerifyPhase(row, toPhaseState(2)),
    buildStorePhase(toPhaseState(3)),
  ];
  return row.mode === "file" ? steps.slice(1) : steps;
}

/** Which step the row is in, or ended in. */
function findCurrentStep(row: SnapshotDetail): { step: number; state: PhaseState } {
  if (isSnapshotInProgress(row))
    return { step: Math.max(0, order.indexOf(row.progress?.phase ?? "asking")), state: "run" };
  switch (row.state) {
    case "verified":
    case "stale":
      return { step: order.length, state: "done" };
    case "corrupt":
      return { step: 2, state: "bad" };
    default:
      return { step: inferFailedStep(row), state: row.state === "cancelled" ? "warn" : "bad" };
  }
}

/** Derives the step from the failure code, because the row doesn't include it. */
function inferFailedStep(row: SnapshotDetail): number {
  switch (row.failureCode) {
    case "archive_invalid":
      return 2;
    case "storage_full":
    case "storage_failed":
      return 3;
    case "consul_broken_stream":
    case "too_large":
      return 1;
    default:
      return row.responseStatus === 200 || row.mode === "file" ? 1 : 0;
  }
}

function buildRequestPhase(row: SnapshotDetail, state: PhaseState): Phase {
  const line = row.requestLine === null ? null : <span className="mono">{row.requestLine}</span>;
  const who = row.mode === "consistent" ? "the leader" : (row.answeredBy ?? "Consul");
  const answer =
    row.responseStatus === null
      ? ""
      : `: ${row.responseStatus} from ${row.responseStatus === 200 ? who : "Consul"}`;
  const firstByteMs = row.firstByteMs ?? row.progress?.firstByteMs ?? null;
  return {
    key: "asked",
    what:
      state === "run"
        ? describeSnapshotPhase(row.progress?.phase ?? "asking", false)
        : state === "done"
          ? "Request sent to Consul"
          : "Request to Consul",
    state,
    icon: IconSend,
    when: firstByteMs === null ? null : formatDuration(firstByteMs),
    more: (
      <>
        {line}
        {answer}
      </>
    ),
  };
}

function buildStreamPhase(row: SnapshotDetail, state: PhaseState): Phase {
  const isUpload = row.mode === "file";
  const verb = isUpload ? "Receiving" : "Streaming";
  if (state !== "run" || row.progress === null) {
    const size = state === "done" && row.archiveBytes !== null ? formatBytes(row.archiveBytes) : null;
    return { key: "stream", what: verb, state, icon: IconDownload, when: size };
  }
  const { progress } = row;
  const share = computeProgressFraction(progress);
  const pace = [
    progress.bytesPerSecond === null ? "" : formatRate(progress.bytesPerSecond),
    describeTransferTimeLeft(progress),
  ];
  return {
    key: "stream",
    what: verb,
    state,
    icon: IconDownload,
    when: describeTransferredBytes(progress, isUpload),
    more: (
      <>
        <div style={{ padding: "8px 0 6px" }}>
          <ProgressBar percent={share === null ? null : share * 100} label={verb} />
        </div>
        <div className="row between tn wrap">
          <span>{pace.filter((part) => part !== "").join(", ")}</span>
          {!isUpload && <span>{explainSizeEstimate(progress.bytesExpected)}</span>}
        </div>
      </>
    ),
  };
}

function explainSizeEstimate(bytesExpected: number | null): string {
  if (bytesExpected === null)
    return "Consul doesn't send the size, and there is no previous snapshot for an estimate.";
  return "Size estimated from the previous snapshot, because Consul doesn't send it.";
}

function buildVerifyPhase(row: SnapshotDetail, state: PhaseState): Phase {
  return {
    key: "verify",
    what: state === "done" ? "Checksums verified" : "Verify checksums",
    state,
    icon: IconShieldCheck,
    when: state === "done" ? "2 of 2 match" : null,
    more:
      state === "bad" ? (
        row.failureText
      ) : (
        <>
          <span className="mono">meta.json</span> and <span className="mono">state.bin</span> against{" "}
          <span className="mono">SHA256SUMS</span>
        </>
      ),
  };
}

function buildStorePhase(state: PhaseState): Phase {
  return { key: "store", what: state === "done" ? "Stored" : "Store", state, icon: IconArchive };
}
