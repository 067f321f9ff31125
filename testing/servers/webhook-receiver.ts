import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { AlertText } from "#core/monitoring/channels/index.ts";

/** `drops` and `is silent` receive a message, and then close the connection or keep it open without a response. */
type Behavior = "works" | "refuses" | "drops" | "is silent";
type Body = { type: string; data: { alarms: AlertText[] }; event_action?: string };

/** The other end of a webhook, a heartbeat or PagerDuty. `received` has one entry for each alert of each message. */
export async function startWebhookReceiver() {
  const received: (AlertText & { kind: string })[] = [];
  const pagerDutyActions: string[] = [];
  let behavior: Behavior = "works";
  const server = createServer(async (request, response) => {
    if (request.method === "GET") return void response.end();
    const { type, data, event_action } = (await json(request)) as Body;
    if (behavior === "refuses") return void response.writeHead(404).end();
    if (event_action !== undefined) pagerDutyActions.push(event_action);
    else received.push(...data.alarms.map((alert) => ({ ...alert, kind: type.replace("alarm.", "") })));
    if (behavior === "works") response.end();
    if (behavior === "drops") request.socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return {
    received,
    pagerDutyActions,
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
