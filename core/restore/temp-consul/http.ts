import { type IncomingMessage, request } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";

// A separate client from core/engine/consul, which applies the target policy and supports certificates, proxies and several
// addresses. This one only connects to a loopback port of our own child process.

export type TempConsulApi = ReturnType<typeof createTempConsulApi>;
export type ApiAnswer = { readonly status: number; readonly text: string };

const answerBytesMax = 256 * 1024 * 1024;

/** The HTTP API of the temporary Consul. Every call ends with `signal`, and with the connection. */
export function createTempConsulApi(port: number, token: string, signal: AbortSignal) {
  function send(
    method: string,
    path: string,
    body: AsyncIterable<Uint8Array> | null,
  ): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      const headers = {
        "accept-encoding": "identity",
        "x-consul-token": token,
      };
      const outgoing = request({ host: "127.0.0.1", port, method, path, headers, agent: false, signal });
      outgoing.on("response", resolve);
      outgoing.on("error", reject);
      if (body === null) outgoing.end();
      // If the request ends without a response, it reports the error itself.
      else pipeline(Readable.from(body, { objectMode: false }), outgoing).catch(reject);
    });
  }

  async function requestText(
    method: string,
    path: string,
    body: AsyncIterable<Uint8Array> | null,
  ): Promise<ApiAnswer> {
    const answer = await send(method, path, body);
    const chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of answer as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > answerBytesMax) throw new Error(`The response to ${path} is too large.`);
      chunks.push(chunk);
    }
    return { status: answer.statusCode ?? 0, text: Buffer.concat(chunks).toString("utf8") };
  }

  return {
    get: (path: string) => requestText("GET", path, null),
    putJson: (path: string, body: unknown) => requestText("PUT", path, toByteStream(JSON.stringify(body))),
    putStream: (path: string, body: AsyncIterable<Uint8Array>) => requestText("PUT", path, body),
    /** Returns the body unread, because it can be too large for memory. */
    stream: (path: string) => send("GET", path, null),
  };
}

async function* toByteStream(text: string): AsyncIterable<Uint8Array> {
  yield Buffer.from(text);
}
