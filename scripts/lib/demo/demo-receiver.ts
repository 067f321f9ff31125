import { randomUUID } from "node:crypto";

import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { listenOnLoopback } from "../port.ts";
import { progress, say, type TextColour } from "../say.ts";

const labels: Record<string, [TextColour, string]> = {
  "alarm.raised": ["red", "Alert"],
  "alarm.repeated": ["red", "Reminder"],
  "alarm.resolved": ["green", "Resolved"],
  "alarm.test": ["dim", "Test alert"],
};

function print({ type, data }: { type: string; data: { alarms?: { title: string }[] } }): void {
  const [colour, label] = labels[type] ?? ["dim", "Notification"];
  for (const { title } of data.alarms ?? []) say(`  ${progress.paint(colour, `${label}:`)} ${title}`);
}

/**
 * The other end of the demo's webhook, which prints each alert in the terminal.
 * @returns its URL. The random path keeps other users of the host from writing there.
 */
export async function startReceiver(): Promise<string> {
  const path = `/${randomUUID()}`;
  const server = createServer(async (request, response) => {
    if (request.url !== path) return void response.writeHead(404).end();
    try {
      print(JSON.parse(await text(request)));
      response.end();
    } catch {
      response.writeHead(400).end();
    }
  });
  return `http://127.0.0.1:${await listenOnLoopback(server.unref())}${path}`;
}
