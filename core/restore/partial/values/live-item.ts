import type { LiveItem } from "../contract.ts";
import { type Settled, settle, toApplyChange } from "../keys/key-changes.ts";
import { type Reading, readKeys } from "../keys/read-keys.ts";
import type { ValueReader } from "../plan-files/files.ts";
import type { PlanItem } from "../plan-files/plan-item.ts";
import { readRecordState } from "../writing/put-record.ts";

const keyStates: Record<Settled["kind"], LiveItem> = {
  untouched: { state: "unchanged", text: "" },
  moved: { state: "changed", text: "" },
  done: { state: "matched", text: "" },
  hidden: { state: "unknown", text: "The cluster's saved token can't read this key." },
};

/** Asks Consul what applying the plan would find now. @throws AppError if there was no useful response. */
export async function readLiveItem(reading: Reading, item: PlanItem, values: ValueReader): Promise<LiveItem> {
  if (item.kind !== "kv") return { state: await readRecordState(reading, item, values), text: "" };
  const change = await toApplyChange(item, values);
  if (change === null) throw new Error("Not a key to write.");
  const [live = "hidden"] = await readKeys(reading, [change.key]);
  return keyStates[settle(change, live).kind];
}
