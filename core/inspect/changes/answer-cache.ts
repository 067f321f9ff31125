import { ignoreDamagedIndex } from "#core/engine/archive/contents-index/index.ts";
import { setRecentlyUsed } from "#core/kernel/collections/recently-used.ts";

/**
 * Keeps the latest answers that were read from indexes, because open pages repeat their requests. null stands for an
 * unreadable index, and isn't kept: it may be readable next time.
 */
export function createAnswerCache<Answer>(isFinal = (_: Answer) => true, answersMax = 20) {
  const answers = new Map<string, Promise<Answer | null>>();
  return (question: readonly unknown[], find: () => Promise<Answer | null>): Promise<Answer | null> => {
    const key = JSON.stringify(question);
    const pending = answers.get(key) ?? find().catch(ignoreDamagedIndex);
    const forget = () => answers.delete(key);
    setRecentlyUsed(answers, key, pending, answersMax);
    pending.then((answer) => (answer !== null && isFinal(answer)) || forget(), forget);
    return pending;
  };
}
