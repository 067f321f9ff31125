import { createServer } from "node:http";
import { listenOnLoopback } from "../../lib/port.ts";

/** Accepts the messages of the fleet's notification channel. */
export async function startReceiver(): Promise<{ url: string; stop: () => void }> {
  const server = createServer((request, response) => request.resume().on("end", () => response.end("ok")));
  const port = await listenOnLoopback(server);
  return { url: `http://127.0.0.1:${port}/`, stop: () => server.close().closeAllConnections() };
}
