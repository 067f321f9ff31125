import type { ApiToken } from "#core/engine/db/generated/client.ts";
import { countRowAsBookkeeping, type Database, type Tx } from "#core/engine/db/index.ts";

export type TokenRow = ApiToken;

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
