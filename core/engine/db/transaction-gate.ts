import { AsyncLocalStorage } from "node:async_hooks";
import type { PrismaBetterSqlite3 } from "@prisma/adapter-better-sqlite3";
import { noteProgress } from "#core/kernel/workers/round-state.ts";
import { createEventLoopBreaks } from "./event-loop-breaks.ts";
import type { Prisma, PrismaClient } from "./generated/client.ts";
import { retryWhileLocked } from "./retry-while-locked.ts";
import { createSharedReads } from "./shared-reads.ts";
import { findWrittenTable } from "./written-table.ts";

type Factory = InstanceType<typeof PrismaBetterSqlite3>;
type Adapter = Awaited<ReturnType<Factory["connect"]>>;
type Transaction = Awaited<ReturnType<Adapter["startTransaction"]>>;
/** A statement or a transaction, with all calls made inside it. */
type Turn = {
  gate: symbol;
  open: boolean;
  kind: "statement" | "transaction";
  written: Set<string>;
  /** Prisma's client for the transaction, if it has its own connection. */
  transaction: object | null;
};

/** Shared by all databases of this process. */
const turns = new AsyncLocalStorage<Turn>();

/**
 * Prisma's adapter has one connection and would run other statements inside an open transaction, so a rollback would
 * undo them, too. This gate makes them wait until its end, unless they belong to the transaction.
 * @param onWritten gets the names of the written tables after the commit
 */
export function createTransactionGate(onWritten: (tables: ReadonlySet<string>) => void = () => undefined) {
  const gate = Symbol("gate");
  let tail: Promise<void> = Promise.resolve();
  const sharedReads = createSharedReads();
  const letOthersRun = createEventLoopBreaks();

  function acquire(): Promise<() => void> {
    const previousTurn = tail;
    const { promise, resolve: release } = Promise.withResolvers<void>();
    tail = promise;
    return previousTurn.then(letOthersRun).then(() => release);
  }

  const findOwnTurn = () => {
    const turn = turns.getStore();
    return turn?.gate === gate ? turn : null;
  };
  const getCurrentTurnKind = () => {
    const turn = findOwnTurn();
    return turn?.open === true ? turn.kind : null;
  };

  /** Runs `work`. Everything it starts belongs to the same turn until it ends. */
  async function runInTurn<T>(
    kind: Turn["kind"],
    work: () => Promise<T>,
    written: Set<string> = new Set(),
    transaction: object | null = null,
  ): Promise<T> {
    const turn: Turn = { gate, open: true, kind, written, transaction };
    try {
      // Prisma's promises start when they are awaited, so that must happen inside, too.
      return await turns.run(turn, async () => await work());
    } finally {
      turn.open = false;
    }
  }

  const reportWrittenTables = (written: ReadonlySet<string>) => {
    sharedReads.forget(written);
    if (written.size > 0) onWritten(written);
  };

  return {
    acquire,
    sharedReads,
    getCurrentTurnKind,
    getOpenTransaction: () =>
      getCurrentTurnKind() === "transaction" ? (findOwnTurn()?.transaction ?? null) : null,
    runInTurn,
    reportWrittenTables,
    /** Records that the current turn has written to a table. */
    recordWrittenTable: (table: string) => void findOwnTurn()?.written.add(table),
    /** Runs a statement: immediately inside a transaction, otherwise when it is its turn. */
    async runStatement<T>(work: () => Promise<T>): Promise<T> {
      if (getCurrentTurnKind() !== null) return work();
      const release = await acquire();
      const written = new Set<string>();
      try {
        return await runInTurn("statement", work, written);
      } finally {
        release();
        reportWrittenTables(written);
      }
    },
  };
}

export type TransactionGate = ReturnType<typeof createTransactionGate>;

/** Makes every transaction of a driver wait for the gate. */
export function gateTransactions(factory: Factory, gate: TransactionGate): Factory {
  const connect = factory.connect.bind(factory);
  factory.connect = async () => gateAdapterTransactions(await connect(), gate);
  return factory;
}

function gateAdapterTransactions(adapter: Adapter, gate: TransactionGate): Adapter {
  const startTransaction = createWriteLockingStarter(adapter);
  adapter.startTransaction = async (isolation) => {
    // Prisma creates transactions for some statements itself. Those already have their turn.
    if (gate.getCurrentTurnKind() !== null) return startTransaction.call(adapter, isolation);
    return retryWhileLocked(async () => {
      const release = await gate.acquire();
      try {
        return releaseGateOnTransactionEnd(await startTransaction.call(adapter, isolation), release);
      } catch (error) {
        release();
        throw error;
      }
    });
  };
  return adapter;
}

/**
 * Prisma uses a plain BEGIN, which only reads until its first write. If another process (the command line) has written
 * by then, that write fails immediately. So this takes the write lock at the start.
 */
function createWriteLockingStarter(adapter: Adapter): Adapter["startTransaction"] {
  const { startTransaction } = adapter;
  return async (isolation) => {
    const transaction = await startTransaction.call(adapter, isolation);
    try {
      // Nothing was read yet, so nothing is lost in between.
      await adapter.executeScript("COMMIT; BEGIN IMMEDIATE");
    } catch (error) {
      // No transaction is open here. The rollback only lets the adapter start the next one.
      await transaction.rollback();
      throw error;
    }
    return transaction;
  };
}

function releaseGateOnTransactionEnd(transaction: Transaction, release: () => void): Transaction {
  const { commit, rollback } = transaction;
  transaction.commit = () => commit.call(transaction).finally(release);
  transaction.rollback = () => rollback.call(transaction).finally(release);
  return transaction;
}

type Work<T> = (tx: Prisma.TransactionClient) => Promise<T>;
type TransactionOptions = Parameters<PrismaClient["$transaction"]>[1];

/**
 * Makes every statement of a client wait for the gate. This can't be done in the driver: Prisma combines queries of one
 * turn of the event loop, so a transaction's own query could look like one from outside, and the transaction would wait
 * for itself.
 */
export function gateStatements(prisma: PrismaClient, gate: TransactionGate): PrismaClient {
  const guarded = prisma.$extends({
    query: {
      $allOperations: ({ model, operation, args, query }) => {
        noteProgress();
        const table = findWrittenTable(model, operation, args);
        const run = () =>
          gate.runStatement(async () => {
            const result = await query(args);
            if (table !== null) gate.recordWrittenTable(table);
            return result;
          });
        // A transaction already has the lock, and part of it can't be repeated.
        if (gate.getCurrentTurnKind() !== null) return run();
        return gate.sharedReads.runOrShare(model ?? "", operation, args, () => retryWhileLocked(run));
      },
    },
  });
  const inTurns = guarded.$extends({
    client: {
      async $transaction<T>(work: Work<T>, options?: TransactionOptions): Promise<T> {
        if (gate.getCurrentTurnKind() !== null)
          throw new Error("A transaction can't begin inside another; use the open one.");
        const written = new Set<string>();
        const result = await guarded.$transaction(
          (tx) => gate.runInTurn("transaction", () => work(tx as Prisma.TransactionClient), written),
          options,
        );
        gate.reportWrittenTables(written);
        return result;
      },
    },
  });
  // The extensions don't change operations or results, so the type stays valid.
  return inTurns as unknown as PrismaClient;
}
