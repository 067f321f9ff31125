import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type BrokenEntry, type ChainBreak, chainBreak } from "../contract.ts";
import type { AuditStore } from "../store.ts";

const settingKey = "audit.breaks";
const storedBreaks = defineStoredJson("the breaks of the audit log's hash chain", z.array(chainBreak));

/** Oldest first. */
export const listChainBreaks = async (store: AuditStore): Promise<ChainBreak[]> =>
  storedBreaks.readOr(await store.readSetting(settingKey), []);

/** Each break is noted once, however many checks find it. */
export async function noteChainBreak(store: AuditStore, broken: BrokenEntry, foundAt: string): Promise<void> {
  const breaks = await listChainBreaks(store);
  if (breaks.some(({ entry, kind }) => entry === broken.entry && kind === broken.kind)) return;
  await store.putSetting(settingKey, JSON.stringify([...breaks, { ...broken, foundAt }]));
}
