import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { AlertText } from "#core/monitoring/channels/index.ts";

/** `drops` and `is silent` receive a message, and then close the connection or keep it open without a response. */
type Behavior = "works" | "refuses" | "drops" | "is silent";

/** The other end of a webhook or a heartbeat. `received` has one entry for each alert of each message. */
export async function startWebhookReceiver() {
  const received: (AlertText & { kind: string })[] = [];
  let behavior: Behavior = "works";
  const server = createServer(async (request, response) => {
    if (request.method === "GET") return void response.end();
    const { type, data } = (await json(request)) as { type: string; data: { alarms: AlertText[] } };
    if (behavior === "refuses") return void response.writeHead(404).end();
    received.push(...data.alarms.map((alert) => ({ ...alert, kind: type.replace("alarm.", "") })));
    if (behavior === "works") response.end();
    if (behavior === "drops") request.socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return {
    received,
    config: { kind: "webhook", url, secret: `whsec_${btoa("the secret of a test receiver")}` } as const,
    set(next: Behavior): void {
      behavior = next;
    },
    stop(): void {
      server.closeAllConnections();
      server.close();
    },
  };
}
