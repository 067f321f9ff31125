import type { ChangeOutcome } from "./answers.ts";
import type { KeyChange } from "./key-changes.ts";
import { withRules } from "./missing-rules.ts";
import type { RecordResult } from "./put-record.ts";
import type { ItemResult, Journal } from "./results.ts";
import type { RunDeps } from "./run.ts";
import { type Sender, sendChunk } from "./send-keys.ts";

/** Applies or undoes items. Each is saved in the journal before it is sent and again with its result. */
export function createWriting(
  { reading, isStopping, onProgress }: RunDeps,
  journal: Journal,
  onResults: (journal: Journal) => Promise<void>,
  toResult: (outcome: ChangeOutcome, journal: Journal) => ItemResult & { n: number },
) {
  const sender: Sender = {
    reading,
    isStopping,
    sent: journal.sent,
    onOutcomes: (all) => journal.result(all.map((one) => toResult(explained(one), journal))),
  };
  let done = 0;
  const count = async (items: number): Promise<void> => {
    done += items;
    onProgress(done);
    await onResults(journal);
  };
  return {
    /** @returns null, or why there is no point in continuing. */
    async keys(chunk: readonly KeyChange[]): Promise<string | null> {
      if (chunk.length === 0) return null;
      const stoppedBy = await sendChunk(sender, chunk);
      await count(chunk.length);
      return stoppedBy;
    },
    /** @returns null, or why there is no point in continuing. */
    async record(n: number, write: () => Promise<RecordResult>): Promise<string | null> {
      await journal.sent([n]);
      const { stops = false, ...result } = await write();
      await journal.result([{ n, ...result }]);
      await count(1);
      return stops ? result.text : null;
    },
  };
}

function explained(outcome: ChangeOutcome): ChangeOutcome {
  if (outcome.kind !== "refused") return outcome;
  const Segment = outcome.change.key.toString("utf8");
  return { ...outcome, text: withRules(outcome.text, [{ Resource: "key", Segment, Access: "write" }]) };
}
