import { setTimeout as wait } from "node:timers/promises";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { type KeyChangeOutcome, toKeyChangeOutcome } from "./answers.ts";
import { inferTransactionResults, type KeyChange } from "./key-changes.ts";
import { type PlanConnection, readLiveKeys } from "./read-keys.ts";
import { sendKeysOnce } from "./send-once.ts";

/** The pauses before each retry. Consul elects a new leader within seconds. */
const waitsMs = [500, 1_000, 2_000, 4_000];

export type KeySender = {
  reading: PlanConnection;
  /** Snapkeep is stopping: wait for responses, but don't retry. */
  isStopping: () => boolean;
  recordSent: (ns: readonly number[]) => Promise<void>;
  onOutcomes: (outcomes: readonly KeyChangeOutcome[]) => Promise<void>;
};

/**
 * Sends a chunk until each of its changes has an outcome. If one change is stale, the transaction writes nothing, so
 * the others are sent again without it. After a lost response, the keys are read, and unchanged ones are sent again,
 * which is safe with check-and-set.
 * @returns null, or why there is no point in continuing.
 */
export async function sendKeyChunkWithRetries(
  sender: KeySender,
  chunk: readonly KeyChange[],
): Promise<string | null> {
  let remaining = chunk;
  let wasResponseLost = false;
  for (let attempt = 0; remaining.length > 0;) {
    await sender.recordSent(remaining.map((change) => change.n));
    const answer = await sendKeysOnce(sender.reading, remaining);
    switch (answer.kind) {
      case "answered": {
        const outcomes = await recheckKeysThatFailedCas(sender.reading, answer.outcomes, wasResponseLost);
        await sender.onOutcomes(outcomes);
        const settled = new Set(outcomes.map(({ change }) => change.n));
        remaining = remaining.filter((change) => !settled.has(change.n));
        break;
      }
      case "apart": {
        const half = Math.ceil(remaining.length / 2);
        if (remaining.length > 1)
          return (
            (await sendKeyChunkWithRetries(sender, remaining.slice(0, half))) ??
            (await sendKeyChunkWithRetries(sender, remaining.slice(half)))
          );
        await sender.onOutcomes(
          remaining.map((change) => toKeyChangeOutcome(change, "refused", answer.text)),
        );
        return null;
      }
      case "refused":
        await sender.onOutcomes(
          remaining.map((change) => toKeyChangeOutcome(change, "refused", answer.text)),
        );
        return answer.text;
      case "lost":
      case "unsent": {
        wasResponseLost ||= answer.kind === "lost";
        const waitMs = waitsMs[attempt];
        attempt += 1;
        const isLast = waitMs === undefined || sender.isStopping();
        if (answer.kind === "unsent" && isLast && !wasResponseLost) {
          await sender.recordSent([]);
          return answer.text;
        }
        if (wasResponseLost)
          remaining = await resolveLostResponse(sender, remaining, isLast ? answer.text : null);
        if (isLast && remaining.length > 0) return answer.text;
        if (!isLast && remaining.length > 0) await wait(waitMs);
        break;
      }
      default:
        answer satisfies never;
    }
  }
  return null;
}

/** A stale key can have the wanted value: from someone else, or after a lost response from our own write. */
async function recheckKeysThatFailedCas(
  reading: PlanConnection,
  outcomes: KeyChangeOutcome[],
  wasLost: boolean,
): Promise<KeyChangeOutcome[]> {
  const stale = outcomes.filter(({ kind }) => kind === "stale");
  if (stale.length === 0) return outcomes;
  const liveKeys = await readLiveKeys(
    reading,
    stale.map(({ change }) => change.key),
  ).catch(nullIfExpected);
  const settled = inferTransactionResults(
    stale.map(({ change }) => change),
    liveKeys ?? [],
  );
  return outcomes.map((outcome) => {
    const at = stale.indexOf(outcome);
    if (at < 0) return outcome;
    if (liveKeys === null && wasLost)
      return toKeyChangeOutcome(outcome.change, "unknown", `Consul's response was lost. ${unreadable}`);
    const result = settled[at];
    if (result?.kind !== "done") return outcome;
    return toKeyChangeOutcome(outcome.change, wasLost ? "done" : "matched", "", result.index);
  });
}

const unreadable = "The key could not be read afterwards.";

/**
 * Reads the keys after a lost response, and reports all certain results.
 * @param finalErrorText if there is no further attempt: the text for changes with an unknown result.
 * @returns the changes to send again.
 */
async function resolveLostResponse(
  { reading, onOutcomes }: KeySender,
  remaining: readonly KeyChange[],
  finalErrorText: string | null,
): Promise<readonly KeyChange[]> {
  const liveKeys = await readLiveKeys(
    reading,
    remaining.map((change) => change.key),
  ).catch(nullIfExpected);
  const settled = liveKeys === null ? null : inferTransactionResults(remaining, liveKeys);
  const changesToResend: KeyChange[] = [];
  const outcomes: KeyChangeOutcome[] = [];
  for (const [at, change] of remaining.entries()) {
    const result = settled?.[at];
    if (result?.kind === "done") outcomes.push(toKeyChangeOutcome(change, "done", "", result.index));
    else if (result?.kind === "moved") outcomes.push(toKeyChangeOutcome(change, "stale", ""));
    else {
      changesToResend.push(change);
      if (finalErrorText === null) continue;
      const stateText =
        result?.kind === "untouched" ? "The key was unchanged when Snapkeep checked it." : unreadable;
      outcomes.push(toKeyChangeOutcome(change, "unknown", `${ensureFullStop(finalErrorText)} ${stateText}`));
    }
  }
  await onOutcomes(outcomes);
  return changesToResend;
}
