import {
  type ColumnTypes,
  type Database,
  readSetting,
  type Tx,
  writeSetting,
} from "#core/engine/db/index.ts";
import { sortByName } from "#core/kernel/text/compare-names.ts";

type NewTicket = {
  id: string;
  kind: ColumnTypes["Ticket"]["kind"];
  objectId: string;
  userId: string;
  contextJson: string;
  correlationId: string;
  expiresAt: Date;
};
type NewPasskey = {
  id: string;
  name: string;
  publicKey: string;
  userId: string;
  credentialID: string;
  counter: number;
  deviceType: string;
  backedUp: boolean;
  transports: string | null;
  createdAt: Date;
  aaguid: string | null;
};
type UserChange = {
  grantsJson?: string;
  grantsFrom?: string;
  groupsJson?: string;
  breakGlass?: boolean;
  disabledAt?: Date | null;
  lastSignInAt?: Date;
  twoFactorEnabled?: boolean;
};
type SessionChange = { updatedAt?: Date; expiresAt?: Date; confirmedAt?: Date; twoFactor?: boolean };

/** Settings stored per user. */
export const userKeys = {
  /** When the user got a one-time password, which must be changed at the first sign-in. */
  oneTime: (userId: string) => `password.change:${userId}`,
  /** The time step of the last code that was used. */
  totpStep: (userId: string) => `totp.step:${userId}`,
  /** Whether the identity provider reported two-factor authentication for the user's last sign-in. */
  reportedTwoFactor: (userId: string) => `sign-in.twoFactor:${userId}`,
  /** The addresses of the user's recent sign-ins. */
  addresses: (userId: string) => `sign-in.addresses:${userId}`,
};

const signInMethodFields = {
  accounts: { select: { providerId: true } },
  _count: { select: { passkeys: true } },
} as const;
/** The provider of local accounts. Users of the identity provider have none. */
const credential = "credential";

export type UserRow = NonNullable<Awaited<ReturnType<AccessStore["findUser"]>>>;
export type AccessStore = ReturnType<typeof createAccessStore>;

export function createAccessStore(db: Database) {
  return {
    ...createUserQueries(db),
    ...createSignInQueries(db),
    ...createSettingQueries(db),
    ...createTicketQueries(db),
  };
}

function createUserQueries(db: Database) {
  return {
    countUsers: () => db.prisma.user.count(),
    findUser: (id: string, tx: Tx = db.prisma) =>
      tx.user.findUnique({ where: { id }, include: signInMethodFields }),
    findUserByName: (username: string, tx: Tx = db.prisma) =>
      tx.user.findUnique({ where: { username }, include: signInMethodFields }),
    findUserByAccount: (providerId: string, accountId: string, tx: Tx = db.prisma) =>
      tx.user.findFirst({
        where: { accounts: { some: { providerId, accountId } } },
        include: signInMethodFields,
      }),
    listUsers: (tx: Tx = db.prisma) =>
      tx.user.findMany({ include: signInMethodFields, orderBy: { name: "asc" } }).then(sortByName),
    setGrants: (id: string, grantsJson: string, grantsFrom: string, tx: Tx = db.prisma) =>
      tx.user.update({ where: { id }, data: { grantsJson, grantsFrom } }),
    changeUser: (id: string, data: UserChange, tx: Tx = db.prisma) => tx.user.update({ where: { id }, data }),
    /** Also deletes sessions, passwords, codes and passkeys. API tokens stay as revoked rows. */
    async removeUserAndRevokeTokens(id: string, now: Date, tx: Tx): Promise<void> {
      await tx.apiToken.updateMany({ where: { makerId: id, revokedAt: null }, data: { revokedAt: now } });
      await tx.setting.deleteMany({
        where: { key: { in: Object.values(userKeys).map((key) => key(id)) } },
      });
      await tx.user.delete({ where: { id } });
    },
    /** The number of sessions and valid API tokens per user. */
    async countSessionsAndTokens(now: Date, tx: Tx = db.prisma) {
      const sessions = await tx.session.groupBy({
        by: ["userId"],
        where: { expiresAt: { gt: now } },
        _count: { _all: true },
      });
      const tokens = await tx.apiToken.groupBy({
        by: ["makerId"],
        where: { revokedAt: null, OR: [{ expiresAt: null }, { expiresAt: { gt: now } }] },
        _count: { _all: true },
      });
      return {
        sessions: new Map(sessions.map((row) => [row.userId, row._count._all])),
        tokens: new Map(tokens.map((row) => [row.makerId, row._count._all])),
      };
    },
  };
}

