import type { ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { TicketOwner } from "#core/kernel/operations/operation.ts";
import type { ConsulExchange } from "./consul-responses.ts";
import { createBufferFreeingWriter } from "./download.ts";
import { isResponseClosed, onResponseClosed } from "./when-closed.ts";

type SnapshotRequest = { cluster: string | null; datacenter: string | null; isStale: boolean };

/** A client that doesn't receive data for this long counts as gone. */
const idleMs = 10 * 60_000;

/**
 * Takes a snapshot and sends its archive while it is being stored. If it fails during the transfer, the connection is
 * closed.
 */
export async function takeAndSendSnapshot(
  { runtime, res, context }: ConsulExchange,
  caller: TicketOwner,
  request: SnapshotRequest,
): Promise<void> {
  const { delivery, begun, finished } = await runtime.consulApi.takeAndOpenSnapshot(caller, request, context);
  if (isResponseClosed(res)) return delivery.endDelivery();
  onResponseClosed(res, () => void delivery.endDelivery());
  const pieces = delivery.readPieces();
  // The response starts with the first bytes. Before that, an error can have its own response.
  const first = await pieces.next();
  await begun();
  let sentBytes = 0;
  async function* streamAndCountBytes(): AsyncGenerator<Buffer> {
    for (let next = first; next.done !== true; next = await pieces.next()) {
      const { length } = next.value;
      yield next.value;
      sentBytes += length;
    }
  }
  res.writeHead(200, buildConsulSnapshotHeaders(delivery.getHeaders()));
  res.setTimeout(idleMs, () => res.destroy());
  try {
    await pipeline(
      Readable.from(streamAndCountBytes(), { objectMode: true, highWaterMark: 1 }),
      createBufferFreeingWriter(res),
    );
  } catch (error) {
    runtime.log.info({ requestId: context.requestId, sentBytes, err: error }, "archive interrupted");
    await finished(sentBytes, false);
    res.destroy();
    return;
  }
  await finished(sentBytes, true);
}

/** Consul's own headers, which clients read: the index, and the staleness of the state. */
function buildConsulSnapshotHeaders(
  sent: readonly (readonly [string, string])[],
): Parameters<ServerResponse["writeHead"]>[1] {
  const consulHeaders = sent.filter(([name]) => /^x-consul-/i.test(name));
  return {
    ...Object.fromEntries(consulHeaders),
    "Content-Type": "application/x-gzip",
    "Cache-Control": "no-store",
  };
}
