import { z } from "zod";
import { readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

const key = "settings-file-applied";

/** `textMark`: a signature of the file's own text, which a renewed secret doesn't change. `ids`: what it manages. */
const lastApplied = z.object({
  file: z.string(),
  textMark: z.string(),
  ids: z.array(z.string()),
  hasDoubts: z.boolean(),
  /** The fields that the entry of each item had, by the item's ID. Rows from before 2.0 have none. */
  fields: z.record(z.string(), z.array(z.string())).default({}),
});
export type LastApplied = z.infer<typeof lastApplied>;
const storedApplied = defineStoredJson("which settings file was applied", lastApplied.nullable());

/** The settings file of the server's last start. null: it had none, or was an older version. */
export async function readLastAppliedSettingsFile(tx: Tx): Promise<LastApplied | null> {
  const stored = await readSetting(tx, key);
  return storedApplied.readOr(stored, null);
}

export const writeLastAppliedSettingsFile = (tx: Tx, applied: LastApplied | null) =>
  writeSetting(tx, key, JSON.stringify(applied));
