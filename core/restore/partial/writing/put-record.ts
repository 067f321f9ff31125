import { consulSays, withoutForwarding } from "#core/engine/consul/index.ts";
import { cleanText } from "#core/kernel/clean-text.ts";
import { toAppError } from "#core/kernel/errors.ts";
import type { Reading } from "../keys/read-keys.ts";
import type { ValueReader } from "../plan-files/files.ts";
import type { PlanItem, StoredRecord } from "../plan-files/plan-item.ts";
import type { ItemResult } from "../plan-files/results.ts";
import { withMissingRules } from "../planning/missing-rules.ts";
import { hasNewSurroundings } from "../planning/surroundings.ts";
import {
  differingFields,
  endpointOf,
  type LiveRecord,
  type Said,
  standOf,
  standsAt,
} from "../records/index.ts";
import { accepted, casAttemptsMax, isCasFailure } from "../records/kind.ts";
import { matchedText, movedSinceText, movedText, unknownIndexText } from "./run.ts";

export type RecordResult = ItemResult & {
  /** Consul doesn't respond, so each further record would only wait for that, too. */
  stops?: boolean;
  /** Also set for an undo, whose item then stays `applied`. */
  isRefused?: boolean;
};

async function open(reading: Reading, item: PlanItem, values: ValueReader) {
  // A record to delete is looked up by its previous contents.
  const stored = item.want ?? item.before;
  if (item.kind === "kv" || stored === null) throw new Error("Not a record to write.");
  const endpoint = endpointOf(item.kind, item.isEntryItem);
  const wanted = await values.readRecord(stored.at);
  return {
    endpoint,
    wanted,
    before: item.before === null ? null : await values.readRecord(item.before.at),
    find: (ref = wanted.ref) => endpoint.find(reading, wanted.body, ref),

    /** If Consul refuses to show the record or is unreachable, nothing was written. */
    async guarded(work: () => Promise<ItemResult>): Promise<RecordResult> {
      const found = await work().catch((error: unknown): RecordResult => {
        const { code, userMessage: text } = toAppError(error);
        return { result: "refused", index: 0, text, stops: code === "consul_unreachable" };
      });
      if (found.result !== "refused") return found;
      const text = await withMissingRules(reading, found.text, endpoint.rights(wanted.body));
      return { ...found, text, isRefused: true };
    },
  };
}

/**
 * Writes a record through its endpoint if it hasn't changed since the plan was created. These endpoints have no
 * transactions, and only config entries have check-and-set. If someone else writes between the check and our write,
 * that write is lost.
 */
export async function putRecord(
  reading: Reading,
  item: PlanItem,
  values: ValueReader,
): Promise<RecordResult> {
  const { endpoint, wanted, find, guarded } = await open(reading, item, values);
  if (item.action === "delete")
    return guarded(() => deleteAt(item.index, find, (live) => endpoint.remove(reading, live)));
  return guarded(async () => {
    if (await hasNewSurroundings(reading, wanted))
      return isBack(await find(), wanted) ? matched : { ...skipped, text: newSurroundingsText };
    const body = { ...wanted.body, ...wanted.atCreation };
    const found = await writeAt(item.index, find, (live) => endpoint.put(reading, body, live));
    if (found === null) return isBack(await find(), wanted) ? matched : skipped;
    const { live, said } = found;
    const now = await find(idIn(said)).catch(() => null);
    const isThere = isWritten(now, wanted, item.index);
    if (said.status !== 200 && !isThere) return refusedOr(said, "unknown");
    const hasId = endpoint.newIdText !== "" && now !== null && !now.ref.startsWith("/");
    const isNew = live === null && hasId && now.ref !== wanted.ref;
    // Without a response, the current record may be from someone else and must not be undone.
    const isOurs = isThere && said.status === 200;
    const newId = isNew ? `Consul assigned a new ID, ${now.ref}. ${endpoint.newIdText}` : "";
    // If someone else has changed the record in the meantime, it can't be undone.
    const text = isOurs ? newId : [newId, unknownIndexText].filter((one) => one !== "").join(" ");
    return {
      result: "applied",
      index: isOurs && now !== null ? standOf(now) : 0,
      text,
      ref: now?.ref ?? wanted.ref,
    };
  });
}

const deleted: ItemResult = { result: "applied", index: 0, text: "" };
const matched: ItemResult = { result: "matched", index: 0, text: matchedText };
const skipped: ItemResult = { result: "conflict", index: 0, text: movedText };
const newSurroundingsText =
  "Skipped, because a wildcard intention or the settings of its config entry changed after the plan was created.";

/** A token with another secret helps no application. */
function isBack(now: LiveRecord | null, { body, atCreation }: StoredRecord): boolean {
  const secret = atCreation?.SecretID;
  if (now === null || (secret !== undefined && secret !== now.atCreation?.SecretID)) return false;
  return differingFields(now.body, body).length === 0;
}

