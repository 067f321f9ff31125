import { isDeepStrictEqual } from "node:util";
import type { Tx } from "#core/engine/db/index.ts";
import { newTokenId } from "#core/kernel/ids.ts";
import { toAuditChanges } from "#core/kernel/operations/audit-changes.ts";
import type { Grant } from "#core/kernel/operations/permission.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { type AuditService, createSystemSubject } from "#core/platform/audit/index.ts";
import { shownChars, tokenAuditFields } from "./names.ts";
import { parseTokenGrants } from "./service.ts";
import { type TokenRow, type TokenStore, toReplacedHash } from "./store.ts";

/** A token whose secret Snapkeep has never seen. */
type DeclaredToken = Pick<TokenRow, "name" | "hash" | "expiresAt"> & { grants: readonly Grant[] };
export type DeclaredTokens = ReturnType<typeof createDeclaredTokens>;

const isSameToken = (row: TokenRow, { name, hash, expiresAt, grants }: DeclaredToken): boolean =>
  row.hash === hash &&
  row.name === name &&
  row.expiresAt?.getTime() === expiresAt?.getTime() &&
  row.grantsJson === JSON.stringify(grants);

/** The tokens of the settings file. They have no creator whose account could end them. */
export function createDeclaredTokens(deps: {
  store: TokenStore;
  audit: Pick<AuditService, "write">;
  clock: Clock;
}) {
  const { store, audit, clock } = deps;

  function writeAuditEntry(
    action: string,
    before: TokenRow | null,
    after: TokenRow,
    tx: Tx,
  ): Promise<unknown> {
    const toAudited = (row: TokenRow) => ({ ...row, grants: parseTokenGrants(row.grantsJson) });
    const subject = createSystemSubject({
      action,
      by: after.makerName,
      target: { id: after.id, label: after.name },
    });
    const changes = toAuditChanges(tokenAuditFields, before && toAudited(before), toAudited(after));
    return audit.write({ ...subject, changes }, "ok", null, tx);
  }

  /** @param earlier the row that had the same secret. */
  async function createToken(token: DeclaredToken, earlier: TokenRow | null, makerName: string, tx: Tx) {
    const { grants, ...fields } = token;
    if (earlier !== null) await store.changeHash(earlier.id, toReplacedHash(earlier.id), tx);
    const row = await store.create(
      {
        ...fields,
        id: newTokenId(),
        prefix: `sha256:${token.hash.slice(0, shownChars)}`,
        grantsJson: JSON.stringify(grants),
        makerId: null,
        makerName,
        createdAt: new Date(clock.nowMs()),
        lastUsedAt: earlier?.lastUsedAt ?? null,
        lastUsedBy: earlier?.lastUsedBy ?? null,
        revokedAt: null,
        unservedAt: null,
        unservedRequest: null,
      },
      tx,
    );
    await writeAuditEntry("token.create", null, row, tx);
  }

  return {
    hasAny: async (byName: string, tx: Tx): Promise<boolean> =>
      (await store.listDeclared(byName, tx)).length > 0,

    /**
     * Revokes the tokens that are no longer declared, and creates the new ones. A token's roles never change, so a changed
     * entry gets a new row for the same secret. A token that an administrator has revoked never returns.
     * @returns the declared tokens whose secret another token has.
     */
    async apply(tokens: readonly DeclaredToken[], byName: string, tx: Tx): Promise<DeclaredToken[]> {
      const idsBefore = await store.readRemovedIds(tx);
      const removedIds = new Set(idsBefore);
      for (const row of await store.listDeclared(byName, tx)) {
        if (tokens.some((token) => isSameToken(row, token))) continue;
        await writeAuditEntry(
          "token.revoke",
          row,
          await store.revoke(row.id, new Date(clock.nowMs()), tx),
          tx,
        );
        removedIds.add(row.id);
      }
      const foreignTokens: DeclaredToken[] = [];
      for (const token of tokens) {
        const earlier = await store.findByHash(token.hash);
        if (earlier === null || removedIds.delete(earlier.id)) await createToken(token, earlier, byName, tx);
        else if (earlier.makerId !== null || earlier.makerName !== byName) foreignTokens.push(token);
      }
      if (!isDeepStrictEqual(removedIds, idsBefore)) await store.writeRemovedIds(removedIds, tx);
      return foreignTokens;
    },
  };
}
