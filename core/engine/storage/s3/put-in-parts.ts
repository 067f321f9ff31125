import { addAbortSignal, type Readable } from "node:stream";
import {
  AbortMultipartUploadCommand,
  type CompletedPart,
  CompleteMultipartUploadCommand,
  CreateMultipartUploadCommand,
  type CreateMultipartUploadCommandInput,
  PutObjectCommand,
  type S3Client,
  UploadPartCommand,
} from "@aws-sdk/client-s3";

type Options = { partBytes: number; signal: AbortSignal };

/** An unresponsive bucket must not delay the shutdown. */
const tidyUpMs = 3_000;

/** Writes an object in parts, or in a single request if it is small. It only becomes visible when it is complete. */
export async function putInParts(
  client: S3Client,
  object: CreateMultipartUploadCommandInput,
  source: Readable,
  { partBytes, signal }: Options,
): Promise<{ VersionId?: string }> {
  const untilStopped = { abortSignal: signal };
  const fill = createBufferFiller(addAbortSignal(signal, source));
  const first = await fill(Buffer.allocUnsafeSlow(partBytes));
  if (first.length < partBytes)
    return await client.send(new PutObjectCommand({ ...object, Body: first }), untilStopped);
  const { UploadId } = await client.send(new CreateMultipartUploadCommand(object), untilStopped);
  const { Bucket, Key, ChecksumAlgorithm } = object;
  const upload = { Bucket, Key, UploadId };
  const sendPart = async (PartNumber: number, Body: Buffer, abortSignal: AbortSignal) => {
    const part = new UploadPartCommand({ ...upload, ChecksumAlgorithm, PartNumber, Body });
    const { ETag, ChecksumCRC32, $metadata } = await client.send(part, { abortSignal });
    return { done: { PartNumber, ETag, ChecksumCRC32 }, wasRetried: $metadata.attempts !== 1 };
  };
  try {
    const Parts = await sendAllParts({ first, fill, sendPart, source, signal });
    const whole = new CompleteMultipartUploadCommand({ ...upload, MultipartUpload: { Parts } });
    return await client.send(whole, untilStopped);
  } catch (error) {
    const tidyUp = { abortSignal: AbortSignal.timeout(tidyUpMs) };
    await client.send(new AbortMultipartUploadCommand(upload), tidyUp).catch(() => undefined);
    throw error;
  }
}

type Sending = {
  first: Buffer;
  fill: (buffer: Buffer) => Promise<Buffer>;
  sendPart: (
    partNumber: number,
    part: Buffer,
    signal: AbortSignal,
  ) => Promise<{ done: CompletedPart; wasRetried: boolean }>;
  source: Readable;
  signal: AbortSignal;
};

/**
 * Sends two parts at a time and reuses the same two buffers: new memory for each part would take longer than signing
 * and sending it. When it throws, no request is running any more.
 */
async function sendAllParts({ first, fill, sendPart, source, signal }: Sending): Promise<CompletedPart[]> {
  const failed = new AbortController();
  const untilFailed = AbortSignal.any([signal, failed.signal]);
  addAbortSignal(failed.signal, source);
  const parts: CompletedPart[] = [];
  /** @returns the buffer, as soon as it can be filled again. */
  const sendPartAndRecycleBuffer = async (part: Buffer): Promise<Buffer> => {
    const number = parts.push({});
    try {
      const { done, wasRetried } = await sendPart(number, part, untilFailed);
      parts[number - 1] = done;
      // If the first attempt got an early response, its connection may still be reading from the buffer.
      return wasRetried ? Buffer.allocUnsafeSlow(part.length) : part;
    } catch (error) {
      failed.abort(error);
      return part;
    }
  };
  let previousSend: Promise<Buffer> = Promise.resolve(Buffer.allocUnsafeSlow(first.length));
  for (let part = first; part.length > 0;) {
    const sent = sendPartAndRecycleBuffer(part);
    part = await fill(await previousSend).catch((error: unknown) => {
      failed.abort(error);
      return Buffer.alloc(0);
    });
    previousSend = sent;
  }
  await previousSend;
  failed.signal.throwIfAborted();
  return parts;
}

/**
 * Fills one buffer after another from a stream. The result is only shorter at the end of the stream, and empty after
 * it.
 */
function createBufferFiller(source: Readable): (buffer: Buffer) => Promise<Buffer> {
  const chunks: AsyncIterator<Buffer> = source[Symbol.asyncIterator]();
  let rest: Buffer = Buffer.alloc(0);
  return async (buffer) => {
    let filled = 0;
    while (filled < buffer.length) {
      if (rest.length === 0) {
        const next = await chunks.next();
        if (next.done) break;
        rest = next.value;
      }
      const copied = rest.copy(buffer, filled);
      filled += copied;
      rest = rest.subarray(copied);
    }
    return buffer.subarray(0, filled);
  };
}
