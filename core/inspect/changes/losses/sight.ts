// The live check and a snapshot are two ways to see a datacenter. The judge gets both in the same form.

import {
  countKeyGrowth,
  keyNamesIn,
  type NameSet,
  type RecordCounts,
  recordsOf,
  rootFolder,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { ownerOf } from "#core/engine/archive/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { LossKind } from "../names.ts";
import { linkedIdsIn, namedRecords, recordNamesIn } from "./record-names.ts";

export type IndexDeps = { contents: Pick<ContentsService, "openWhole"> };

/** Nodes, service instances and issued tokens are replaced all the time, so only their number counts. */
export const turnoverKinds = ["node", "service", "acl-token"] as const;
export type TurnoverKind = (typeof turnoverKinds)[number];

/** What a datacenter has at one moment. Each function returns null for what can't be seen this way. */
export type Sight = {
  names: (kind: LossKind) => Promise<NameSet | null>;
  turnover: (kind: TurnoverKind) => Promise<number | null>;
  linkedIds: () => Promise<ReadonlySet<string> | null>;
};
export type Lists = ReadonlyMap<LossKind, { count: number; names: NameSet | null }>;

export const openIndex = (
  { contents }: IndexDeps,
  id: string,
  making: AbortSignal | null = null,
): Promise<ContentsIndex | null> => contents.openWhole(id, making).catch(() => null);

export const unreadableIndex = (): AppError =>
  new AppError({ code: "storage_failed", userMessage: "The contents of the latest snapshot can't be read." });

export const countIn = (index: ContentsIndex, kind: LossKind): number =>
  index.kinds().find((one) => one.kind === kind)?.count ?? 0;

function remembered<Key, Value>(find: (key: Key) => Promise<Value>): (key: Key) => Promise<Value> {
  const known = new Map<Key, Promise<Value>>();
  return (key) => {
    const found = known.get(key) ?? find(key);
    known.set(key, found);
    return found;
  };
}

export function snapshotSight(index: ContentsIndex): Sight {
  const linkedIds = remembered(linkedIdsIn);
  return {
    names: remembered((kind) => (kind === "kv" ? keyNamesIn(index, rootFolder) : recordNamesIn(index, kind))),
    turnover: remembered(async (kind) => {
      if (kind !== "acl-token") return countIn(index, kind);
      let issued = 0;
      for await (const record of namedRecords(index, kind)) if (ownerOf(record) === "issuer") issued += 1;
      return issued;
    }),
    linkedIds: () => linkedIds(index),
  };
}

/** @param base the snapshot that the datacenter is compared with */
export function liveSight(lists: Lists, base: ContentsIndex): Sight {
  return {
    names: async (kind) => lists.get(kind)?.names ?? null,
    turnover: remembered(async (kind) => {
      const list = lists.get(kind);
      if (list?.names == null) return null;
      const known = new Set<string>();
      let gone = 0;
      for await (const { names } of namedRecords(base, kind)) {
        const [name = ""] = names;
        if (list.names.has(Buffer.from(name))) known.add(name);
        else gone += 1;
      }
      const added = list.count - known.size;
      // Consul lists services without their instances, and a new one can have any number.
      return kind === "service" && added > 0 ? null : countIn(base, kind) - gone + added;
    }),
    linkedIds: async () => null,
  };
}

/** The counts that a snapshot would have now, as far as the lists show them. */
export async function liveCounts(
  lists: Lists,
  base: ContentsIndex,
  before: RecordCounts,
): Promise<RecordCounts> {
  const counts: Record<string, number> = {};
  const keys = lists.get("kv")?.names;
  if (keys != null) {
    // The list lacks Enterprise's other namespaces, so only the difference counts.
    counts.keys = (before.keys ?? 0) + (await countKeyGrowth(base, keys));
  }
  for (const kind of ["acl-policy", "acl-role", "config-entry"] as const) {
    const listed = lists.get(kind)?.count;
    if (listed === undefined) continue;
    const name = kind === "config-entry" ? "config" : "acl";
    let count = (counts[name] ?? before[name] ?? 0) + listed;
    for await (const { identity } of recordsOf(base, kind)) if (!identity.startsWith("[")) count -= 1;
    counts[name] = count;
  }
  return counts;
}
