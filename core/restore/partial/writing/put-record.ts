import { hasConsulErrorText, stripForwardingPrefix } from "#core/engine/consul/index.ts";
import { isAppError, nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { OtherServersError } from "#core/platform/clusters/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { PlanValueReader } from "../plan-files/files.ts";
import type { PlanItem, StoredRecord } from "../plan-files/plan-item.ts";
import type { ItemResult } from "../plan-files/results.ts";
import { appendMissingAclRules } from "../planning/missing-rules.ts";
import { hasUnwarnedDeniesOrSettings } from "../planning/surroundings.ts";
import {
  type ConsulResponse,
  findDifferingFields,
  getKindEndpoint,
  getLiveRecordVersion,
  hasVersion,
  type LiveRecord,
} from "../records/index.ts";
import { acceptedResponse, casAttemptsMax, isCasFailure } from "../records/kind.ts";
import { changedSincePlanText, changedSinceRestoreText, matchedText, unknownIndexText } from "./run.ts";

export type RecordResult = ItemResult & {
  /** Consul doesn't respond, or other servers do, so each further record would fail, too. */
  stops?: boolean;
  /** Also set for an undo, whose item then stays `applied`. */
  isRefused?: boolean;
};

async function prepareRecordWrite(reading: PlanConnection, item: PlanItem, values: PlanValueReader) {
  // A record to delete is looked up by its previous contents.
  const stored = item.want ?? item.before;
  if (item.kind === "kv" || stored === null) throw new Error("Not a record to write.");
  const endpoint = getKindEndpoint(item.kind, item.isEntryItem);
  const wanted = await values.readRecord(stored.at);
  return {
    endpoint,
    wanted,
    before: item.before === null ? null : await values.readRecord(item.before.at),
    find: (ref = wanted.ref) => endpoint.find(reading, wanted.body, ref),

    /** If Consul refuses to show the record or is unreachable, nothing was written. */
    async runAndReportErrorAsRefusal(work: () => Promise<ItemResult>): Promise<RecordResult> {
      const result = await work().catch((error: unknown): RecordResult => {
        // Any other error may come after the write. It ends the run, which then reads the result from Consul.
        if (!isAppError(error)) throw error;
        const { code, userMessage: text } = error;
        return {
          result: "refused",
          index: 0,
          text,
          stops: code === "consul_unreachable" || error instanceof OtherServersError,
        };
      });
      if (result.result !== "refused") return result;
      const text = await appendMissingAclRules(reading, result.text, endpoint.listWriteRights(wanted.body));
      return { ...result, text, isRefused: true };
    },
  };
}

/** What `applyRecordItem` would find now. */
export async function readRecordState(
  reading: PlanConnection,
  item: PlanItem,
  values: PlanValueReader,
): Promise<"unchanged" | "changed" | "matched"> {
  const { wanted, find } = await prepareRecordWrite(reading, item, values);
  const live = await find();
  if (hasVersion(live, item.index) && !(await hasUnwarnedDeniesOrSettings(reading, wanted)))
    return "unchanged";
  const isDone = item.action === "delete" ? live === null : isAlreadyRestored(live, wanted);
  return isDone ? "matched" : "changed";
}

/**
 * Writes a record through its endpoint if it hasn't changed since the plan was created. These endpoints have no
 * transactions, and only config entries have check-and-set. If someone else writes between the check and our write,
 * that write is lost.
 */
export async function applyRecordItem(
  reading: PlanConnection,
  item: PlanItem,
  values: PlanValueReader,
): Promise<RecordResult> {
  const { endpoint, wanted, find, runAndReportErrorAsRefusal } = await prepareRecordWrite(
    reading,
    item,
    values,
  );
  if (item.action === "delete")
    return runAndReportErrorAsRefusal(() =>
      deleteIfUnchanged(item.index, find, (live) => endpoint.remove(reading, live)),
    );
  return runAndReportErrorAsRefusal(async () => {
    if (await hasUnwarnedDeniesOrSettings(reading, wanted))
      return isAlreadyRestored(await find(), wanted)
        ? matchedResult
        : { ...skippedResult, text: newSurroundingsText };
    const body = { ...wanted.body, ...wanted.atCreation };
    const attempt = await writeIfUnchanged(item.index, find, (live) => endpoint.put(reading, body, live));
    if (attempt === null) return isAlreadyRestored(await find(), wanted) ? matchedResult : skippedResult;
    const { live, response } = attempt;
    const liveRecord = await find(parseResponseId(response)).catch(nullIfExpected);
    const isThere = isWritten(liveRecord, wanted, item.index);
    if (response.status !== 200 && !isThere) return toFailedResult(response);
    const hasId = endpoint.newIdText !== "" && liveRecord !== null && !liveRecord.ref.startsWith("/");
    const isNew = live === null && hasId && liveRecord.ref !== wanted.ref;
    // Without a response, the current record may be from someone else and must not be undone.
    const isOurs = isThere && response.status === 200;
    const newId = isNew ? `Consul assigned a new ID, ${liveRecord.ref}. ${endpoint.newIdText}` : "";
    // If someone else has changed the record in the meantime, it can't be undone.
    const text = isOurs ? newId : [newId, unknownIndexText].filter((part) => part !== "").join(" ");
    return {
      result: "applied",
      index: isOurs && liveRecord !== null ? getLiveRecordVersion(liveRecord) : 0,
      text,
      ref: liveRecord?.ref ?? wanted.ref,
    };
  });
}

const deletedResult: ItemResult = { result: "applied", index: 0, text: "" };
const matchedResult: ItemResult = { result: "matched", index: 0, text: matchedText };
const skippedResult: ItemResult = { result: "conflict", index: 0, text: changedSincePlanText };
const newSurroundingsText =
  "Skipped, because a wildcard intention or the settings of its config entry changed after the plan was created.";

/** Whether someone else has already restored the record. A token also needs its old secret, which applications use. */
function isAlreadyRestored(liveRecord: LiveRecord | null, { body, atCreation }: StoredRecord): boolean {
  const secret = atCreation?.SecretID;
  if (liveRecord === null || (secret !== undefined && secret !== liveRecord.atCreation?.SecretID))
    return false;
  return findDifferingFields(liveRecord.body, body).length === 0;
}

async function deleteIfUnchanged(
  version: number,
  find: () => Promise<LiveRecord | null>,
  remove: (live: LiveRecord) => Promise<ConsulResponse>,
): Promise<ItemResult> {
  const attempt = await writeIfUnchanged(version, find, async (live) =>
    live === null ? acceptedResponse : remove(live),
  );
  if (attempt === null) return (await find()) === null ? matchedResult : skippedResult;
  return attempt.response.status === 200 ? deletedResult : toFailedResult(attempt.response);
}

/** Undoes a record: deletes a new one, and restores the previous contents of a changed one. */
export async function undoRecord(
  reading: PlanConnection,
  item: PlanItem,
  applied: ItemResult,
  values: PlanValueReader,
): Promise<RecordResult> {
  const { endpoint, before, find, runAndReportErrorAsRefusal } = await prepareRecordWrite(
    reading,
    item,
    values,
  );
  const findOurs = () => find(applied.ref);
  const result = await runAndReportErrorAsRefusal(async () => {
    if (before === null && (await findOurs()) === null) return toUndoneResult(applied, null);
    const written = await writeIfUnchanged(applied.index, findOurs, (live) => {
      if (before !== null) return endpoint.put(reading, { ...before.body, ...before.atCreation }, live);
      return live === null ? Promise.resolve(acceptedResponse) : endpoint.remove(reading, live);
    });
    if (written === null) return { result: "undo_conflict", index: 0, text: changedSinceRestoreText };
    // With the index of the original write, so that an unknown result can be checked again.
    if (written.response.status !== 200)
      return { ...applied, ...toFailedResult(written.response), index: applied.index };
    const liveRecord = item.deadLinks === undefined ? null : await findOurs().catch(nullIfExpected);
    return toUndoneResult(
      applied,
      before !== null && isWritten(liveRecord, before, applied.index) ? liveRecord : null,
    );
  });
  // If Consul refuses to undo it, the record is still there, and another attempt is possible.
  return result.result === "refused" ? { ...result, ...applied, text: result.text } : result;
}

/** Keeps the record's ID and new index, with which `readAclHistoryFromPlans` finds the links that the undo has erased. */
const toUndoneResult = (applied: ItemResult, liveRecord: LiveRecord | null): ItemResult => ({
  ...applied,
  result: "undone",
  index: liveRecord?.index ?? 0,
  text: "",
});

/**
 * Finds the result of a write without a response. null: nothing was written.
 * @param applied the result of applying, if the write was to undo it.
 */
export async function inferRecordWriteResult(
  reading: PlanConnection,
  item: PlanItem,
  values: PlanValueReader,
  applied: ItemResult | undefined,
): Promise<ItemResult | null> {
  const { wanted, before, find } = await prepareRecordWrite(reading, item, values);
  const liveRecord = await find(applied?.ref);
  if (applied !== undefined) {
    if (hasVersion(liveRecord, applied.index)) return { ...applied, result: "applied", text: "" };
    const isUndone = before === null ? liveRecord === null : isWritten(liveRecord, before, applied.index);
    return isUndone
      ? toUndoneResult(applied, liveRecord)
      : { result: "undo_conflict", index: 0, text: changedSinceRestoreText };
  }
  if (item.action === "delete" && liveRecord === null) return deletedResult;
  if (item.action !== "delete" && isWritten(liveRecord, wanted, item.index))
    return { result: "applied", index: 0, text: unknownIndexText, ref: liveRecord?.ref ?? wanted.ref };
  if (hasVersion(liveRecord, item.index)) return null;
  return skippedResult;
}

/**
 * Writes the record if it is unchanged. Consul updates the indexes of all gateways and routes when one changes, so a
 * check-and-set that fails for that reason is repeated.
 * @returns null if someone else has changed it.
 */
async function writeIfUnchanged(
  version: number,
  find: () => Promise<LiveRecord | null>,
  write: (live: LiveRecord | null) => Promise<ConsulResponse>,
): Promise<{ live: LiveRecord | null; response: ConsulResponse } | null> {
  for (let attempt = 1; ; attempt += 1) {
    const live = await find();
    if (!hasVersion(live, version)) return null;
    const response = await write(live).catch(toLostResponse);
    if (!isCasFailure(response)) return { live, response };
    if (live?.mark === undefined || attempt === casAttemptsMax) return null;
  }
}

function isWritten(liveRecord: LiveRecord | null, wanted: StoredRecord, indexBefore: number): boolean {
  return (
    liveRecord !== null &&
    !hasVersion(liveRecord, indexBefore) &&
    findDifferingFields(liveRecord.body, wanted.body).length === 0
  );
}

function parseResponseId(response: ConsulResponse): string | undefined {
  return response.status === 200 ? /"ID":\s*"([^"]+)"/.exec(response.text)?.[1] : undefined;
}

function toLostResponse(error: unknown): ConsulResponse {
  if (error instanceof OtherServersError) throw error;
  return { status: 0, text: toAppError(error).userMessage };
}

/** Consul also responds with 500 to invalid records. Without a response from the leader, the result is unknown. */
function toFailedResult({ status, text }: ConsulResponse): ItemResult {
  if (status === 0 || hasConsulErrorText("serverLost", text))
    return { result: "unknown", index: 0, text: toShortPrintableLine(text) };
  const message =
    toShortPrintableLine(stripForwardingPrefix(text)) || `Consul responded with ${status} and no message`;
  return { result: "refused", index: 0, text: message };
}
