import {
  type ConsulClient,
  readAutopilot,
  readHealthCheckCounts,
  readLeader,
} from "#core/engine/consul/index.ts";
import { nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { sleepOrThrowOnAbort } from "#core/restore/verdict/index.ts";
import type { RestoreSample } from "../contract.ts";
import type { CheckCounter } from "./check-counter.ts";

const sampleEveryMs = 5_000;

/** The leader's name is only for the steps and the log. The stored sample has its address. */
type NamedSample = RestoreSample & { leaderName?: string };

/** Checks a datacenter's leader, servers and health checks. Unreadable values are null. */
export async function fetchDatacenterSample(
  client: ConsulClient,
  datacenter: string,
  token: string | undefined,
  nowMs: number,
  count: CheckCounter = readHealthCheckCounts,
): Promise<NamedSample> {
  const at = new Date(nowMs).toISOString();
  const empty = {
    serversTotal: null,
    serversHealthy: null,
    checksTotal: null,
    checksPassing: null,
    raftIndex: null,
  };
  let leader: string | null;
  try {
    leader = await readLeader(client, datacenter);
  } catch (error) {
    return { at, leader: null, ...empty, problem: toAppError(error).userMessage };
  }
  const answer = await readAutopilot(client, datacenter, token).catch(nullIfExpected);
  // A newly elected leader has no data about the servers yet.
  const health = answer?.Servers.length === 0 ? null : answer;
  const checks = await count(client, { datacenter, token }).catch(nullIfExpected);
  const index = Math.max(0, ...(health?.Servers ?? []).map((server) => server.LastIndex ?? 0));
  return {
    at,
    leader,
    leaderName: health?.Servers.find((server) => server.Address === leader)?.Name,
    serversTotal: health?.Servers.length ?? null,
    serversHealthy: health?.Servers.filter((server) => server.Healthy).length ?? null,
    checksTotal: checks?.total ?? null,
    checksPassing: checks?.passing ?? null,
    raftIndex: index === 0 ? null : index,
    problem: leader === null ? "No cluster leader" : null,
  };
}

type MonitoringOptions = {
  /** Checks the datacenter and saves the result. null ends the monitoring. */
  takeSample: () => Promise<NamedSample | null>;
  /** An error of Snapkeep itself says nothing about the datacenter, and the next check may succeed. */
  onFailure: (error: unknown) => void;
  log: (text: string) => Promise<void>;
  clock: Clock;
  forMs: number;
  signal: AbortSignal;
};

/**
 * Checks the datacenter every few seconds until the time is over or it is aborted. Logs every change.
 * @returns the last result, or null.
 */
export async function monitorRestoredDatacenter(options: MonitoringOptions): Promise<NamedSample | null> {
  const { clock, signal, onFailure } = options;
  const untilMs = clock.monotonicMs() + options.forMs;
  let before: NamedSample | null = null;
  let index: number | null = null;
  while (clock.monotonicMs() < untilMs && !signal.aborted) {
    try {
      const sample: NamedSample | null = await options.takeSample();
      if (sample === null) break;
      for (const line of [describeSampleChange(before, sample), describeIndexDrop(index, sample)])
        if (line !== null) await options.log(line);
      before = sample;
      // The new base after a decrease, so that it is only reported once.
      index = sample.raftIndex ?? index;
    } catch (error) {
      onFailure(error);
    }
    await sleepOrThrowOnAbort(
      Math.max(0, Math.min(sampleEveryMs, untilMs - clock.monotonicMs())),
      signal,
    ).catch(() => undefined);
  }
  return before;
}

/**
 * Reports a decreased raft index, which never happens in a healthy Consul, because it continues from the higher one.
 * Autopilot has the servers' last index, so after the loss of a leader the others can be a few entries behind for a
 * moment.
 * @param before the last known index; null: none.
 */
export function describeIndexDrop(before: number | null, sample: RestoreSample): string | null {
  if (before === null || sample.raftIndex === null || sample.raftIndex >= before) return null;
  return `the raft index dropped from ${formatCount(before)} to ${formatCount(sample.raftIndex)}`;
}

/** Describes the changes since the last check as a log line, or returns null. */
export function describeSampleChange(before: RestoreSample | null, sample: NamedSample): string | null {
  if (sample.problem !== null) return before?.problem === sample.problem ? null : sample.problem;
  const isSame =
    before !== null &&
    before.problem === null &&
    before.leader === sample.leader &&
    before.serversHealthy === sample.serversHealthy &&
    before.checksPassing === sample.checksPassing &&
    before.checksTotal === sample.checksTotal;
  return isSame ? null : describeSampleState(sample);
}

/** Checks, servers and leader, or why none could be seen. */
export function describeSampleState(sample: NamedSample): string {
  if (sample.problem !== null) return sample.problem;
  const servers =
    sample.serversTotal === null
      ? "server health unknown"
      : `${sample.serversHealthy} of ${sample.serversTotal} servers healthy`;
  const checks =
    sample.checksTotal === null
      ? "service checks unknown"
      : `${sample.checksPassing} of ${sample.checksTotal} checks passing`;
  return `${checks}, ${servers}, leader ${sample.leaderName ?? sample.leader}`;
}
