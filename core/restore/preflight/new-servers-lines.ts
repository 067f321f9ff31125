import type { ContentsIndex } from "#core/archive/contents-index/index.ts";
import {
  type Archived,
  archivedKinds,
  createArchived,
  findReplaced,
  otherNameWarning,
  replacedWarning,
  type Where,
} from "#core/new-servers/index.ts";
import { type LookedLine, warning } from "./line.ts";
import { records } from "./snapshot-facts.ts";

/** @param withLocks also finds the keys that sessions hold, for which it reads every key. */
export async function readArchived(index: ContentsIndex, { withLocks = false } = {}): Promise<Archived> {
  const archived = createArchived();
  for (const kind of archivedKinds)
    for await (const record of records(index, kind)) archived.take(kind, record);
  if (withLocks && archived.result().sessions.size > 0)
    for await (const entries of index.kv.scan()) for (const entry of entries) archived.lock(entry);
  return archived.result();
}

/** What is different about a rebuilt or renamed datacenter. For the same running one, there are no such checks. */
export async function newServersLines(
  where: Where,
  index: ContentsIndex,
  from: string | null,
): Promise<LookedLine[]> {
  const archived = await readArchived(index);
  // If the nodes can't be read, the check `nodes` says so.
  const replaced = await findReplaced(where, archived).catch(() => []);
  const ids = replacedWarning(replaced);
  const name = otherNameWarning(archived.bound, { from, to: where.datacenter });
  const lines: LookedLine[] = [];
  if (ids !== null) {
    const line = warning("node_ids", ids.title, {
      reason: "replaced",
      detail: ids.detail,
      todo: "This is expected after rebuilding a cluster. After the restore, select Repair nodes on its page. That needs a token from the snapshot with node:write.",
      accept: "I will repair the nodes after the restore",
    });
    lines.push({ ...line, replaced });
  }
  if (name !== null) {
    const line = warning("datacenter_name", name.title, {
      reason: "bound",
      detail: name.detail,
      todo: `Restore into a datacenter named ${from}, or add ${where.datacenter} to these records afterwards.`,
      accept: `These permissions may be denied in ${where.datacenter}`,
    });
    lines.push(line);
  }
  return lines;
}
