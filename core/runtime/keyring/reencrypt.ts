import { parseDestinationKeys, withNewIdentity } from "#core/backup/destinations/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { type SecretBox, tryDecryptSecret } from "#core/kernel/encryption/secret-box.ts";

const columns = Object.entries(encryptedColumns).flatMap(([table, contexts]) =>
  Object.entries(contexts).map(([column, buildContext]) => ({ table, column, buildContext })),
);

/**
 * Encrypts every stored secret with another generation. Nothing else in its row changes, so no setting counts as edited.
 * @returns how many there were, and how many stay as they are because a lost key encrypted them.
 */
export async function reencryptStoredSecrets(from: SecretBox, to: SecretBox, tx: Tx) {
  const counts = { secrets: 0, lost: 0 };
  for (const { table, column, buildContext } of columns) {
    const rows = await tx.$queryRawUnsafe<{ id: string; encrypted: string }[]>(
      `SELECT "id", "${column}" AS "encrypted" FROM "${table}" WHERE "${column}" IS NOT NULL`,
    );
    for (const { id, encrypted } of rows) {
      const plain = tryDecryptSecret(from, encrypted, buildContext(id));
      if (plain === null) {
        counts.lost += 1;
        continue;
      }
      const isKeys = buildContext === encryptedColumns.Destination.sealedKeys;
      const next = isKeys ? JSON.stringify(await withNewIdentity(parseDestinationKeys(plain))) : plain;
      const update = `UPDATE "${table}" SET "${column}" = ? WHERE "id" = ?`;
      await tx.$executeRawUnsafe(update, to.encrypt(next, buildContext(id)), id);
      counts.secrets += 1;
    }
  }
  return counts;
}
