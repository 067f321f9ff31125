import type { DrillRow } from "#core/restore/drills/contract.ts";
import type { TestRuntime } from "./runtime.ts";
import { waitFor } from "./wait-for.ts";

/** The audit entries of a drill, each as its action, outcome and actor. */
export async function auditOf(
  ask: Pick<TestRuntime, "auditRows">,
  { correlationId }: DrillRow,
): Promise<string[]> {
  const rows = (await ask.auditRows()).filter((row) => row.correlationId === correlationId);
  return rows.map((row) => `${row.action} ${row.outcome} ${row.actorName}`);
}

export function ended(ask: Pick<TestRuntime, "execute">, id: string): Promise<DrillRow> {
  return waitFor(`drill ${id} to end`, async () => {
    const row = await ask.execute("drills.get", { id });
    return row.state === "running" ? null : row;
  });
}
