// @ts-nocheck
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { progress, say } from "../say.ts";

const labels = {
  "alarm.raised": ["red", "Alert"],
  "alarm.repeated": ["red", "Reminder"],
  "alarm.resolved": ["green", "Resolved"],
  "alarm.test": ["dim", "Test alert"],
};

function print({ type, data }) {
  const [colour, label] = labels[type] ?? ["dim", "Notification"];
  for (const { title } of data.alarms ?? []) say(`  ${progress.paint(colour, `${label}:`)} ${title}`);
}

/**
 * The other end of the demo's webhook, which prints each alert in the terminal.
 * @returns {Promise<string>} its URL. The random path keeps other users of the host from writing there.
 */
export async function startReceiver() {
  const path = `/${randomUUID()}`;
  const server = createServer(async (request, response) => {
    if (request.url !== path) return void response.writeHead(404).end();
    try {
      print(/** @type {any} */ (await json(request)));
      response.end();
    } catch {
      response.writeHead(400).end();
    }
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return `http://127.0.0.1:${port}${path}`;
}
