import { toRecordVersion } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { findRecordOwner } from "#core/engine/archive/index.ts";
import {
  createSnapshotInventory,
  type DatacenterInventory,
  hashPermissions,
  toLinkPermission,
} from "../losses/inventory.ts";
import type { LostAcl } from "../losses/lost-acls-store.ts";
import { checkRecordPresence, isPolicyOrRole, type MissingRecord } from "../losses/missing.ts";
import { isOwnedByPeerOrPrimary } from "../losses/owners.ts";
import {
  extractEntryItems,
  getSecretFingerprint,
  type NonKeyLossKind,
  readNamedRecords,
  toBindingTargetId,
} from "../losses/record-names.ts";
import { lossKinds } from "../names.ts";
import type { Observation } from "./observation.ts";

/** `createIndex` is 0 if it is unknown. Consul has none for the items of a config entry. */
export type AbsentRecord = MissingRecord & { createIndex: number };

export type FindLostAcl = (id: string) => Promise<LostAcl | null>;

/** Besides keys, losses track the records of these types individually. */
export const individuallyTrackedKinds = lossKinds.filter(
  (kind) => kind !== "kv" && kind !== "node" && kind !== "service",
);

export async function findAbsentRecords(
  index: ContentsIndex,
  { inventory, primary }: Pick<Observation, "inventory" | "primary">,
  findLostAcl: FindLostAcl = async () => null,
): Promise<AbsentRecord[]> {
  const before = createSnapshotInventory(index);

  async function listAbsentByType(kind: NonKeyLossKind): Promise<AbsentRecord[]> {
    const presentNames = await inventory.readNames(kind);
    if (presentNames === null) return [];
    const absent: AbsentRecord[] = [];
    for await (const record of readNamedRecords(index, kind)) {
      if (findRecordOwner(record) === "issuer" || isOwnedByPeerOrPrimary(record, primary)) continue;
      const { identity, names, fields } = record;
      const candidates = (kind === "config-entry" ? extractEntryItems(fields) : []).map(
        (item): AbsentRecord => ({ ...item, identity, isNeeded: true, isItem: true, createIndex: 0 }),
      );
      if (!presentNames.has(Buffer.from(names[0] ?? ""))) {
        const wholeRecord = { kind, identity, names, createIndex: toRecordVersion(fields).created };
        candidates.push({
          ...wholeRecord,
          ...(kind === "acl-token" && { secret: getSecretFingerprint(fields) }),
          ...(await judgeIfEssential(wholeRecord, before, inventory, findLostAcl)),
        });
      }
      for (const candidate of candidates)
        if ((await checkRecordPresence(candidate, inventory)) !== "present") absent.push(candidate);
    }
    if (kind !== "acl-token" || absent.length === 0) return absent;
    // Other programs issue tokens, too. If half of them were replaced, that is turnover.
    const netDecrease = (await countManualTokens(before)) - (await countManualTokens(inventory));
    return 2 * netDecrease > absent.length ? absent : absent.filter(({ isNeeded }) => isNeeded);
  }

  const absentByType: AbsentRecord[][] = [];
  for (const kind of individuallyTrackedKinds) absentByType.push(await listAbsentByType(kind));
  return absentByType.flat();
}

const countManualTokens = async (inventory: DatacenterInventory): Promise<number> =>
  (await inventory.readTokenPermissions())?.byToken.size ?? 0;

/**
 * A token that follows its policy or role is judged by what it permitted before that loss. Other dead links don't count,
 * because Consul keeps them for years. @returns null if it permitted nothing.
 */
async function hashFormerPermissions(
  identity: string,
  before: DatacenterInventory,
  findLostAcl: FindLostAcl,
): Promise<string | null> {
  const token = (await before.readTokenPermissions())?.byToken.get(identity);
  const permissions = [...(token?.permissions ?? [])];
  for (const id of token?.deadLinkIds ?? []) {
    const lostAcl = await findLostAcl(id);
    if (lostAcl !== null) permissions.push(toLinkPermission(lostAcl.kind, lostAcl.name));
  }
  return permissions.length === 0 ? null : hashPermissions(permissions);
}

/** Applications depend on a linked policy or role, on the only token with its permissions, and on all other records. */
async function judgeIfEssential(
  { kind, identity, names: [id = "", name = ""] }: Omit<MissingRecord, "isNeeded">,
  before: DatacenterInventory,
  now: DatacenterInventory,
  findLostAcl: FindLostAcl,
): Promise<Pick<MissingRecord, "isNeeded" | "permissions">> {
  if (kind === "acl-token") {
    const permissions = await hashFormerPermissions(identity, before, findLostAcl);
    if (permissions === null) return { isNeeded: false };
    return { isNeeded: !(await now.readTokenPermissions())?.all.has(permissions), permissions };
  }
  const linked = isPolicyOrRole(kind)
    ? ((await now.readLinkedIds()) ?? (await before.readLinkedIds()))
    : null;
  return { isNeeded: linked === null || linked.has(id) || linked.has(toBindingTargetId(kind, name)) };
}
