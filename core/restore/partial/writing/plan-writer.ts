import type { KeyChangeOutcome } from "../keys/answers.ts";
import type { KeyChange } from "../keys/key-changes.ts";
import { type KeySender, sendKeyChunkWithRetries } from "../keys/send-keys.ts";
import type { PlanItem } from "../plan-files/plan-item.ts";
import type { ItemResult, PlanJournal } from "../plan-files/results.ts";
import { appendAclRules } from "../planning/missing-rules.ts";
import type { RecordResult } from "./put-record.ts";
import type { PartialRestoreRunDeps } from "./run.ts";

/** Applies or undoes items. Each is saved in the journal before it is sent and again with its result. */
export function createPlanWriter(
  { reading, isStopping, onProgress }: PartialRestoreRunDeps,
  journal: PlanJournal,
  onResults: (journal: PlanJournal) => Promise<void>,
  toResult: (outcome: KeyChangeOutcome, journal: PlanJournal) => ItemResult & { n: number },
) {
  const sender: KeySender = {
    reading,
    isStopping,
    recordSent: journal.recordSent,
    onOutcomes: (outcomes) =>
      journal.recordResults(
        outcomes.map((outcome) => toResult(appendNeededAclRuleIfRefused(outcome), journal)),
      ),
  };
  let doneCount = 0;
  const reportProgress = async (items: number): Promise<void> => {
    doneCount += items;
    onProgress(doneCount);
    await onResults(journal);
  };
  return {
    /** @returns null, or why there is no point in continuing. */
    async writeKeys(chunk: readonly KeyChange[]): Promise<string | null> {
      if (chunk.length === 0) return null;
      const stoppedBy = await sendKeyChunkWithRetries(sender, chunk);
      await reportProgress(chunk.length);
      return stoppedBy;
    },
    /**
     * Writes records one by one. Consul refuses a config entry that needs a later one, such as a resolver that redirects
     * to another one's subset. So refused entries are repeated as long as others succeed.
     * @returns null, or why there is no point in continuing.
     */
    async writeRecords<Item extends PlanItem>(
      items: readonly Item[],
      write: (item: Item) => Promise<RecordResult>,
    ): Promise<string | null> {
      for (let round = items; round.length > 0;) {
        const refused: Item[] = [];
        let hasProgress = false;
        for (const item of round) {
          if (isStopping()) return null;
          await journal.recordSent([item.n]);
          const { stops = false, isRefused = false, ...result } = await write(item);
          await journal.recordResults([{ n: item.n, ...result }]);
          await reportProgress(round === items ? 1 : 0);
          if (stops) return result.text;
          if (item.kind !== "config-entry") continue;
          if (isRefused) refused.push(item);
          else hasProgress ||= refused.length > 0;
        }
        // In reverse, a chain in which each entry needs the next one takes a single round.
        round = hasProgress ? refused.reverse() : [];
      }
      return null;
    },
  };
}

function appendNeededAclRuleIfRefused(outcome: KeyChangeOutcome): KeyChangeOutcome {
  if (outcome.kind !== "refused") return outcome;
  const Segment = outcome.change.key.toString("utf8");
  return { ...outcome, text: appendAclRules(outcome.text, [{ Resource: "key", Segment, Access: "write" }]) };
}
