import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { type ChannelConfig, channelConfig } from "./contract.ts";
import { type ChannelMessage, sendToChannel } from "./index.ts";

const link = "https://snapkeep.test/alerts";
/** Half of the names consist of three-byte characters. */
const outage = (count: number): ChannelMessage => ({
  id: "nd-1",
  kind: "raised",
  link,
  alarms: Array.from({ length: count }, (_, at) => ({
    key: `c/dc${at}/unreachable`,
    severity: at === count - 1 ? "critical" : "warning",
    title: `${at % 2 === 0 ? `東京データセンター${at}` : `dc${at}`} in <prod> "A" is unreachable.`,
    detail: `Can't connect to https://consul-${at}.example.com:8501: connection refused.`,
    since: "2027-01-01T00:00:00.000Z",
  })),
});

let end = () => {};
afterEach(() => end());

/** A server that rejects messages above the vendor's documented limit. */
async function serverWith(refusal: (text: string) => string | null) {
  const taken: string[] = [];
  const server = createServer(async (req, res) => {
    const pieces: Buffer[] = [];
    for await (const piece of req) pieces.push(piece as Buffer);
    const text = Buffer.concat(pieces).toString("utf8");
    const why = refusal(text);
    if (why === null) taken.push(text);
    res.writeHead(why === null ? 200 : 413).end(why ?? "ok");
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  end = () => server.close();
  return { taken, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/topic` };
}

const limits = {
  // docs.ntfy.sh/config: message-size-limit 4K; the server reads JSON of twice as many.
  ntfy: (text: string) =>
    text.length === 0 ||
    Buffer.byteLength(text) > 8_192 ||
    Buffer.byteLength(JSON.parse(text).message) > 4_096
      ? "message too large"
      : null,
  // learn.microsoft.com, webhooks: 28 KB, counted as UTF-16.
  teams: (text: string) => (text.length * 2 > 28 * 1_024 ? "Request Entity Too Large" : null),
  // api.slack.com: more than 40,000 characters of text are cut off.
  slack: (text: string) => (JSON.parse(text).text.length > 40_000 ? "message_truncated" : null),
};

it.each(["ntfy", "teams", "slack"] as const)(
  "an outage of any size fits into a message of %s, with the critical alert and a link to the rest",
  async (kind) => {
    const { taken, url } = await serverWith(limits[kind]);
    const config: ChannelConfig = channelConfig.parse({ kind, url });
    for (const count of [30, 300, 3_000])
      await sendToChannel(config, outage(count), createTargetPolicy(true));
    expect(taken).toHaveLength(3);
    const largest = taken[2] ?? "";
    expect(largest).toMatch(/dc2999 in .* \(1 of 3000 alerts\)/);
    const counted = Number(/and (\d+) more: https:\/\/snapkeep\.test\/alerts/.exec(largest)?.[1]);
    const listed = largest.match(/connection refused/g)?.length ?? 0;
    expect(listed).toBeGreaterThan(10);
    expect(counted + listed).toBe(3_000);
  },
);

it("ntfy shows an alert without details, and not its own word for an empty message", async () => {
  const { taken, url } = await serverWith(limits.ntfy);
  const message = outage(1);
  const alerts = message.alarms.map((alert) => ({ ...alert, detail: "" }));
  await sendToChannel(
    channelConfig.parse({ kind: "ntfy", url }),
    { ...message, alarms: alerts },
    createTargetPolicy(true),
  );
  expect(JSON.parse(taken[0] ?? "").message).toBe(`Critical: ${alerts[0]?.title}`);
});

it("PagerDuty gets the rest of a large outage with the next try, and nothing twice", async () => {
  const perMinute = 120;
  let count = 0;
  const { taken, url } = await serverWith(() => (++count > perMinute ? "Too many events" : null));
  const config = channelConfig.parse({ kind: "pagerduty", url, routingKey: "key" });
  let message = outage(150);
  const arrived = new Set<string>();
  const sendRest = () =>
    sendToChannel(config, message, createTargetPolicy(true), { arrived: ({ key }) => arrived.add(key) });
  await expect(sendRest()).rejects.toThrow(/413: Too many events/);
  message = { ...message, alarms: message.alarms.filter(({ key }) => !arrived.has(key)) };
  count = 0;
  await sendRest();
  expect(taken).toHaveLength(150);
  expect(new Set(taken.map((text) => JSON.parse(text).dedup_key)).size).toBe(150);
});
