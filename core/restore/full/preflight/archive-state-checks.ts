import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import type { ErrorReason } from "#core/kernel/errors.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { RestoreImpact } from "../contract.ts";
import {
  createPassedCheck,
  createPreflightBlocker,
  createPreflightWarning,
  formatPreflightDuration,
  formatUtcMoment,
  type PreflightCheckResult,
} from "./check-result.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";

/** Sessions are restored with their full TTL. */
export function checkSnapshotSessions({ sessions, lockedKeys }: SnapshotFacts): PreflightCheckResult {
  if (sessions === 0) return createPassedCheck("sessions", "The snapshot has no sessions");
  return createPreflightWarning(
    "sessions",
    `${formatCountWithNoun(sessions, "session")} will be restored with a full TTL`,
    {
      reason: "sessions",
      detail:
        lockedKeys === 0
          ? "They don't lock any keys."
          : `${formatCountWithNoun(lockedKeys, "key stays locked", "keys stay locked")} until the sessions expire, even if the lock holders no longer exist.`,
      todo: "Clients may have to wait for a lock for up to one TTL. A session without a TTL keeps its locks until its node fails or someone ends it.",
      accept: "Old sessions and locks may be restored",
    },
  );
}

type ChangesSince = {
  snapshotIndex: number | null;
  liveIndex: number | null;
  /** How many records a restore would change. null: the live data could not be read. */
  changes: RestoreImpact["total"] | null;
  /** The raft indexes of two clusters can't be compared. */
  isSameHistory: boolean;
  /** The snapshot may not be the target's own, so its age says nothing about what is lost. */
  isForeign?: boolean;
  /** The time of a newer snapshot that could be restored instead. */
  newerAt?: string;
};

/** Compares the snapshot's age with the changes since. A null index is unknown. */
export function checkSnapshotAge({
  ageMs,
  newerAt,
  ...since
}: ChangesSince & { ageMs: number }): PreflightCheckResult {
  const { changes } = since;
  if (changes !== null && changes.reverts + changes.disappears === 0)
    return changes.comesBack === 0
      ? createPassedCheck("age", "The live data matches the snapshot", "nothing would change")
      : createPassedCheck(
          "age",
          "Nothing is reverted or removed",
          `${formatCountWithNoun(changes.comesBack, "deleted record")} will be restored`,
        );
  const [title, accept] = since.isForeign
    ? ["The target loses its current data", "I accept losing the target's current data"]
    : [
        `The snapshot is ${formatPreflightDuration(ageMs)} older than the live data`,
        `I accept losing the last ${formatPreflightDuration(ageMs)} of writes`,
      ];
  return createPreflightWarning("age", title, {
    reason: "older",
    detail: describeWritesSince(since),
    todo:
      newerAt === undefined
        ? "Review the impact."
        : `A newer snapshot exists (${formatUtcMoment(newerAt)}). Check whether you chose the right one.`,
    accept,
  });
}

function describeWritesSince({ snapshotIndex, liveIndex, changes, isSameHistory }: ChangesSince): string {
  const entries = snapshotIndex === null || liveIndex === null ? null : liveIndex - snapshotIndex;
  // The index of live data that can't be read is that of the last health check, which can be behind. There may
  // be no safety snapshot of such data.
  const isOld = changes === null;
  if (entries === null || (isOld && entries <= 0))
    return "The number of raft entries committed since then is unknown.";
  if (entries < 0)
    return `The snapshot is at raft index ${formatCount(snapshotIndex ?? 0)}, the target at ${formatCount(liveIndex ?? 0)}. The target is a different or newly created cluster.`;
  if (!isSameHistory && isOld) return "The restore replaces the target's own data.";
  if (!isSameHistory) return "After the restore, the target's own data exists only in the safety snapshot.";
  const count = formatCountWithNoun(entries, "raft entry has", "raft entries have");
  if (isOld) return `At least ${count} been committed since.`;
  return `${count} been committed since. After the restore, they exist only in the safety snapshot.`;
}

/** @param detail the damage. */
export function createDamagedArchiveBlocker(detail: string): PreflightCheckResult {
  return createPreflightBlocker("archive", "The archive failed verification", {
    detail,
    todo: "If a destination has a good copy, wait until Snapkeep has repaired the archive, then run the checks again. Otherwise, choose another snapshot.",
  });
}

/** @param problem why the preflight's own snapshot of the target has failed */
export function createUnreadableTargetCheck(problem: string, reason?: ErrorReason): PreflightCheckResult {
  // Raft stores a restored archive among its own snapshots, too, and panics if it can't open it there.
  if (hasConsulErrorText("snapshotOvertaken", problem))
    return createPreflightBlocker(
      "impact",
      "The leader can't open its own snapshots, so a restore would crash it",
      {
        detail: problem,
        todo: "Wait until a snapshot succeeds, then start the restore again.",
      },
    );
  // A proxy can have a rule of its own for /v1/snapshot, which the health check doesn't pass.
  if (reason === "misrouted")
    return createPreflightBlocker("impact", "The address leads to other servers", {
      detail: problem,
      todo: "Check the cluster's addresses, then run the checks again.",
    });
  return createPreflightWarning("impact", "Impact unknown", {
    reason: "unread",
    detail: `Could not read the live data: ${problem}`,
    todo: "The safety snapshot will fail for the same reason. Fix it first.",
    accept: "I accept restoring without knowing what will be lost",
  });
}

/** The result of the latest drill or restore of the snapshot. Without any, there is no check. */
export function checkDrillResult({ drill, restored, consulVersion }: SnapshotDetail): PreflightCheckResult[] {
  if (restored !== null && restored.at > (drill?.at ?? ""))
    return [
      createPassedCheck("drill", "Restore proven", `Restored successfully ${formatUtcMoment(restored.at)}`),
    ];
  if (drill === null) return [];
  const versionText = drill.consulVersion === null ? "" : ` on Consul ${drill.consulVersion}`;
  const at = formatUtcMoment(drill.at);
  if (drill.state === "passed") {
    const isOtherVersion =
      consulVersion !== null && drill.consulVersion !== null && consulVersion !== drill.consulVersion;
    return [
      createPassedCheck(
        "drill",
        "Restore proven",
        `Drill passed ${at}${versionText}, ${formatPreflightDuration(drill.ms)}${isOtherVersion ? `; the snapshot is from Consul ${consulVersion}` : ""}`,
      ),
    ];
  }
  const resultText = drill.state === "differs" ? "found differences" : "failed";
  return [
    createPreflightWarning("drill", `The restore drill of this snapshot ${resultText}`, {
      reason: drill.state,
      detail: `${at}${versionText}.`,
      todo: "Review the drill before you continue.",
      accept: "I have reviewed the drill result",
    }),
  ];
}