async function deleteAt(
  stand: number,
  find: () => Promise<LiveRecord | null>,
  remove: (live: LiveRecord) => Promise<Said>,
): Promise<ItemResult> {
  const found = await writeAt(stand, find, async (live) => (live === null ? accepted : remove(live)));
  if (found === null) return (await find()) === null ? matched : skipped;
  return found.said.status === 200 ? deleted : refusedOr(found.said, "unknown");
}

/** Undoes a record: deletes a new one, and restores the previous contents of a changed one. */
export async function undoRecord(
  reading: Reading,
  item: PlanItem,
  applied: ItemResult,
  values: ValueReader,
): Promise<RecordResult> {
  const { endpoint, before, find, guarded } = await open(reading, item, values);
  const findOurs = () => find(applied.ref);
  const found = await guarded(async () => {
    if (before === null && (await findOurs()) === null) return undone(applied, null);
    const written = await writeAt(applied.index, findOurs, (live) => {
      if (before !== null) return endpoint.put(reading, { ...before.body, ...before.atCreation }, live);
      return live === null ? Promise.resolve(accepted) : endpoint.remove(reading, live);
    });
    if (written === null) return { result: "undo_conflict", index: 0, text: movedSinceText };
    // With the index of the original write, so that an unknown result can be checked again.
    if (written.said.status !== 200)
      return { ...applied, ...refusedOr(written.said, "unknown"), index: applied.index };
    const now = item.deadLinks === undefined ? null : await findOurs().catch(() => null);
    return undone(applied, before !== null && isWritten(now, before, applied.index) ? now : null);
  });
  // If Consul refuses to undo it, the record is still there, and another attempt is possible.
  return found.result === "refused" ? { ...found, ...applied, text: found.text } : found;
}

/** Its ID and its index tell later plans which links it had. */
const undone = (applied: ItemResult, now: LiveRecord | null): ItemResult => ({
  ...applied,
  result: "undone",
  index: now?.index ?? 0,
  text: "",
});

/**
 * Finds the result of a write without a response. null: nothing was written.
 * @param applied the result of applying, if the write was to undo it.
 */
export async function settleRecord(
  reading: Reading,
  item: PlanItem,
  values: ValueReader,
  applied: ItemResult | undefined,
): Promise<ItemResult | null> {
  const { wanted, before, find } = await open(reading, item, values);
  const now = await find(applied?.ref);
  if (applied !== undefined) {
    if (standsAt(now, applied.index)) return { ...applied, result: "applied", text: "" };
    const isUndone = before === null ? now === null : isWritten(now, before, applied.index);
    return isUndone ? undone(applied, now) : { result: "undo_conflict", index: 0, text: movedSinceText };
  }
  if (item.action === "delete" && now === null) return deleted;
  if (item.action !== "delete" && isWritten(now, wanted, item.index))
    return { result: "applied", index: 0, text: unknownIndexText, ref: now?.ref ?? wanted.ref };
  if (standsAt(now, item.index)) return null;
  return skipped;
}

/**
 * Writes the record if it is unchanged. Consul updates the indexes of all gateways and routes when one changes, so a
 * check-and-set that fails for that reason is repeated.
 * @returns null if someone else has changed it.
 */
async function writeAt(
  stand: number,
  find: () => Promise<LiveRecord | null>,
  write: (live: LiveRecord | null) => Promise<Said>,
): Promise<{ live: LiveRecord | null; said: Said } | null> {
  for (let attempt = 1; ; attempt += 1) {
    const live = await find();
    if (!standsAt(live, stand)) return null;
    const said = await write(live).catch(toSaid);
    if (!isCasFailure(said)) return { live, said };
    if (live?.mark === undefined || attempt === casAttemptsMax) return null;
  }
}

function isWritten(now: LiveRecord | null, wanted: StoredRecord, indexBefore: number): boolean {
  return now !== null && !standsAt(now, indexBefore) && differingFields(now.body, wanted.body).length === 0;
}

function idIn(said: Said): string | undefined {
  return said.status === 200 ? /"ID":\s*"([^"]+)"/.exec(said.text)?.[1] : undefined;
}

const toSaid = (error: unknown): Said => ({ status: 0, text: toAppError(error).userMessage });

/** Consul also responds with 500 to invalid records. Without a response from the leader, the result is unknown. */
function refusedOr({ status, text }: Said, otherwise: "unknown"): ItemResult {
  if (status === 0 || consulSays("serverLost", text))
    return { result: otherwise, index: 0, text: cleanText(text) };
  const words = cleanText(withoutForwarding(text)) || `Consul responded with ${status} and no message`;
  return { result: "refused", index: 0, text: words };
}
