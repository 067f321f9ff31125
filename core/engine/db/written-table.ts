const writeOperation = /^(?:create|update|upsert|delete)/;
/** The audit log writes in SQL of its own. On PostgreSQL, one statement can write to several tables; the first one counts. */
const writeStatement = /^\s*(?:WITH "\w+" AS \()?(?:INSERT(?: OR \w+)? INTO|UPDATE|DELETE FROM)\s+"(\w+)"/i;

/** The table written by an operation of Prisma's client; null if it only reads. */
export function findWrittenTable(model: string | undefined, operation: string, args: unknown): string | null {
  if (model !== undefined) return writeOperation.test(operation) ? model : null;
  const [text] = Array.isArray(args) ? args : [];
  return typeof text === "string" ? (writeStatement.exec(text)?.[1] ?? null) : null;
}
