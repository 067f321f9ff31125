import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server } from "node:net";
import os from "node:os";
import { SMTPServer } from "smtp-server";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { formatFullMessage } from "#core/kernel/errors.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { sendEmail } from "./email.ts";

const [domain, loopback] = ["example.com", "[127.0.0.1]"];
type Step = "EHLO" | "EHLO, and hangs up" | "AUTH" | "MAIL" | "RCPT" | "data";
/** For a greeting, the step at which the server refuses the client, with the reply's code. */
type Refusals = Record<string, [Step, number]>;

beforeEach(() => void vi.spyOn(os, "hostname").mockReturnValue("backup1"));
afterEach(() => void vi.restoreAllMocks());

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** The mail server has no hook for the greeting, so a proxy in front of it records and refuses that. */
async function sendThrough(refusals: Refusals) {
  const greetings: string[] = [];
  function refusalAt(step: Step): Error | null {
    const [refusedStep, responseCode] = refusals[greetings.at(-1) ?? ""] ?? [];
    return refusedStep === step ? Object.assign(new Error(`Refused at ${step}`), { responseCode }) : null;
  }
  const smtp = new SMTPServer({
    disabledCommands: ["STARTTLS"],
    disableReverseLookup: true,
    onAuth: (_auth, _session, done) => done(refusalAt("AUTH"), { user: "snapkeep" }),
    onMailFrom: (_address, _session, done) => done(refusalAt("MAIL")),
    onRcptTo: (_address, _session, done) => done(refusalAt("RCPT")),
    onData: (data, _session, done) => void data.on("end", () => done(refusalAt("data"))).resume(),
  }).on("error", () => undefined);
  const smtpPort = await portOf(smtp.server);
  const proxy = createServer((client) => {
    const server = connect(smtpPort, "127.0.0.1").on("error", () => undefined);
    server.pipe(client.on("error", () => undefined).on("close", () => server.destroy()));
    client.on("data", (bytes) => {
      const [, greeting] = /^EHLO (\S+)/.exec(String(bytes)) ?? [];
      if (greeting !== undefined) greetings.push(greeting);
      if (refusalAt("EHLO")) client.write("550 Refused at EHLO\r\n");
      else if (refusalAt("EHLO, and hangs up")) client.end("550 Refused at EHLO\r\n");
      else server.write(bytes);
    });
  });
  const account = {
    from: `snapkeep@${domain}`,
    to: `ops@${domain}`,
    username: "snapkeep",
    password: "S3CRET",
  };
  const result = await sendEmail(
    { host: "127.0.0.1", port: await portOf(proxy), encryption: "none", ...account },
    { id: "nd-1", kind: "test", link: "https://snapkeep.test/alerts", alarms: [] },
    createTargetPolicy(true),
    {},
  ).then(() => "sent", formatFullMessage);
  return { result, greetings };
}

it.each<Step>(["EHLO", "EHLO, and hangs up", "MAIL", "RCPT"])(
  "a server that refuses its own domain at %s gets the mail with the other greeting",
  async (step) => {
    const outcome = await sendThrough({ [domain]: [step, 550] });
    expect(outcome).toEqual({ result: "sent", greetings: [domain, loopback] });
  },
);

it.each<Step>(["MAIL", "RCPT"])(
  "a server that refuses an unknown name at %s with 450, as Postfix does, gets the mail with the other greeting",
  async (step) => {
    const outcome = await sendThrough({ [domain]: [step, 450] });
    expect(outcome).toEqual({ result: "sent", greetings: [domain, loopback] });
  },
);

it("a server that defers every mail gets only two attempts", async () => {
  const outcome = await sendThrough({ [domain]: ["RCPT", 450], [loopback]: ["RCPT", 450] });
  expect(outcome).toEqual({ result: expect.stringContaining("450 Refused"), greetings: [domain, loopback] });
});

it.each<[Step, number]>([
  ["AUTH", 535],
  ["AUTH", 534],
  ["AUTH", 454],
  ["data", 451],
  ["data", 554],
])("a refusal at %s with %i gets no second attempt", async (step, code) => {
  const outcome = await sendThrough({ [domain]: [step, code] });
  expect(outcome).toEqual({ result: expect.stringContaining(`${code} Refused`), greetings: [domain] });
});

it("a host with a full name has no other greeting to try", async () => {
  vi.spyOn(os, "hostname").mockReturnValue("backup.example.org");
  const { greetings } = await sendThrough({ "backup.example.org": ["RCPT", 550] });
  expect(greetings).toEqual(["backup.example.org"]);
});

it("a refused second greeting doesn't hide a wrong recipient", async () => {
  const { result, greetings } = await sendThrough({ [domain]: ["RCPT", 550], [loopback]: ["EHLO", 550] });
  expect(greetings).toEqual([domain, loopback]);
  expect(result).toMatch(/Refused at EHLO.*first attempt, greeting as example\.com: .*Refused at RCPT/);
});
