import { idOfRecord, mayEnd } from "#core/engine/archive/identity/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Fresh, Side } from "#core/restore/verdict/index.ts";
import { isOtherConsul, otherConsulText } from "../other-consul.ts";
import { records } from "../preflight/snapshot-facts.ts";
import type { RestoreRecord } from "../store.ts";
import type { RunDeps } from "./deps.ts";

/** A stored snapshot as one of the two sides of the comparison. */
export function sideOf({ snapshots, contents }: Pick<RunDeps, "snapshots" | "contents">, id: string): Side {
  return {
    open: async () => (await snapshots.openArchive(id)).open(),
    async endsByItself(endsBeforeMs) {
      const index = await contents.indexOf(await snapshots.stored(id));
      const found: string[] = [];
      for (const kind of ["acl-token", "prepared-query", "ca-root"] as const) {
        for await (const record of records(index, kind))
          if (mayEnd(record, endsBeforeMs)) found.push(idOfRecord(record.kind, record.identity));
      }
      return found;
    },
  };
}

/** Snapshots of a restore's target, in a store of their own. */
export function createFresh(
  { clusters, snapshots, checks, log }: Pick<RunDeps, "clusters" | "snapshots" | "checks" | "log">,
  row: RestoreRecord,
): Fresh {
  const id = `check-${row.id}`;
  return {
    async take(token, signal) {
      if (await isOtherConsul(clusters, row))
        throw new AppError({ code: "conflict", userMessage: `${otherConsulText}.` });
      const target = { clusterId: row.clusterId ?? "", datacenter: row.datacenter };
      await snapshots.takeTemporary({
        ...target,
        id,
        token,
        store: checks,
        signal,
        onBytes: () => undefined,
      });
    },
    open: () => checks.open(id),
    remove: () =>
      checks
        .remove(id)
        .catch((error: unknown) => log.warn({ err: error }, "verification snapshot could not be deleted")),
  };
}
