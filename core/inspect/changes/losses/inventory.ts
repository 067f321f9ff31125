// The deletion check and a snapshot are two ways to see a datacenter. The rule for losses gets both in the same form.

import { hash } from "node:crypto";
import {
  countKeyGrowth,
  type LastingRecordCounts,
  type NameSet,
  readIndexKeyNames,
  readIndexRecords,
} from "#core/engine/archive/changes/index.ts";
import type { ReplicatingDatacenter } from "#core/engine/archive/compare/index.ts";
import type { ContentsIndex, IndexedRecord } from "#core/engine/archive/contents-index/index.ts";
import { findRecordOwner, getListField, getTextField, isRecordFields } from "#core/engine/archive/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { LossKind } from "../names.ts";
import { toCountName } from "./lost-counts.ts";
import { countPeerOrReplicatedRecords, isOwnedByPeerOrPrimary } from "./owners.ts";
import { readLinkedAclIds, readNamedRecords, readRecordNameSet } from "./record-names.ts";

export type IndexDeps = { contents: Pick<ContentsService, "openForSinglePass"> };

/** Nodes, service instances and issued tokens are replaced all the time, so only their number counts. */
export const turnoverKinds = ["node", "service", "acl-token"] as const;
export type TurnoverKind = (typeof turnoverKinds)[number];

/** What a datacenter has at one moment. Each function returns null for what can't be seen this way. */
export type DatacenterInventory = {
  readNames: (kind: LossKind) => Promise<NameSet | null>;
  countWithTurnover: (kind: TurnoverKind) => Promise<number | null>;
  /** How many of those belong to a peer or to the primary. */
  countForeign: (kind: TurnoverKind) => Promise<number>;
  readTokenPermissions: () => Promise<TokenPermissions | null>;
  readLinkedIds: () => Promise<ReadonlySet<string> | null>;
};
export type LiveNameLists = ReadonlyMap<LossKind, { count: number; names: NameSet | null }>;

/** Returns null if it can't be read. It tries twice, because only large losses show without an index. */
export async function openIndexWithRetry(
  { contents }: IndexDeps,
  id: string | null,
  creationSignal: AbortSignal | null = null,
): Promise<ContentsIndex | null> {
  if (id === null) return null;
  return contents
    .openForSinglePass(id, creationSignal)
    .catch(() => contents.openForSinglePass(id, null))
    .catch(() => null);
}

export const createUnreadableIndexError = (): AppError =>
  new AppError("storage_failed", "The contents of the latest snapshot can't be read.");

export function createSnapshotInventory(
  index: ContentsIndex,
  primary: ReplicatingDatacenter | null = null,
): DatacenterInventory {
  const linkedIds = memoize(readLinkedAclIds);
  const permissions = memoize(readTokenPermissions);
  async function countIssuedTokens(counts: (token: IndexedRecord) => boolean): Promise<number> {
    let issued = 0;
    for await (const token of readNamedRecords(index, "acl-token"))
      if (findRecordOwner(token) === "issuer" && counts(token)) issued += 1;
    return issued;
  }
  return {
    readNames: memoize((kind) => (kind === "kv" ? readIndexKeyNames(index) : readRecordNameSet(index, kind))),
    countWithTurnover: memoize(async (kind) =>
      kind === "acl-token" ? countIssuedTokens(() => true) : index.count(kind),
    ),
    countForeign: memoize((kind) =>
      kind === "acl-token"
        ? countIssuedTokens((token) => isOwnedByPeerOrPrimary(token, primary))
        : countPeerOrReplicatedRecords(index, toCountName(kind), primary),
    ),
    readTokenPermissions: () => permissions(index),
    readLinkedIds: () => linkedIds(index),
  };
}

/** @param base the snapshot that the datacenter is compared with */
export function createLiveInventory(lists: LiveNameLists, base: ContentsIndex): DatacenterInventory {
  return {
    readNames: async (kind) => lists.get(kind)?.names ?? null,
    countWithTurnover: memoize(async (kind) => {
      const list = lists.get(kind);
      if (list?.names == null) return null;
      const survivingNames = new Set<string>();
      let deletedCount = 0;
      for await (const { names } of readNamedRecords(base, kind)) {
        const [name = ""] = names;
        if (list.names.has(Buffer.from(name))) survivingNames.add(name);
        else deletedCount += 1;
      }
      const added = list.count - survivingNames.size;
      // Consul lists services without their instances, and a new one can have any number.
      return kind === "service" && added > 0 ? null : base.count(kind) - deletedCount + added;
    }),
    countForeign: createSnapshotInventory(base).countForeign,
    readTokenPermissions: async () => null,
    readLinkedIds: async () => null,
  };
}

/** The counts that a snapshot would have now, as far as the lists show them. */
export async function estimateLiveCounts(
  lists: LiveNameLists,
  base: ContentsIndex,
  before: LastingRecordCounts,
): Promise<LastingRecordCounts> {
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
    for await (const { identity } of readIndexRecords(base, kind)) if (!identity.startsWith("[")) count -= 1;
    counts[name] = count;
  }
  return counts;
}

type TokenPermissions = {
  /** What each manually created token permits, by its identity. `deadLinkIds`: its links to deleted policies and roles. */
  byToken: ReadonlyMap<string, { permissions: readonly string[]; deadLinkIds: readonly string[] }>;
  /** The digests of those permissions. */
  all: ReadonlySet<string>;
};

export const toLinkPermission = (kind: string, name: string): string => `${kind} ${name}`;

export const hashPermissions = (permissions: readonly string[]): string =>
  hash("sha256", permissions.toSorted().join("\n"), "base64url");

export function toTokenPermissions(byToken: TokenPermissions["byToken"]): TokenPermissions {
  const permittingTokens = byToken.values().filter(({ permissions }) => permissions.length > 0);
  return { byToken, all: new Set(permittingTokens.map(({ permissions }) => hashPermissions(permissions))) };
}

/** Policies and roles count by their names, because a tool that replaces a token often replaces them, too. */
async function readTokenPermissions(index: ContentsIndex): Promise<TokenPermissions> {
  const linkNames = new Map<string, string>();
  for (const kind of ["acl-policy", "acl-role"] as const)
    for await (const { fields } of readNamedRecords(index, kind))
      linkNames.set(getTextField(fields, "ID"), toLinkPermission(kind, getTextField(fields, "Name")));

  const byToken = new Map<string, { permissions: string[]; deadLinkIds: string[] }>();
  for await (const token of readNamedRecords(index, "acl-token")) {
    if (findRecordOwner(token) !== null) continue;
    const getListItems = (...lists: string[]) =>
      lists.flatMap((list) => getListField(token.fields, list)).filter(isRecordFields);
    const linkIds = getListItems("Policies", "Roles").map((link) => getTextField(link, "ID"));
    const permissions = [
      ...linkIds.map((id) => linkNames.get(id) ?? ""),
      ...getListItems("ServiceIdentities", "NodeIdentities", "TemplatedPolicies").map((item) =>
        JSON.stringify(item),
      ),
      // A token from before Consul 1.4 has its own rules.
      getTextField(token.fields, "Rules"),
    ].filter((permission) => permission !== "");
    byToken.set(token.identity, { permissions, deadLinkIds: linkIds.filter((id) => !linkNames.has(id)) });
  }
  return toTokenPermissions(byToken);
}
