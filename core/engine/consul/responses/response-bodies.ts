import { pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { AppError } from "#core/kernel/errors.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import type { QueryOptions } from "../client-types.ts";
import type { createSender, RawConsulResponse } from "../connection/sender.ts";
import type { ConsulTextResponse } from "../errors/gateway-responses.ts";
import { findHeaderValue, toHeaderPairs } from "./headers.ts";
import { splitJsonItems } from "./json-items.ts";

const errorBytesMax = 64 * 1024;
/**
 * How much the body stream buffers before Consul must wait. With larger buffers, memory lives long enough to be
 * promoted in the heap, and garbage collection takes half of the time of a snapshot.
 */
export const bodyBufferBytes = 1024 * 1024;

/** The headers of a request for a list that Snapkeep reads again and again. */
export const acceptGzip = { "accept-encoding": "gzip" };

/** The uncompressed body. Consul doesn't compress short responses, and a gateway can uncompress others. */
export function openDecompressedBody(response: RawConsulResponse): Readable {
  if (findHeaderValue(toHeaderPairs(response), "content-encoding")?.toLowerCase() !== "gzip")
    return response.body;
  // The reader gets the errors of both streams.
  return pipeline(response.body, createGunzip({ chunkSize: 64 * 1024 }), () => undefined);
}

/** Reads what Consul says when it refuses a request, without the secrets that the text may repeat. */
export function createRefusalReader(sender: Pick<ReturnType<typeof createSender>, "redactCredentials">) {
  function toRefusal(
    response: RawConsulResponse,
    text: string,
    token: string | undefined,
  ): ConsulTextResponse {
    const server = findHeaderValue(toHeaderPairs(response), "server");
    return { status: response.statusCode, text: sender.redactCredentials(text, token), server };
  }
  const readRefusal = async (
    response: RawConsulResponse,
    token: string | undefined,
  ): Promise<ConsulTextResponse> =>
    toRefusal(
      response,
      (await readTextBodyUpToLimit(openDecompressedBody(response), errorBytesMax)).text,
      token,
    );

  return { toRefusal, readRefusal };
}

export function parseJsonBody(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

async function readTextBodyUpToLimit(body: Readable, bytesMax: number) {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bytesMax) {
      body.destroy();
      break;
    }
    chunks.push(chunk);
  }
  return { text: Buffer.concat(chunks).toString("utf8"), isComplete: bytes <= bytesMax };
}

const createTooLargeError = (bytesMax: number): AppError =>
  new AppError(
    "consul_error",
    `The response is larger than ${formatByteSize(bytesMax)}, which is Snapkeep's limit for this request.`,
    { reason: "response_too_large" },
  );

/**
 * Reads the response to a change. The start of a refusal is enough, but a part of a successful response isn't.
 * @throws AppError with the reason `response_too_large`.
 */
export async function readChangeBody(
  { statusCode, body }: RawConsulResponse,
  bytesMax: number,
): Promise<string> {
  const { text, isComplete } = await readTextBodyUpToLimit(body, bytesMax);
  if (statusCode === 200 && !isComplete) throw createTooLargeError(bytesMax);
  return text;
}

/**
 * Reads a response that should be JSON. With `keepOfItem`, a list is read item by item.
 * @param bytesMax the limit for the response, or for each item of such a list.
 * @returns `json` is undefined if it isn't JSON.
 * @throws AppError if it is too large, or if a list is incomplete.
 */
export async function readJsonBody(
  body: AsyncIterable<Buffer>,
  bytesMax: number,
  keepOfItem: QueryOptions["keepOfItem"],
): Promise<{ json: unknown; text: string }> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  const rest = prependChunks([], body);
  for await (const chunk of rest) {
    if (keepOfItem !== undefined && bytes === 0 && chunk.toString("latin1", 0, 1) === "[")
      return { json: await collectItems(prependChunks([chunk], rest), bytesMax, keepOfItem), text: "" };
    bytes += chunk.length;
    if (bytes > bytesMax) throw createTooLargeError(bytesMax);
    chunks.push(chunk);
  }
  const text = Buffer.concat(chunks).toString("utf8");
  return { json: parseJsonBody(text), text };
}

async function* prependChunks(first: readonly Buffer[], rest: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  yield* first;
  yield* rest;
}

async function collectItems(
  list: AsyncIterable<Buffer>,
  bytesMax: number,
  pickFields: (item: unknown) => unknown,
) {
  const items: unknown[] = [];
  for await (const text of splitJsonItems(list, bytesMax)) {
    const item = pickFields(parseJsonBody(text));
    if (item !== undefined) items.push(item);
  }
  return items;
}
