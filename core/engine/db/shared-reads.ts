import { AsyncLocalStorage } from "node:async_hooks";
import { defer } from "#core/kernel/disposal.ts";

/** The small tables that many parts of a round ask for. */
const sharedTables: ReadonlySet<string> = new Set([
  "Channel",
  "Cluster",
  "Destination",
  "Schedule",
  "Setting",
]);

type Round = { isOver: boolean };
const rounds = new AsyncLocalStorage<Round>();

/** Equal reads of those tables run once during `work`, unless this process writes there, or they are in a transaction. */
export async function withSharedReads<T>(work: () => Promise<T>): Promise<T> {
  const round: Round = { isOver: false };
  // Timers and jobs that the round has started keep its context.
  using _round = defer(() => {
    round.isOver = true;
  });
  return await rounds.run(round, work);
}

/** The shared reads of one database. */
export function createSharedReads() {
  const resultsByTable = new Map<string, WeakMap<Round, Map<string, Promise<unknown>>>>();
  return {
    forget(tables: ReadonlySet<string>): void {
      for (const table of tables) resultsByTable.delete(table);
    },
    runOrShare(
      table: string,
      operation: string,
      args: unknown,
      run: () => Promise<unknown>,
    ): Promise<unknown> {
      const round = rounds.getStore();
      if (round === undefined || round.isOver || !sharedTables.has(table) || !operation.startsWith("find"))
        return run();
      const results = resultsByTable.getOrInsert(table, new WeakMap()).getOrInsert(round, new Map());
      // Callers may change their rows.
      return results
        .getOrInsertComputed(JSON.stringify([operation, args]), run)
        .then((rows) => structuredClone(rows));
    },
  };
}
