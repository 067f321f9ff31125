import { z } from "zod";
import { backupPrefix } from "#core/backup/deletion/index.ts";
import type { OldDatabase } from "#core/backup/retention/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { encryptedSuffix } from "#core/engine/storage/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { isCopyName } from "../copying/object-name.ts";

/** Snapkeep's files that an encrypted destination has without encryption. */
export const unencryptedFiles = z.object({
  copies: z.number(),
  backupFiles: z.number(),
  /** The name of one of them. */
  example: z.string(),
  /** false: this is the first listing that found any, so most are about to be replaced. */
  haveStayed: z.boolean(),
});
export type UnencryptedFiles = z.infer<typeof unencryptedFiles>;

/** Whether a file is an unencrypted copy or backup, or the start of one. Files of other programs don't count. */
export function isUnencryptedCopyOrBackup(name: string): boolean {
  const finalName = name.replace(/\.partial$/, "");
  return (
    !finalName.endsWith(encryptedSuffix) && (finalName.startsWith(backupPrefix) || isCopyName(finalName))
  );
}

/** @returns null if there are none. */
export function countUnencrypted(names: readonly string[], haveStayed: boolean): UnencryptedFiles | null {
  const [example] = names;
  const backupFiles = names.filter((name) => name.startsWith(backupPrefix)).length;
  return example === undefined
    ? null
    : { copies: names.length - backupFiles, backupFiles, example, haveStayed };
}

/** Which unencrypted copies can be replaced now. */
export const readEncryptionLimits = async (
  { oldDatabase, clock }: { oldDatabase: Pick<OldDatabase, "readOpenFinding">; clock: Clock },
  tx?: Tx,
) => ({
  now: new Date(clock.nowMs()),
  seenAfter: new Date((await oldDatabase.readOpenFinding(tx))?.seenMs ?? 0),
});
