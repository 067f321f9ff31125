import { randomInt } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

/** Sends a request with a part of its body, and then closes or resets the connection at a random moment. */
export async function cutRequest(url: URL, headers: Record<string, string>, body?: Buffer): Promise<void> {
  const socket = connect(Number(url.port), url.hostname);
  await once(socket, "connect");
  // The server may close the connection first.
  socket.on("error", () => undefined);
  const lines = [
    `${body === undefined ? "GET" : "POST"} ${url.pathname}${url.search} HTTP/1.1`,
    ...Object.entries({ ...headers, Host: url.host, "Content-Length": body?.length ?? 0 }).map((header) =>
      header.join(": "),
    ),
  ];
  socket.write(`${lines.join("\r\n")}\r\n\r\n`);
  if (body !== undefined) socket.write(body.subarray(0, randomInt(body.length)));
  // Up to 128 ms, but mostly within the first few, while the caller is being checked.
  const waitMs = randomInt(2 ** randomInt(8));
  if (waitMs > 0) await sleep(waitMs);
  if (randomInt(2) === 0 && !socket.destroyed) socket.resetAndDestroy();
  else socket.destroy();
}
