import { hasConsulErrorText, stripForwardingPrefix } from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import {
  type KeyWriteAnswer,
  toConnectionFailureAnswer,
  toErrorStatusAnswer,
  toKeyChangeOutcome,
} from "./answers.ts";
import { countOperations, needsOwnRequest } from "./chunks.ts";
import { inferKeyChangeResult, type KeyChange } from "./key-changes.ts";
import { isKeyUsableInUrlPath, toKeyPath } from "./keys.ts";
import { formatCasOperations, parseTransaction } from "./kv-json.ts";
import { type PlanConnection, readLiveKeys } from "./read-keys.ts";

/** Sends changes once, as a single transaction, and interprets the response. */
export async function sendKeysOnce(
  reading: PlanConnection,
  chunk: readonly KeyChange[],
): Promise<KeyWriteAnswer> {
  const [first] = chunk;
  if (first !== undefined && chunk.length === 1 && needsOwnRequest(first)) return sendByPath(reading, first);
  const { client, datacenter, token } = reading;
  const body = `[${chunk.flatMap(({ key, index, to }) => formatCasOperations(key, index, to)).join(",")}]`;
  try {
    // A sent request isn't aborted, so that its response arrives.
    const path = `/v1/txn?dc=${encodeURIComponent(datacenter)}`;
    const answer = toAnswer(chunk, await client.change(path, { method: "PUT", body, token }));
    const isRefusedAlone = answer.kind === "apart" && first !== undefined && chunk.length === 1;
    // Some Consul versions refuse a name in transactions but not by path.
    return isRefusedAlone && isKeyUsableInUrlPath(first.key) ? sendByPath(reading, first) : answer;
  } catch (error) {
    return toConnectionFailureAnswer(error);
  }
}

function toAnswer(chunk: readonly KeyChange[], response: { status: number; text: string }): KeyWriteAnswer {
  const answer = response.status === 200 || response.status === 409 ? parseTransaction(response.text) : null;
  if (answer === null) return toErrorStatusAnswer(response);
  if (response.status === 409) {
    const errors = new Map(answer.errors.map(({ at, what }) => [at, what]));
    let end = 0;
    const outcomes = chunk.flatMap((change) => {
      const start = end;
      end += countOperations(change);
      const what = errors.get(end - 1);
      // If only the check before a deletion fails, the key is absent.
      const isStale = what === undefined ? errors.has(start) : hasConsulErrorText("indexStale", what);
      if (isStale) return toKeyChangeOutcome(change, "stale", "");
      return what === undefined ? [] : toKeyChangeOutcome(change, "refused", toShortPrintableLine(what));
    });
    return outcomes.length > 0
      ? { kind: "answered", outcomes }
      : { kind: "refused", text: "Consul responded with 409 and no reason" };
  }
  // All writes of a transaction have the same index, above those of its checks. Tokens without the permission to read
  // don't get it.
  const index = Math.max(0, ...answer.results.map(({ live }) => live.index));
  return {
    kind: "answered",
    outcomes: chunk.map((change) => toKeyChangeOutcome(change, "done", "", change.to === null ? 0 : index)),
  };
}

/**
 * A check-and-set through `/v1/kv/<key>`, for values that are too large for a transaction and keys that JSON can't
 * represent. Consul responds with true or false and no index, so the key is read back. If someone else writes the same
 * value in between, the two writes can't be distinguished.
 */
async function sendByPath(reading: PlanConnection, change: KeyChange): Promise<KeyWriteAnswer> {
  const { client, datacenter, token } = reading;
  const { key, index, to } = change;
  const query = `dc=${encodeURIComponent(datacenter)}&cas=${index}`;
  const staleAnswer: KeyWriteAnswer = {
    kind: "answered",
    outcomes: [toKeyChangeOutcome(change, "stale", "")],
  };
  try {
    // Consul would respond with true.
    if (to === null && (await readLiveKeys(reading, [key]))[0] === "absent") return staleAnswer;
    const response =
      to === null
        ? await client.change(`${toKeyPath(key)}?${query}`, { method: "DELETE", token })
        : await client.change(`${toKeyPath(key)}?${query}&flags=${BigInt(to.flags)}`, {
            method: "PUT",
            token,
            body: to.value,
          });
    const responseText = response.text.trim();
    // An error about the path only concerns this key, and so does a missing permission.
    if (response.status === 400 || hasConsulErrorText("denied", response.text))
      return { kind: "apart", text: toShortPrintableLine(stripForwardingPrefix(response.text)) || pathText };
    if (response.status !== 200 || (responseText !== "true" && responseText !== "false"))
      return toErrorStatusAnswer(response);
    if (responseText === "false") return staleAnswer;
    const writeIndex = await fetchIndexAfterWrite(reading, change);
    return { kind: "answered", outcomes: [{ change, kind: "done", index: writeIndex, text: "" }] };
  } catch (error) {
    return toConnectionFailureAnswer(error);
  }
}

const pathText = "Consul doesn't accept this name";

async function fetchIndexAfterWrite(reading: PlanConnection, change: KeyChange): Promise<number> {
  const [liveKey = "hidden"] = (await readLiveKeys(reading, [change.key]).catch(nullIfExpected)) ?? [];
  const settled = inferKeyChangeResult(change, liveKey);
  return settled.kind === "done" ? settled.index : 0;
}
