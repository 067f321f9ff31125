import { writeFileSync } from "node:fs";
import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import net, {
  type AddressInfo,
  createServer as createTcpServer,
  type LookupFunction,
  type Server as TcpServer,
} from "node:net";
import os from "node:os";
import path from "node:path";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";
import { afterEach, describe, expect, it, vi } from "vitest";
import { type AppError, formatFullMessage } from "#core/kernel/errors.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createAuthority } from "#testing/servers/certificates.ts";
import { type ChannelConfig, channelConfig } from "./contract.ts";
import { type ChannelMessage, sendToChannel } from "./index.ts";

const open = createTargetPolicy(true);
const message: ChannelMessage = {
  id: "nd-1",
  kind: "raised",
  link: "https://snapkeep.test/alerts",
  alarms: [
    { key: "c/dc1/overdue", severity: "critical", title: "dc1 is late.", detail: "", since: "2027-01-01" },
  ],
};

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

async function portOf(server: Server | TcpServer): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  ends.push(() => server.close());
  return (server.address() as AddressInfo).port;
}
const answer =
  (text: string): RequestListener =>
  (req, res) => {
    req.resume();
    res.end(text);
  };
async function mailServer(options: SMTPServerOptions): Promise<number> {
  const smtp = new SMTPServer({ authOptional: true, ...options });
  // A client that doesn't trust the certificate closes the connection.
  smtp.on("error", () => undefined);
  await new Promise<void>((resolve) => smtp.listen(0, "127.0.0.1", resolve));
  ends.push(() => new Promise<void>((resolve) => smtp.close(resolve)));
  return (smtp.server.address() as AddressInfo).port;
}

/** Every type that connects to an external server. */
const configs = (origin: string): ChannelConfig[] => {
  const { hostname: host, port, protocol } = new URL(origin);
  const mail = { from: '"snapkeep@example.com"', to: "ops@example.com # night shift" };
  return [
    { kind: "slack", url: `${origin}/a` },
    { kind: "teams", url: `${origin}/a` },
    { kind: "pagerduty", url: `${origin}/a`, routingKey: "key" },
    { kind: "ntfy", url: `${origin}/topic` },
    { kind: "webhook", url: `${origin}/a`, secret: `whsec_${"A".repeat(32)}` },
    { kind: "heartbeat", url: `${origin}/a` },
    { kind: "email", host, port: Number(port), encryption: protocol === "https:" ? "tls" : "none", ...mail },
  ].map((config) => channelConfig.parse(config));
};
const said = (config: ChannelConfig, targets = open): Promise<string> =>
  sendToChannel(config, message, targets).then(
    () => "sent",
    (error: AppError) => formatFullMessage(error),
  );

describe("every channel names why its server can't be reached", () => {
  it("nothing listens there", async () => {
    const { ports, release } = await reservePorts(1);
    ends.push(release);
    for (const config of configs(`http://127.0.0.1:${ports[0]}`))
      expect(await said(config), config.kind).toMatch(/127\.0\.0\.1.*: connection refused\.$/);
  });

  it("the name doesn't exist", async () => {
    // No DNS request is sent.
    const lookup: LookupFunction = (host, _options, done) =>
      done(Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: "ENOTFOUND" }), "", 0);
    for (const config of configs("http://channels.invalid:8080"))
      expect(await said(config, { ...open, lookup }), config.kind).toMatch(
        /channels\.invalid.*: the hostname can't be resolved/,
      );
  });

  it("the connection is closed without an answer", async () => {
    const port = await portOf(createTcpServer((socket) => socket.destroy()));
    for (const config of configs(`http://127.0.0.1:${port}`))
      expect(await said(config), config.kind).toMatch(/closed|reset/i);
  });

  it("its certificate is from the company's issuing CA, and is trusted once that CA's file is set", async () => {
    const authority = await createAuthority(await createAuthority());
    const { keyPem, certPem } = await authority.issue({ names: [{ type: "dns", value: "localhost" }] });
    const folder = makeTempFolder("snapkeep-channel-ca-");
    ends.push(() => removeTempFolder(folder));
    const caFile = path.join(folder, "ca.pem");
    writeFileSync(caFile, authority.certPem);
    const otherFile = path.join(folder, "other.pem");
    writeFileSync(otherFile, (await createAuthority()).certPem);
    const https = await portOf(createTlsServer({ key: keyPem, cert: certPem }, answer("ok")));
    const smtps = await mailServer({ secure: true, key: keyPem, cert: certPem });
    for (const config of configs(`https://localhost:${https}`)) {
      const its = config.kind === "email" ? { ...config, port: smtps } : config;
      expect(await said(its), its.kind).toMatch(
        /certificate .*CA\. Set its CA file to the CA certificate\.$/,
      );
      expect(await said({ ...its, caFile: otherFile } as ChannelConfig), its.kind).toContain(
        "the configured CA didn't sign",
      );
      expect(await said({ ...its, caFile } as ChannelConfig), its.kind).toBe("sent");
    }
  });
});

