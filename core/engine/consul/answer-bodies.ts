import type { Readable } from "node:stream";
import type { ConsulAnswer } from "./gateway-answers.ts";
import { headerOf, pairsOf } from "./headers.ts";
import type { Answer, createSender } from "./sender.ts";

const errorBytesMax = 64 * 1024;
/**
 * How much the body stream buffers before Consul must wait. With larger buffers, memory lives long enough to be
 * promoted in the heap, and garbage collection takes half of the time of a snapshot.
 */
export const bodyBufferBytes = 1024 * 1024;

/** Reads what Consul says when it refuses a request, without the secrets that the text may repeat. */
export function createRefusalReader(sender: Pick<ReturnType<typeof createSender>, "clean">) {
  function toRefusal(answer: Answer, text: string, token: string | undefined): ConsulAnswer {
    const server = headerOf(pairsOf(answer), "server");
    return { status: answer.statusCode, text: sender.clean(text, token), server };
  }
  const refusalIn = async (answer: Answer, token: string | undefined): Promise<ConsulAnswer> =>
    toRefusal(answer, await readText(answer.body, errorBytesMax), token);

  return { toRefusal, refusalIn };
}

export function toJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

export async function readText(body: Readable, bytesMax: number): Promise<string> {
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
  return Buffer.concat(chunks).toString("utf8");
}
