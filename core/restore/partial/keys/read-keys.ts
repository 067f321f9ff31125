import {
  type ConsulClient,
  hasConsulErrorText,
  isBareStatus,
  toConsulResponseError,
} from "#core/engine/consul/index.ts";
import { splitIntoBatches } from "#core/kernel/collections/split-into-batches.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { transactionOpsMax } from "../contract.ts";
import { isKeyUsableInTransaction, isKeyUsableInUrlPath, isNameRefused, toKeyPath } from "./keys.ts";
import { formatGetOperation, type LiveKvEntry, parseKvEntry, parseTransaction } from "./kv-json.ts";

/** The size of 64 values of Consul's default maximum in base64. */
const answerBytesMax = 64 * 1024 * 1024;

export type PlanConnection = {
  client: ConsulClient;
  datacenter: string;
  token: string | undefined;
  signal: AbortSignal;
};
/** `hidden`: the token can't read it. `refused`: Consul rejects its name in both ways. */
export type LiveKeyResult = LiveKvEntry | "absent" | "hidden" | "refused";

/**
 * Reads single keys from the leader. The results have the order of the keys.
 * @throws AppError if there was no useful response.
 */
export async function readLiveKeys(
  reading: PlanConnection,
  keys: readonly Buffer[],
): Promise<LiveKeyResult[]> {
  const readings = new Map<string, LiveKeyResult>();
  for (const batch of splitIntoBatches(keys.filter(isKeyUsableInTransaction), transactionOpsMax))
    await readBatch(reading, batch, readings);
  for (const key of keys) {
    const name = key.toString("latin1");
    if (!readings.has(name))
      readings.set(name, isKeyUsableInUrlPath(key) ? await readByPath(reading, key) : "refused");
  }
  return keys.map((key) => readings.get(key.toString("latin1")) ?? "hidden");
}

/**
 * A transaction of reads fails if a key is missing, and names it. It is repeated without that key. It also fails for a
 * refused name, without naming it, and if the names or the values are too large together. Then both halves are read
 * separately, until a single key is left for reading by path.
 */
async function readBatch(
  reading: PlanConnection,
  keys: readonly Buffer[],
  readings: Map<string, LiveKeyResult>,
): Promise<void> {
  const { client, datacenter, token, signal } = reading;
  let remaining = keys;
  while (remaining.length > 0) {
    const body = `[${remaining.map(formatGetOperation).join(",")}]`;
    const path = `/v1/txn?dc=${encodeURIComponent(datacenter)}&consistent=`;
    const response = await client
      .change(path, { method: "PUT", body, token, signal, bytesMax: answerBytesMax })
      .catch(nullIfTooLarge);
    if (
      response === null ||
      response.status === 413 ||
      (response.status === 400 && isNameRefused(response.text))
    ) {
      const half = Math.ceil(remaining.length / 2);
      if (remaining.length === 1) return;
      await readBatch(reading, remaining.slice(0, half), readings);
      return readBatch(reading, remaining.slice(half), readings);
    }
    const answer =
      response.status === 200 || response.status === 409 ? parseTransaction(response.text) : null;
    if (answer === null) throw toConsulResponseError(response);
    if (response.status === 200) {
      for (const { key, live } of answer.results) readings.set(Buffer.from(key).toString("latin1"), live);
      for (const key of remaining) {
        const name = key.toString("latin1");
        readings.getOrInsert(name, "hidden");
      }
      return;
    }
    for (const { at, what } of answer.errors) {
      const key = remaining[at];
      if (key === undefined) continue;
      if (!hasConsulErrorText("keyNotFound", what) && !hasConsulErrorText("denied", what))
        throw createUnreadableKeysError(what);
      readings.set(key.toString("latin1"), hasConsulErrorText("keyNotFound", what) ? "absent" : "hidden");
    }
    if (answer.errors.length === 0) throw createUnreadableKeysError("409 without a reason");
    remaining = remaining.filter((key) => !readings.has(key.toString("latin1")));
  }
}

function nullIfTooLarge(error: unknown): null {
  if (isAppError(error) && error.reason === "response_too_large") return null;
  throw error;
}

async function readByPath(
  { client, datacenter, token, signal }: PlanConnection,
  key: Buffer,
): Promise<LiveKeyResult> {
  const path = `${toKeyPath(key)}?dc=${encodeURIComponent(datacenter)}&consistent=`;
  const times = { firstByteTimeoutMs: 10_000, idleTimeoutMs: 10_000 };
  try {
    const items = client.getItems(path, { token, signal, itemBytesMax: answerBytesMax, ...times });
    for await (const text of items) return parseKvEntry(text).live;
    return "absent";
  } catch (error) {
    if (isPermissionDenied(error)) return "hidden";
    if (isPathRefused(error)) return "refused";
    throw error;
  }
}

/** Whether Consul doesn't take a name as a path. If it has unprintable characters, Consul responds with 400 and no text. */
export const isPathRefused = (error: unknown): boolean =>
  hasConsulErrorText("keyNameInvalid", error) || isBareStatus(error, 400);

/** Whether Consul knows the token but denies the permission. */
export function isPermissionDenied(error: unknown): boolean {
  return isAppError(error, "consul_denied") && hasConsulErrorText("denied", error);
}

function createUnreadableKeysError(what: string): AppError {
  return new AppError("consul_error", `Could not read the keys from Consul: ${what}.`);
}
