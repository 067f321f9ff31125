import type { z } from "zod";
import { type Tx, toJson } from "#core/engine/db/index.ts";
import { createTokenSecret, hashToken } from "#core/kernel/encryption/token-secret.ts";
import { AppError, createConflictError, createNotFoundError } from "#core/kernel/errors.ts";
import { newTokenId } from "#core/kernel/ids.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  areGrantsWithin,
  evaluateAccess,
  findStrongestRole,
  grantsSchema,
} from "#core/platform/access/contract.ts";
import {
  type createTokenInput,
  expiryWarningDays,
  folderTokenPrefix,
  shownChars,
  type TokenView,
  tokenPrefix,
  tokenView,
} from "./contract.ts";
import { type TokenRow, type TokenStore, toReplacedHash } from "./store.ts";

const storedGrants = defineStoredJson("the roles of an API token", grantsSchema);

/** The last use is only saved once per minute, because a write would take longer than the request itself. */
const usedEveryMs = 60_000;
/** Longer than the pause of a weekly script. */
const unservedShownMs = 14 * dayMs;
/** Longer than the pause of a monthly script. */
const inUseMs = 35 * dayMs;

export type TokenService = ReturnType<typeof createTokenService>;

export function createTokenService(deps: {
  store: TokenStore;
  clock: Clock;
  /** A user's current roles, or null if the user was removed or disabled. */
  readUserGrants: (userId: string) => Promise<readonly Grant[] | null>;
}) {
  const { store, clock, readUserGrants } = deps;

  /** The creator's roles: undefined for a token from the command line, null if the creator no longer exists. */
  const readCreatorGrants = async (row: TokenRow) =>
    row.makerId === null ? undefined : await readUserGrants(row.makerId);

  function determineTokenState(
    row: TokenRow,
    creatorGrants: readonly Grant[] | null | undefined,
  ): TokenView["state"] {
    if (row.revokedAt !== null) return "revoked";
    if (row.expiresAt !== null && row.expiresAt.getTime() <= clock.nowMs()) return "expired";
    return creatorGrants === null ? "maker gone" : "active";
  }

  async function toView(row: TokenRow): Promise<TokenView> {
    const { hash: _, grantsJson, unservedAt: at, unservedRequest: request, ...publicFields } = row;
    const isRecent = at !== null && request !== null && clock.nowMs() - at.getTime() < unservedShownMs;
    const unserved = isRecent ? { at: at.toISOString(), request } : null;
    const state = determineTokenState(row, await readCreatorGrants(row));
    return toJson(tokenView, { ...publicFields, grants: parseTokenGrants(grantsJson), unserved, state });
  }

  return {
    /**
     * Finds the caller of a token. @param address the client's address.
     * @returns null for every invalid text, without a reason.
     */
    async authenticate(text: string, address: string): Promise<Extract<Caller, { kind: "token" }> | null> {
      if (!text.startsWith(tokenPrefix)) return null;
      const row = await store.findByHash(hashToken(text));
      if (row === null) return null;
      // Read once: if the creator is removed between two reads, the second one would set no limit.
      const creatorGrants = await readCreatorGrants(row);
      if (creatorGrants === null || determineTokenState(row, creatorGrants) !== "active") return null;
      const nowMs = clock.nowMs();
      const isFresh = row.lastUsedAt !== null && Math.abs(nowMs - row.lastUsedAt.getTime()) < usedEveryMs;
      if (!isFresh || row.lastUsedBy !== address) await store.recordUse(row.id, new Date(nowMs), address);
      const grants = parseTokenGrants(row.grantsJson);
      return {
        kind: "token",
        tokenId: row.id,
        name: `api:${row.name}`,
        role: findStrongestRole(grants),
        makerId: row.makerId,
        grants,
        ...(creatorGrants && { within: creatorGrants }),
      };
    },

    async isActive(id: string): Promise<boolean> {
      const row = await store.find(id);
      return row !== null && determineTokenState(row, await readCreatorGrants(row)) === "active";
    },

    /** The ID of a valid token, without recording its use. */
    async findActiveId(text: string): Promise<string | null> {
      const row = await store.findByHash(hashToken(text));
      return row !== null && determineTokenState(row, await readCreatorGrants(row)) === "active"
        ? row.id
        : null;
    },

    /** Records a request for Consul's API that Snapkeep doesn't serve. */
    async recordUnsupportedRequest(id: string, request: string): Promise<void> {
      await store.recordUnservedRequest(id, new Date(clock.nowMs()), request);
    },

    /** For the log: which invalid token was used and why it is invalid. null for unknown texts. */
    async findRejectedToken(text: string): Promise<{ id: string; name: string; why: string } | null> {
      const row = await store.findByHash(hashToken(text));
      if (row === null) return null;
      const state = determineTokenState(row, await readCreatorGrants(row));
      return { id: row.id, name: `api:${row.name}`, why: refusalTexts[state] };
    },

    /** The tokens that are in use, and expire soon. */
    async listExpiring(): Promise<TokenView[]> {
      const nowMs = clock.nowMs();
      const rows = await store.listExpiring({
        from: new Date(nowMs),
        until: new Date(nowMs + expiryWarningDays * dayMs),
        usedSince: new Date(nowMs - inUseMs),
      });
      return (await Promise.all(rows.map(toView))).filter(({ state }) => state === "active");
    },

    /** Those of these tokens that are revoked or expired. */
    listEndedByHashes: async (hashes: readonly string[]): Promise<TokenView[]> =>
      hashes.length === 0
        ? []
        : Promise.all((await store.listEndedByHashes(hashes, new Date(clock.nowMs()))).map(toView)),

    /** All tokens for callers who manage access, otherwise their own. */
    async list(caller: Caller): Promise<TokenView[]> {
      const canSeeAll =
        caller.kind === "system" || evaluateAccess(caller, "access.manage", [everywhere]).allowed;
      const rows = await store.list(canSeeAll ? null : caller.kind === "person" ? caller.userId : "");
      const removedIds = await store.readRemovedIds();
      const views = await Promise.all(rows.map(toView));
      return views.map((view) => (removedIds.has(view.id) ? { ...view, canReturn: true } : view));
    },

    /**
     * @returns the token and its text, which is not stored.
     * @throws AppError `forbidden` if it would have more permissions than its creator.
     */
    async create(
      input: z.output<typeof createTokenInput>,
      caller: Caller,
      tx: Tx,
    ): Promise<{ token: TokenView; text: string }> {
      if (caller.kind === "token") throw new AppError("forbidden", "API tokens can't create other tokens.");
      if (caller.kind === "person" && !areGrantsWithin(input.grants, caller.grants)) {
        throw new AppError("forbidden", "A token can't have more permissions than its creator.", {
          field: "grants",
        });
      }
      const prefix = input.grants[0]?.role === "folder" ? folderTokenPrefix : tokenPrefix;
      const text = createTokenSecret(prefix);
      const nowMs = clock.nowMs();
      const row: TokenRow = {
        id: newTokenId(),
        name: input.name,
        prefix: text.slice(0, prefix.length + shownChars),
        hash: hashToken(text),
        grantsJson: JSON.stringify(input.grants),
        makerId: caller.kind === "person" ? caller.userId : null,
        makerName: caller.name,
        createdAt: new Date(nowMs),
        expiresAt: input.lifeDays === null ? null : new Date(nowMs + input.lifeDays * dayMs),
        lastUsedAt: null,
        lastUsedBy: null,
        revokedAt: null,
        unservedAt: null,
        unservedRequest: null,
      };
      await store.create(row, tx);
      return { token: await toView(row), text };
    },

    /** @throws AppError `not_found` also for other users' tokens, unless the caller manages access. */
    async get(id: string, caller: Caller): Promise<TokenView> {
      const row = await store.find(id);
      const canSeeAll =
        caller.kind === "system" || evaluateAccess(caller, "access.manage", [everywhere]).allowed;
      const isOwn = caller.kind === "person" && row?.makerId === caller.userId;
      if (row === null || !(canSeeAll || isOwn)) throw createNotFoundError("token");
      return toView(row);
    },

    /**
     * Ends a token for good, also one that has left the settings file.
     * @returns when it stopped working.
     * @throws AppError `conflict` if its secret has moved to another token, which would go on working.
     */
    async revoke(id: string, tx: Tx): Promise<string> {
      const row = await store.find(id);
      if (row?.hash === toReplacedHash(id))
        throw createConflictError(
          `A newer token has taken over this secret. Revoke the latest token with the prefix ${row.prefix}.`,
        );
      const removedIds = await store.readRemovedIds(tx);
      if (removedIds.delete(id)) await store.writeRemovedIds(removedIds, tx);
      if (row?.revokedAt) return row.revokedAt.toISOString();
      const now = new Date(clock.nowMs());
      await store.revoke(id, now, tx);
      return now.toISOString();
    },
  };
}

const refusalTexts: Record<TokenView["state"], string> = {
  revoked: "This API token was revoked.",
  expired: "This API token has expired.",
  "maker gone": "The user who created this API token was removed or disabled.",
  active: "This API token was rejected.",
};

/** A damaged row gives no permissions. */
export function parseTokenGrants(json: string) {
  return storedGrants.readOr(json, []);
}