describe("a ping that the monitoring service doesn't count has failed", () => {
  // Healthchecks sends these with status 200.
  it.each(["OK (not found)", "OK (rate limited)", '{"ok":false,"msg":"Monitor not found or not active."}'])(
    "%s",
    async (text) => {
      const port = await portOf(createServer(answer(text)));
      const config = channelConfig.parse({ kind: "heartbeat", url: `http://127.0.0.1:${port}/uuid` });
      expect(await said(config)).toContain(`it responded with 200: ${text}`);
    },
  );
  it.each(["OK", "", '{"ok":true}'])("%j is a good answer", async (text) => {
    const port = await portOf(createServer(answer(text)));
    expect(await said(channelConfig.parse({ kind: "heartbeat", url: `http://127.0.0.1:${port}/` }))).toBe(
      "sent",
    );
  });
});

it("a message that Teams refused behind a status of 200 has failed", async () => {
  const refusal =
    "Webhook message delivery failed with error: Microsoft Teams endpoint returned HTTP error 413";
  const port = await portOf(createServer(answer(refusal)));
  const config = channelConfig.parse({ kind: "teams", url: `http://127.0.0.1:${port}/` });
  expect(await said(config)).toContain("returned HTTP error 413");
});

describe("email", () => {
  const to = (port: number, change: object = {}) =>
    channelConfig.parse({
      kind: "email",
      host: "127.0.0.1",
      port,
      encryption: "none",
      from: "Snapkeep <snapkeep@example.com>",
      to: "ops@example.com, gone@example.com",
      ...change,
    });

  it("reports which of two recipients was rejected, and isn't sent to the other again", async () => {
    const port = await mailServer({
      allowInsecureAuth: true,
      onAuth: (_auth, _session, done) => done(null, { user: "snapkeep" }),
      onRcptTo: ({ address }, _session, done) =>
        address.startsWith("gone")
          ? done(Object.assign(new Error("No such user for S3CRET-word"), { responseCode: 550 }))
          : done(),
    });
    const password = { username: "snapkeep", password: "S3CRET-word" };
    expect(await sendToChannel(to(port, password), message, open)).toMatch(
      /refused gone@example\.com\..*550 No such user for \[redacted\]\.$/,
    );
    const nobody = sendToChannel(to(port, { to: "gone@example.com" }), message, open);
    await expect(nobody).rejects.toThrow(/did not accept the email: .*550 No such user/);
  });

  it.each([
    ["3f2a9c1be7d4", "Snapkeep <snapkeep@example.com>", "example.com"],
    ["localhost.localdomain", "snapkeep@Bücher.example", "xn--bcher-kva.example"],
    ["backup.example.org", "snapkeep@example.com", "backup.example.org"],
    ["3f2a9c1be7d4", "snapkeep@localhost", "[127.0.0.1]"],
  ])("from the host %s and the sender %s greets as %s", async (hostname, from, greeting) => {
    const named = vi.spyOn(os, "hostname").mockReturnValue(hostname);
    ends.push(() => named.mockRestore());
    const greetings: string[] = [];
    const port = await mailServer({
      onMailFrom(_address, { hostNameAppearsAs }, done) {
        greetings.push(hostNameAppearsAs);
        done();
      },
    });
    await sendToChannel(to(port, { from }), message, open);
    expect(greetings).toEqual([greeting]);
  });

  it("tries the next address of a name", async () => {
    const port = await mailServer({});
    // The server only listens on the second one.
    const addresses = [
      { address: "::1", family: 6 },
      { address: "127.0.0.1", family: 4 },
    ];
    const lookup: LookupFunction = (_host, _options, done) => void setImmediate(done, null, addresses);
    expect(await said(to(port, { host: "relay.test" }), { ...open, lookup })).toBe("sent");
  });

  it("doesn't go to an IP address that the policy refuses", async () => {
    expect(await said(to(await mailServer({})), createTargetPolicy(false))).toMatch(
      /not allowed: .*loopback/,
    );
  });

  it("names the cause if port 465 sends no greeting", async () => {
    const port = await portOf(createTcpServer((socket) => socket.end()));
    // Only root can listen on that port.
    const connect = net.connect;
    const moved = vi.spyOn(net, "connect").mockImplementation(() => connect(port, "127.0.0.1"));
    ends.push(() => moved.mockRestore());
    expect(await said(to(465, { encryption: "starttls" }))).toMatch(
      /no greeting\. Port 465 usually expects TLS/,
    );
    expect(await said(to(465, { encryption: "tls" }))).not.toContain("greeting");
    expect(await said(to(587, { encryption: "starttls" }))).not.toContain("greeting");
  });

  it("advises STARTTLS if a port doesn't start with TLS", async () => {
    expect(await said(to(await mailServer({}), { encryption: "tls" }))).toMatch(
      /doesn't use TLS from the start on port \d+\. Set the encryption to STARTTLS/,
    );
  });

  it("has the same Message-ID at each try", async () => {
    const ids: (string | undefined)[] = [];
    const port = await mailServer({
      onData(stream, _session, done) {
        let text = "";
        stream.on("data", (piece) => {
          text += String(piece);
        });
        stream.on("end", () => {
          ids.push(/^Message-ID: (.*)\r$/im.exec(text)?.[1]);
          done(ids.length === 1 ? Object.assign(new Error("Try again"), { responseCode: 451 }) : null);
        });
      },
    });
    await expect(sendToChannel(to(port), message, open)).rejects.toThrow(/451 Try again/);
    await sendToChannel(to(port), message, open);
    expect(ids).toEqual(["<nd-1@example.com>", "<nd-1@example.com>"]);
  });
});
