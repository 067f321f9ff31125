import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { SMTPServer } from "smtp-server";
import { Webhook } from "standardwebhooks";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ChannelConfig } from "./contract.ts";
import { channelConfig } from "./contract.ts";
import { type ChannelMessage, sendToChannel } from "./index.ts";

const secret = `whsec_${Buffer.from("a secret of at least 24 bytes").toString("base64")}`;
const open = createTargetPolicy(true);
const alert = {
  key: "c-1/dc1/overdue",
  severity: "critical" as const,
  title: "dc1 in <prod> & *co* has no good snapshot.",
  detail: "RPO: 1 h.",
  since: "2026-12-19T02:00:00.000Z",
};
const message: ChannelMessage = {
  id: "nd-1",
  kind: "raised",
  link: "https://snapkeep.test",
  alarms: [alert],
};

type Got = { path: string; headers: IncomingMessage["headers"]; text: string };
let server: Server;
let origin: string;
let got: Got[];
let status = 200;
let refusal: string;

beforeAll(async () => {
  server = createServer(async (req, res) => {
    let text = "";
    for await (const piece of req) text += String(piece);
    got.push({ path: req.url ?? "", headers: req.headers, text });
    res.writeHead(status).end(status === 200 ? "ok" : refusal);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
beforeEach(() => {
  got = [];
  status = 200;
  refusal = "invalid key\n";
});
afterAll(() => void server?.close());

const configs = (): Exclude<ChannelConfig, { kind: "email" }>[] => [
  { kind: "slack", url: `${origin}/slack` },
  { kind: "teams", url: `${origin}/teams` },
  { kind: "pagerduty", url: `${origin}/pagerduty`, routingKey: "R0UT1NG" },
  { kind: "ntfy", url: `${origin}/backups`, token: "tk_1" },
  { kind: "webhook", url: `${origin}/hook`, secret },
  { kind: "heartbeat", url: `${origin}/ping?status=up` },
];
const buildConfig = (kind: ChannelConfig["kind"]) => {
  const found = configs().find((one) => one.kind === kind);
  if (found === undefined) throw new Error(`There is no ${kind}.`);
  return found;
};
const bodyOf = async (kind: ChannelConfig["kind"], change: Partial<ChannelMessage> = {}) => {
  await sendToChannel(buildConfig(kind), { ...message, ...change }, open);
  return got.map(({ text }) => JSON.parse(text));
};

const withLogin = (kind: ChannelConfig["kind"], login: string, change: object = {}) => {
  const url = `${origin.replace("//", `//${login}@`)}/backups`;
  return channelConfig.parse({ ...buildConfig(kind), url, token: undefined, ...change });
};

describe("every channel", () => {
  it.each(["slack", "teams", "pagerduty", "ntfy", "webhook", "heartbeat"] as const)(
    "%s sends the user and password of its URL, and doesn't repeat them in an error",
    async (kind) => {
      const config = withLogin(kind, "ops%40acme:p%2Fä@ss:100%");
      const pair = "ops@acme:p/ä@ss:100%";
      const encoded = Buffer.from(pair).toString("base64");
      await sendToChannel(config, message, open);
      expect(got).toMatchObject([{ headers: { authorization: `Basic ${encoded}` } }]);
      [status, refusal] = [401, `no ${pair} in ${encoded}`];
      await expect(sendToChannel(config, message, open)).rejects.toThrow(
        "401: no [redacted]:[redacted] in [redacted].",
      );
    },
  );

  it.each(["slack", "teams", "pagerduty", "ntfy", "webhook", "heartbeat"] as const)(
    "%s counts as delivered only if the server confirms it, and shows the server's message",
    async (kind) => {
      await sendToChannel(buildConfig(kind), message, open);
      expect(got).toHaveLength(1);
      status = 400;
      await expect(sendToChannel(buildConfig(kind), message, open)).rejects.toThrow(
        /it responded with 400: invalid key\./,
      );
    },
  );

  it.each(["slack", "teams", "pagerduty", "ntfy", "webhook", "heartbeat"] as const)(
    "%s goes to no address that the policy refuses",
    async (kind) => {
      await expect(sendToChannel(buildConfig(kind), message, createTargetPolicy(false))).rejects.toThrow(
        /loopback/,
      );
      expect(got).toEqual([]);
    },
  );
});

it("Slack gets escaped text without markup", async () => {
  const [body] = await bodyOf("slack");
  expect(body.mrkdwn).toBe(false);
  expect(body.text).toContain("dc1 in &lt;prod&gt; &amp; *co* has no good snapshot.\nRPO: 1 h.");
});

it("Teams gets an adaptive card without markdown", async () => {
  const [body] = await bodyOf("teams", { kind: "resolved" });
  const { content, contentType } = body.attachments[0];
  expect(contentType).toBe("application/vnd.microsoft.card.adaptive");
  expect(content.body[0].inlines[0].text).toBe(`Resolved: ${alert.title}`);
  expect(JSON.stringify(content.body)).not.toContain('"TextBlock"');
});

it("PagerDuty opens and closes one incident per alert, and a test closes itself", async () => {
  const other = { ...alert, key: "c-1/dc2/overdue", severity: "warning" as const };
  const opened = await bodyOf("pagerduty", { alarms: [alert, other] });
  expect(opened.map(({ event_action, dedup_key }) => `${event_action} ${dedup_key}`)).toEqual([
    "trigger snapkeep/c-1/dc1/overdue",
    "trigger snapkeep/c-1/dc2/overdue",
  ]);
  expect(opened[0]).toMatchObject({
    routing_key: "R0UT1NG",
    payload: { severity: "critical", source: alert.key },
  });
  got = [];
  expect((await bodyOf("pagerduty", { kind: "resolved" })).map((event) => event.event_action)).toEqual([
    "resolve",
  ]);
  got = [];
  expect((await bodyOf("pagerduty", { kind: "test" })).map((event) => event.event_action)).toEqual([
    "trigger",
    "resolve",
  ]);
});

it("ntfy gets the topic in its JSON, and the token", async () => {
  const [body] = await bodyOf("ntfy");
  expect(body).toMatchObject({
    topic: "backups",
    title: `Critical: ${alert.title}`,
    priority: 5,
    click: message.link,
  });
  expect(got[0]).toMatchObject({ path: "/", headers: { authorization: "Bearer tk_1" } });
});

it.each([
  ["/backups/", "/"],
  ["/backups?auth=QmFzaWM", "/?auth=QmFzaWM"],
  ["/ntfy/backups//?auth=a/b#top", "/ntfy/?auth=a/b"],
])("ntfy sends a message for %s to %s", async (topicPath, path) => {
  await sendToChannel({ kind: "ntfy", url: `${origin}${topicPath}` }, message, open);
  expect(got).toMatchObject([{ path, text: expect.stringContaining('"topic":"backups"') }]);
});

it("ntfy's token replaces the password of its URL", async () => {
  await sendToChannel(withLogin("ntfy", "ops:secret", { token: "tk_1" }), message, open);
  expect(got).toMatchObject([{ headers: { authorization: "Bearer tk_1" } }]);
});

it("a password that breaks its URL is refused with the cause", () => {
  expect(() => withLogin("slack", "ops:se#cret")).toThrow("# as %23");
});

it.each(["slack", "teams", "ntfy", "pagerduty", "webhook"] as const)(
  "%s links to the manual",
  async (kind) => {
    const manual = "https://snapkeep.test/manual/alert/overdue";
    expect(JSON.stringify(await bodyOf(kind, { alarms: [{ ...alert, manual }] }))).toContain(manual);
  },
);

it("a webhook can be checked with its secret", async () => {
  await sendToChannel(buildConfig("webhook"), message, open);
  const [{ headers, text } = { headers: {}, text: "" }] = got;
  const body = new Webhook(secret).verify(text, headers as Record<string, string>);
  expect(body).toMatchObject({ type: "alarm.raised", data: { alarms: [alert] } });
});

describe("e-mail", () => {
  let mails: string[];
  let smtp: SMTPServer;
  let port: number;
  beforeAll(async () => {
    smtp = new SMTPServer({
      authOptional: true,
      disabledCommands: ["STARTTLS"],
      onData(stream, _session, done) {
        let text = "";
        stream.on("data", (piece) => {
          text += String(piece);
        });
        stream.on("end", () => {
          mails.push(text);
          done();
        });
      },
    });
    await new Promise<void>((resolve) => smtp.listen(0, "127.0.0.1", resolve));
    port = (smtp.server.address() as AddressInfo).port;
  });
  beforeEach(() => {
    mails = [];
  });
  afterAll(() => smtp?.close());
  const config = (change: object = {}) =>
    channelConfig.parse({
      kind: "email",
      host: "localhost",
      port,
      encryption: "none",
      from: "snapkeep@example.com",
      to: "Ops <ops@example.com>, second@example.com",
      ...change,
    });

  it("arrives as plain text with the alert as its subject", async () => {
    await sendToChannel(
      config(),
      { ...message, alarms: [{ ...alert, title: "dc1 has no good snapshot." }] },
      open,
    );
    expect(mails[0]).toMatch(/^Subject: Critical: dc1 has no good snapshot\.\r$/m);
    expect(mails[0]).toContain("RPO: 1 h.");
  });

  it("isn't sent unencrypted if TLS is required, nor to a refused address", async () => {
    await expect(sendToChannel(config({ encryption: "starttls" }), message, open)).rejects.toThrow(
      /did not accept the email/,
    );
    await expect(sendToChannel(config(), message, createTargetPolicy(false))).rejects.toThrow(/loopback/);
    expect(mails).toEqual([]);
  });

  it("doesn't allow injecting another header", () => {
    expect(() => config({ to: "a@example.com\r\nBcc: all@example.com" })).toThrow();
  });
});
