// @ts-nocheck
import { createServer } from "node:http";

/** Accepts the messages of the fleet's notification channel. */
export async function startReceiver() {
  const server = createServer((request, response) => request.resume().on("end", () => response.end("ok")));
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(null)));
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}/`, stop: () => server.close().closeAllConnections() };
}
