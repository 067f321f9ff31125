import type { Tx } from "./database.ts";

/** An internal value of Snapkeep; null: never written. */
export async function readSetting(tx: Tx, key: string): Promise<string | null> {
  return (await tx.setting.findUnique({ where: { key } }))?.value ?? null;
}

export async function writeSetting(tx: Tx, key: string, value: string): Promise<void> {
  await tx.setting.upsert({ where: { key }, create: { key, value }, update: { value } });
}
