import { isAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { AuditEntry } from "../contract.ts";
import { toAuditEntry } from "../reading/rows.ts";
import type { AuditStore } from "../store.ts";

/** A program that collects the log, such as a SIEM. */
export type AuditReceiver = {
  /** Names it for users, and identifies it across starts. It contains no secret. */
  name: string;
  /** Resolves only if the receiver has accepted the lines. */
  send: (lines: string) => Promise<void>;
};

/** `since`: the time of the first entry that waits. `fault` null: nothing was tried since the start. */
type Failing = { name: string; fault: { since: string; text: string } | null };
type Deps = { store: AuditStore; clock: Clock; log: Logger };

/** 200 entries a second stay below the rate at which systemd's journal drops lines. */
const everyMs = 1_000;
const entriesAtOnce = 200;
/** Half of what nginx accepts in a request by default. */
const bytesAtOnce = 500_000;
const pauseMsMax = 60_000;

/**
 * Sends every entry to each receiver, in order. The position is saved after the receiver has the entries, so a crash in
 * between repeats some, and loses none.
 */
export function createFeeds({ receivers, ...deps }: Deps & { receivers: readonly AuditReceiver[] }) {
  const feeds = receivers.map((receiver) => createFeed(deps, receiver));
  return {
    readLastSentEntry: async (): Promise<number> =>
      Math.min(...(await Promise.all(feeds.map((feed) => feed.readLastSentEntry())))),
    has: (name: string): boolean => receivers.some((receiver) => receiver.name === name),
    listFailures: (): Failing[] =>
      feeds.map((feed) => feed.getFailure()).filter((failure) => failure !== null),
    start(): void {
      for (const feed of feeds) feed.start();
    },
    /** Sends the next entries now. */
    send: async (): Promise<void> => void (await Promise.all(feeds.map((feed) => feed.sendNextBatchIfDue()))),
    stop: async (): Promise<void> => void (await Promise.all(feeds.map((feed) => feed.stop()))),
  };
}

function createFeed({ store, clock, log }: Deps, { name, send }: AuditReceiver) {
  const key = `audit.sent:${name}`;
  const readLastSentEntry = async (): Promise<number> => Number((await store.readSetting(key)) ?? 0);
  let failing: Failing | null = { name, fault: null };
  let pauseMs = 0;
  let nextMs = 0;

  async function sendNextBatchIfDue(): Promise<void> {
    if (clock.monotonicMs() < nextMs) return;
    const rows = await store.readChainRows((await readLastSentEntry()) + 1, 2 ** 31 - 1, entriesAtOnce);
    const entries = rows.map(toAuditEntry);
    const lines = toBatchLines(entries);
    const first = entries[0];
    const last = entries[lines.length - 1];
    try {
      if (last !== undefined) await send(lines.join(""));
    } catch (error) {
      if (failing?.fault == null) log.warn({ err: error, receiver: name }, "audit entries could not be sent");
      const text = isAppError(error) ? error.userMessage : "See Snapkeep's log for the cause.";
      failing = { name, fault: { since: first?.at ?? "", text } };
      pauseMs = Math.min(pauseMsMax, Math.max(everyMs, pauseMs * 2));
      nextMs = clock.monotonicMs() + pauseMs;
      return;
    }
    [failing, pauseMs] = [null, 0];
    if (last !== undefined) await store.putSetting(key, String(last.entry));
  }

  const rounds = createRounds(sendNextBatchIfDue, {
    name: "audit feed",
    firstAfterMs: 0,
    everyMs,
    log,
    failure: "the audit log could not be read",
  });
  return {
    readLastSentEntry,
    getFailure: (): Failing | null => failing,
    start: rounds.start,
    sendNextBatchIfDue,
    /** The last round includes the entries of the jobs that have just ended. */
    async stop(): Promise<void> {
      await rounds.stop();
      rounds.start();
      await rounds.stop();
    },
  };
}

/** The lines of as many entries as fit into one request, and of at least one. `log` tells them from other output. */
function toBatchLines(entries: readonly AuditEntry[]): string[] {
  const lines: string[] = [];
  let bytes = 0;
  for (const entry of entries) {
    const line = `${JSON.stringify({ log: "audit", ...entry })}\n`;
    bytes += Buffer.byteLength(line);
    if (lines.length > 0 && bytes > bytesAtOnce) break;
    lines.push(line);
  }
  return lines;
}
