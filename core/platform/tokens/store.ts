import { z } from "zod";
import type { ApiToken } from "#core/engine/db/generated/client.ts";
import {
  countRowAsBookkeeping,
  type Database,
  readSetting,
  type Tx,
  writeSetting,
} from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

export type TokenRow = ApiToken;

const removedIdsKey = "tokens.removed-from-file";
const storedIds = defineStoredJson("the tokens that have left the settings file", z.array(z.string()));

/** A row whose secret has moved to a newer row has this instead of a hash. */
export const toReplacedHash = (id: string): string => `replaced ${id}`;

export function createTokenStore(db: Database) {
  const { prisma } = db;
  return {
    create: (row: TokenRow, tx: Tx = prisma) => tx.apiToken.create({ data: row }),
    find: (id: string) => prisma.apiToken.findUnique({ where: { id } }),
    findByHash: (hash: string) => prisma.apiToken.findUnique({ where: { hash } }),
    /** @param makerId null: tokens of all users */
    list: (makerId: string | null) =>
      prisma.apiToken.findMany({
        where: makerId === null ? {} : { makerId },
        orderBy: [{ revokedAt: { sort: "asc", nulls: "first" } }, { createdAt: "desc" }],
      }),
    listExpiring: ({ from, until, usedSince }: Record<"from" | "until" | "usedSince", Date>) =>
      prisma.apiToken.findMany({
        where: { revokedAt: null, expiresAt: { gt: from, lte: until }, lastUsedAt: { gte: usedSince } },
        orderBy: [{ name: "asc" }, { id: "asc" }],
      }),
    listDeclared: (makerName: string, tx: Tx) =>
      tx.apiToken.findMany({ where: { makerId: null, makerName, revokedAt: null } }),
    /** The tokens that only ended because they left the settings file, and so return with their lines. */
    readRemovedIds: async (tx: Tx = prisma) =>
      new Set(storedIds.readOr(await readSetting(tx, removedIdsKey), [])),
    writeRemovedIds: (ids: ReadonlySet<string>, tx: Tx) =>
      writeSetting(tx, removedIdsKey, JSON.stringify([...ids])),
    listEndedByHashes: (hashes: readonly string[], now: Date) =>
      prisma.apiToken.findMany({
        where: { hash: { in: [...hashes] }, OR: [{ revokedAt: { not: null } }, { expiresAt: { lte: now } }] },
        orderBy: [{ name: "asc" }, { id: "asc" }],
      }),
    changeHash: (id: string, hash: string, tx: Tx) => tx.apiToken.update({ where: { id }, data: { hash } }),
    revoke: (id: string, revokedAt: Date, tx: Tx) =>
      tx.apiToken.update({ where: { id }, data: { revokedAt } }),
    recordUse: (id: string, lastUsedAt: Date, lastUsedBy: string) =>
      db.transaction(async (tx) => {
        await tx.apiToken.update({ where: { id }, data: { lastUsedAt, lastUsedBy } });
        countRowAsBookkeeping(db);
      }),
    recordUnservedRequest: (id: string, unservedAt: Date, unservedRequest: string) =>
      prisma.apiToken.update({ where: { id }, data: { unservedAt, unservedRequest } }),
  };
}

export type TokenStore = ReturnType<typeof createTokenStore>;
