/** Runs work one call after the other, in the order of the calls. Work with different keys doesn't wait for each other. */
export function createTurns() {
  const lastTurns = new Map<string, Promise<void>>();
  return {
    /** A failure reaches its own caller, and the next turn still runs. */
    inTurn<T>(work: () => Promise<T>, key = ""): Promise<T> {
      const turn = (lastTurns.get(key) ?? Promise.resolve()).then(work);
      const forgetKeyIfLastTurn = (): void => {
        if (lastTurns.get(key) === ended) lastTurns.delete(key);
      };
      const ended = turn.then(forgetKeyIfLastTurn, forgetKeyIfLastTurn);
      lastTurns.set(key, ended);
      return turn;
    },
    /** Resolves when the turns that are known now have ended. */
    async idle(): Promise<void> {
      await Promise.all(lastTurns.values());
    },
  };
}
