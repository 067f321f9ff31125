import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import { cleanText } from "#core/kernel/clean-text.ts";
import { type Answer, toLost, toOtherAnswer, toOutcome } from "./answers.ts";
import { needsOwnRequest } from "./chunks.ts";
import type { KeyChange } from "./key-changes.ts";
import { isPathKey } from "./keys.ts";
import { formatCasOperation, parseTransaction } from "./kv-json.ts";
import type { Reading } from "./read-keys.ts";
import { sendByPath } from "./send-by-path.ts";

/** Sends changes once, as a single transaction, and interprets the response. */
export async function sendKeysOnce(reading: Reading, chunk: readonly KeyChange[]): Promise<Answer> {
  const [first] = chunk;
  if (first !== undefined && chunk.length === 1 && needsOwnRequest(first)) return sendByPath(reading, first);
  const { client, datacenter, token } = reading;
  const body = `[${chunk.map(({ key, index, to }) => formatCasOperation(key, index, to)).join(",")}]`;
  try {
    // A sent request isn't aborted, so that its response arrives.
    const path = `/v1/txn?dc=${encodeURIComponent(datacenter)}`;
    const answer = toAnswer(chunk, await client.change(path, { method: "PUT", body, token }));
    const isRefusedAlone = answer.kind === "apart" && first !== undefined && chunk.length === 1;
    // Some Consul versions refuse a name in transactions but not by path.
    return isRefusedAlone && isPathKey(first.key) ? sendByPath(reading, first) : answer;
  } catch (error) {
    return toLost(error);
  }
}

function toAnswer(chunk: readonly KeyChange[], response: { status: number; text: string }): Answer {
  const answer = response.status === 200 || response.status === 409 ? parseTransaction(response.text) : null;
  if (answer === null)
    return toOtherAnswer(response.status === 200 ? { ...response, status: 502 } : response);
  if (response.status === 409) {
    const outcomes = answer.errors.flatMap(({ at, what }) => {
      const change = chunk[at];
      if (change === undefined) return [];
      const isStale = hasConsulErrorText("indexStale", what);
      return [toOutcome(change, isStale ? "stale" : "refused", isStale ? "" : cleanText(what))];
    });
    return outcomes.length > 0
      ? { kind: "answered", outcomes }
      : { kind: "refused", text: "Consul responded with 409 and no reason" };
  }
  // All writes of a transaction have the same index. Tokens without the permission to read don't get it.
  const index = answer.results[0]?.live.index ?? 0;
  return {
    kind: "answered",
    outcomes: chunk.map((change) => toOutcome(change, "done", "", change.to === null ? 0 : index)),
  };
}
