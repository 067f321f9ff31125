import type { Tx } from "./database.ts";

/** Runs a part of a transaction. `rollBack` undoes what this part has written so far, and the transaction continues. */
export async function withSavepoint<T>(
  tx: Tx,
  work: (rollBack: () => Promise<unknown>) => Promise<T>,
): Promise<T> {
  await tx.$executeRawUnsafe("SAVEPOINT part");
  const result = await work(() => tx.$executeRawUnsafe("ROLLBACK TO SAVEPOINT part"));
  await tx.$executeRawUnsafe("RELEASE SAVEPOINT part");
  return result;
}
