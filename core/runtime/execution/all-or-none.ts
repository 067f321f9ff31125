import type { Database, Tx } from "#core/engine/db/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import { createExecute } from "./execute.ts";

type Deps = Parameters<typeof createExecute>[0];

/**
 * Runs several changes as one: if one is rejected, none is applied. The rejection stays in the audit log. Only
 * operations that read or change the database can be included, because others can't be rolled back.
 */
export async function executeAllOrNone<T>(
  { db, audit, ...rest }: Deps,
  work: (run: ReturnType<typeof createExecute>, tx: Tx) => Promise<T>,
): Promise<T> {
  const afterCommit: (() => unknown)[] = [];
  const refusals: (() => Promise<unknown>)[] = [];
  try {
    const result = await db.transaction((tx) => {
      const joined: Database = { ...db, transaction: (inner) => inner(tx) };
      const writeOrDeferAuditEntry: AuditService["write"] = async (subject, outcome, detail, callerTx) => {
        if (callerTx !== undefined) return audit.write(subject, outcome, detail, callerTx);
        refusals.push(() => audit.write(subject, outcome, detail));
        return 0;
      };
      const deferUntilCommit = (done: () => unknown) => void afterCommit.push(done);
      return work(
        createExecute({
          ...rest,
          db: joined,
          audit: { ...audit, write: writeOrDeferAuditEntry },
          later: deferUntilCommit,
        }),
        tx,
      );
    });
    for (const done of afterCommit) done();
    return result;
  } catch (error) {
    for (const refusal of refusals) await refusal();
    throw error;
  }
}
