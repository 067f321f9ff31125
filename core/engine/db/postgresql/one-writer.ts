import { noteProgress } from "#core/kernel/workers/round-state.ts";
import type { Prisma, PrismaClient } from "../generated/client.ts";
import type { TransactionGate } from "../transaction-gate.ts";
import { findWrittenTable } from "../written-table.ts";
import { numberPlaceholders } from "./number-placeholders.ts";

type Work<T> = (tx: Prisma.TransactionClient) => Promise<T>;
type TransactionOptions = Parameters<PrismaClient["$transaction"]>[1];

/**
 * Gives the client the same guarantees as with SQLite: one writer, and a call from inside a transaction's work is part
 * of that transaction.
 */
export function withOneWriter(prisma: PrismaClient, gate: TransactionGate): PrismaClient {
  const guarded = prisma.$extends({
    query: {
      $allOperations: async ({ model, operation, args, query }) => {
        noteProgress();
        const table = findWrittenTable(model, operation, args);
        const queryArgs = /Unsafe$/.test(operation) ? numberSqlPlaceholders(args) : args;
        if (table === null && gate.getCurrentTurnKind() !== null) return query(queryArgs);
        if (table === null)
          return gate.sharedReads.runOrShare(model ?? "", operation, args, async () => query(queryArgs));
        if (gate.getCurrentTurnKind() !== null) {
          const result = await query(queryArgs);
          gate.recordWrittenTable(table);
          return result;
        }
        // Runs a single write in its own transaction, so that it locks the row, too.
        return gate.runStatement(async () => {
          const write = query(queryArgs) as Prisma.PrismaPromise<unknown>;
          // Prisma starts no transaction for a list with only one statement.
          const [result] = await prisma.$transaction([write, prisma.$executeRaw`SELECT 1`]);
          gate.recordWrittenTable(table);
          return result;
        });
      },
    },
  });
  const oneWriter = guarded.$extends({
    client: {
      async $transaction<T>(work: Work<T>, options?: TransactionOptions): Promise<T> {
        if (gate.getCurrentTurnKind() !== null)
          throw new Error("A transaction can't begin inside another; use the open one.");
        // Other calls of this process wait here, without a connection.
        const release = await gate.acquire();
        const written = new Set<string>();
        try {
          const result = await guarded.$transaction(
            (tx) => gate.runInTurn("transaction", () => work(tx as Prisma.TransactionClient), written, tx),
            options,
          );
          gate.reportWrittenTables(written);
          return result;
        } finally {
          release();
        }
      },
    },
  });
  return new Proxy(oneWriter, {
    get(target, name) {
      const client =
        name === "$transaction" || name === "$disconnect" ? target : (gate.getOpenTransaction() ?? target);
      const value: unknown = Reflect.get(client, name);
      return typeof value === "function" ? value.bind(client) : value;
    },
  }) as unknown as PrismaClient;
}

function numberSqlPlaceholders(args: unknown): unknown {
  const [text, ...values] = args as [string, ...unknown[]];
  return [numberPlaceholders(text), ...values];
}