function createSignInQueries(db: Database) {
  return {
    readPasswordHash: async (userId: string, tx: Tx = db.prisma) =>
      (await tx.account.findFirst({ where: { userId, providerId: credential } }))?.password ?? null,
    setPasswordHash: (userId: string, password: string, tx: Tx = db.prisma) =>
      tx.account.updateMany({ where: { userId, providerId: credential }, data: { password } }),
    /** Only if the password wasn't changed in the meantime. */
    replacePasswordHash: (userId: string, before: string, password: string) =>
      db.prisma.account.updateMany({
        where: { userId, providerId: credential, password: before },
        data: { password },
      }),

    listSessions: (userId: string, now: Date, tx: Tx = db.prisma) =>
      tx.session.findMany({ where: { userId, expiresAt: { gt: now } }, orderBy: { createdAt: "desc" } }),
    /**
     * Also ends the sign-ins that wait for their code, which the sign-in library stores with the user's ID as their value.
     * @param exceptId a session to keep. @returns the number of ended sessions
     */
    async endSessions(userId: string, exceptId: string | null, tx: Tx = db.prisma): Promise<number> {
      await tx.verification.deleteMany({ where: { value: userId } });
      const where = { userId, ...(exceptId === null ? {} : { NOT: { id: exceptId } }) };
      return (await tx.session.deleteMany({ where })).count;
    },
    endSession: async (userId: string, id: string, tx: Tx = db.prisma) =>
      (await tx.session.deleteMany({ where: { userId, id } })).count === 1,
    findSession: (id: string, tx: Tx = db.prisma) => tx.session.findUnique({ where: { id } }),
    listOpenSessions: (now: Date, tx: Tx) => tx.session.findMany({ where: { expiresAt: { gt: now } } }),
    /** A session that has expired in the meantime stays expired. */
    changeSession: (id: string, now: Date, data: SessionChange, tx: Tx = db.prisma) =>
      tx.session.updateMany({ where: { id, expiresAt: { gt: now } }, data }),

    findTwoFactor: (userId: string, tx: Tx = db.prisma) => tx.twoFactor.findFirst({ where: { userId } }),
    /** Replaces any existing one. */
    async replaceWithUnverifiedTwoFactor(
      row: { id: string; userId: string; secret: string; backupCodes: string },
      tx: Tx,
    ) {
      await tx.twoFactor.deleteMany({ where: { userId: row.userId } });
      await tx.twoFactor.create({ data: { ...row, verified: false } });
    },
    confirmTwoFactor: (userId: string, backupCodes: string, tx: Tx) =>
      tx.twoFactor.updateMany({ where: { userId }, data: { backupCodes, verified: true } }),
    removeTwoFactor: (userId: string, tx: Tx) => tx.twoFactor.deleteMany({ where: { userId } }),

    listPasskeys: (userId: string, tx: Tx = db.prisma) =>
      tx.passkey.findMany({ where: { userId }, orderBy: { createdAt: "asc" } }),
    findPasskey: (credentialID: string) => db.prisma.passkey.findFirst({ where: { credentialID } }),
    addPasskey: (data: NewPasskey, tx: Tx) => tx.passkey.create({ data }),
    setPasskeyCounter: (id: string, counter: number) =>
      db.prisma.passkey.updateMany({ where: { id }, data: { counter } }),
    renamePasskey: async (userId: string, id: string, name: string, tx: Tx) =>
      (await tx.passkey.updateMany({ where: { id, userId }, data: { name } })).count === 1,
    /** @param id null: all of them. @returns the number of removed passkeys */
    removePasskeys: async (userId: string, id: string | null, tx: Tx) =>
      (await tx.passkey.deleteMany({ where: { userId, ...(id === null ? {} : { id }) } })).count,
  };
}

function createSettingQueries(db: Database) {
  return {
    readSetting: (key: string, tx: Tx = db.prisma) => readSetting(tx, key),
    listSettingsByPrefix: (prefix: string, tx: Tx = db.prisma) =>
      tx.setting.findMany({ where: { key: { startsWith: prefix } } }),
    writeSetting: (key: string, value: string, tx: Tx = db.prisma) => writeSetting(tx, key, value),
    removeSetting: (key: string, tx: Tx = db.prisma) => tx.setting.deleteMany({ where: { key } }),
    /** Removes the setting only if it still holds `value`. @returns whether this call removed it. */
    removeSettingIfEqual: async (key: string, value: string, tx: Tx) =>
      (await tx.setting.deleteMany({ where: { key, value } })).count === 1,
  };
}

function createTicketQueries(db: Database) {
  return {
    addTicket: (ticket: NewTicket, tx: Tx = db.prisma) => tx.ticket.create({ data: ticket }),
    findTicket: (id: string) => db.prisma.ticket.findUnique({ where: { id } }),
    /** A conditional write: of two simultaneous calls, only one returns true. */
    redeemTicket: async (id: string, now: Date) =>
      (
        await db.prisma.ticket.updateMany({
          where: { id, redeemedAt: null, expiresAt: { gt: now } },
          data: { redeemedAt: now },
        })
      ).count === 1,
    listUnusedTickets: () =>
      db.prisma.ticket.findMany({
        where: { redeemedAt: null },
        select: { correlationId: true, expiresAt: true },
      }),
    /** Deletes tickets that expired long ago and returns the unused ones. */
    async sweepTickets(before: Date) {
      const unused = await db.prisma.ticket.findMany({
        where: { expiresAt: { lt: before }, redeemedAt: null },
      });
      await db.prisma.ticket.deleteMany({ where: { expiresAt: { lt: before } } });
      return unused;
    },
  };
}
