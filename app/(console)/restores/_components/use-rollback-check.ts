"use client";

import { useTimeout } from "@mantine/hooks";
import { useState } from "react";
import type { Preflight } from "#core/restore/full/contract.ts";
import { useReview } from "./use-review.ts";

export type RollbackCheck = {
  preflight: Preflight | undefined;
  /** Why the impact is unknown. null: it is known, or still being checked. */
  problem: string | null;
  isRunning: boolean;
  /** The preflight has been running for longer than a rollback should wait. */
  isOverdue: boolean;
  run: (token: string) => void;
};

const waitMs = 30_000;

/** Runs a preflight of the safety snapshot. */
export function useRollbackCheck(snapshotId: string): RollbackCheck {
  const [preflightId, setPreflightId] = useState<string | null>(null);
  const [isOverdue, setOverdue] = useState(false);
  const timer = useTimeout(() => setOverdue(true), waitMs, { autoInvoke: true });
  const review = useReview({ snapshotId, preflightId, onPreflight: (_, id) => setPreflightId(id) });
  // The result of the previous run may be for another token.
  const preflight = review.starting || review.startError !== null ? undefined : review.preflight;
  const hasEnded = preflight !== undefined && preflight.state !== "running";
  const failure =
    hasEnded && preflight.impact === null
      ? (preflight.failureText ?? preflight.lines.find(({ name }) => name === "impact")?.detail ?? "")
      : (review.error ?? review.startError)?.message;
  const problem = failure ?? (review.can.allowed ? null : "");
  function run(token: string): void {
    setOverdue(false);
    timer.clear();
    timer.start();
    review.run(undefined, token);
  }
  return { preflight, problem, isRunning: problem === null && !hasEnded, isOverdue, run };
}
