import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";

/** A port that ends each connection at once, for settings that need an address but no answer. */
export async function startClosedServer() {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return { port, url: `http://127.0.0.1:${port}`, stop: () => void server.close() };
}
