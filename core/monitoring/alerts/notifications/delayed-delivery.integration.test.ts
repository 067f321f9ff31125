import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { SMTPServer } from "smtp-server";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

/** The default objective with its margin. */
const overdueMs = dayMs + 91 * minuteMs;

let consul: SingleServer;
let snapkeep: TestRuntime;
let nowMs: number;
const ends: (() => unknown)[] = [];

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
const start = (dataFolder?: string) =>
  startRuntime({
    consulAddress: consul.server.httpAddress,
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() },
    ...(dataFolder === undefined ? {} : { dataFolder }),
  });
beforeEach(async () => {
  nowMs = Date.parse("2027-03-01T12:00:00Z");
  snapkeep = await start();
  await snapkeep.take();
});
afterEach(async () => {
  await snapkeep.remove();
  for (const end of ends.splice(0)) await end();
});
afterAll(() => consul?.stop());

type Way = "works" | "refuses" | "takes it and says nothing";

/** A server that opens and closes incidents, as documented for PagerDuty's Events API. */
async function incidents(name: string, way: Way) {
  const events: string[] = [];
  const open = new Set<string>();
  const its = { way, events, open };
  const server = createServer(async (req, res) => {
    let text = "";
    for await (const piece of req) text += String(piece);
    if (its.way === "refuses") return res.writeHead(503).end();
    const { event_action, dedup_key } = JSON.parse(text) as { event_action: string; dedup_key: string };
    events.push(`${event_action} ${dedup_key.split("/").at(-1)}`);
    open[event_action === "resolve" ? "delete" : "add"](dedup_key);
    return its.way === "works" ? res.writeHead(202).end() : req.socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  ends.push(() => server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await snapkeep.execute("alerts.saveChannel", {
    name,
    config: { kind: "pagerduty", url, routingKey: "R0UT1NG" },
  });
  return its;
}
const look = async (passMs = 0) => {
  nowMs += passMs;
  await snapkeep.runtime.watch();
};
const deliveriesOf = async (name: string) => {
  const { rows } = await snapkeep.execute("alerts.deliveries", {});
  return rows.filter(({ channelName }) => channelName === name).map(({ kind, state }) => `${kind} ${state}`);
};

describe("an alert that ends before it could be sent", () => {
  it("isn't sent afterwards, while other channels get both its start and its end", async () => {
    const down = await incidents("down", "refuses");
    const well = await incidents("well", "works");
    await look(overdueMs);
    await look(5 * minuteMs);
    await snapkeep.take();
    await look(minuteMs);
    down.way = "works";
    await look(dayMs / 2);
    expect(down.events).toEqual([]);
    expect(await deliveriesOf("down")).toEqual(["raised failed"]);
    const { rows } = await snapkeep.execute("alerts.deliveries", {});
    expect(rows.find(({ channelName }) => channelName === "down")?.text).toMatch(
      /^The alert was resolved before it could be sent\. .*503/,
    );
    expect(well.events).toEqual(["trigger overdue", "trigger channels", "resolve overdue"]);
  });

  it("is not sent by the next start either", async () => {
    const down = await incidents("down", "refuses");
    await look(overdueMs);
    await snapkeep.stop();
    snapkeep = await start(snapkeep.dataFolder);
    // The start looks for alerts, too, and must not still be sending when the channel works again.
    await look();
    await snapkeep.take();
    down.way = "works";
    await look(dayMs / 2);
    expect(down.events).toEqual([]);
  });

  it("is resolved if the response to its first message was lost", async () => {
    const lost = await incidents("lost", "takes it and says nothing");
    await look(overdueMs);
    expect(lost.open.size).toBe(1);
    lost.way = "refuses";
    await look(2 * minuteMs);
    await snapkeep.take();
    await look(minuteMs);
    lost.way = "works";
    await look(dayMs / 2);
    expect(lost.events).toEqual(["trigger overdue", "resolve overdue"]);
    expect(lost.open.size).toBe(0);
  });
});

describe("a slow mail server", () => {
  it("delays neither pings nor the next check, and gets each mail once", async () => {
    const mails: string[] = [];
    let answer = (): void => undefined;
    const smtp = new SMTPServer({
      authOptional: true,
      disabledCommands: ["STARTTLS"],
      onData(stream, _session, done) {
        stream.resume();
        stream.on("end", () => {
          mails.push("mail");
          answer = done;
        });
      },
    });
    await new Promise<void>((resolve) => smtp.listen(0, "127.0.0.1", resolve));
    ends.push(() => new Promise<void>((resolve) => smtp.close(resolve)));
    let pings = 0;
    const monitor = createServer((_req, res) => {
      pings += 1;
      res.end("OK");
    });
    await new Promise<void>((resolve) => monitor.listen(0, "127.0.0.1", resolve));
    ends.push(() => monitor.close());
    const { port } = smtp.server.address() as AddressInfo;
    const mail = { from: "snapkeep@example.com", to: "ops@example.com" };
    await snapkeep.execute("alerts.saveChannel", {
      name: "mail",
      config: { kind: "email", host: "127.0.0.1", port, encryption: "none", ...mail },
    });
    const url = `http://127.0.0.1:${(monitor.address() as AddressInfo).port}/`;
    await snapkeep.execute("alerts.saveChannel", { name: "ping", config: { kind: "heartbeat", url } });
    nowMs += overdueMs;
    const sent = snapkeep.runtime.watch();
    await expect.poll(() => mails.length, { timeout: 10_000 }).toBe(1);
    nowMs += minuteMs;
    await snapkeep.take();
    const next = snapkeep.runtime.watch();
    await expect.poll(() => pings, { timeout: 5_000 }).toBe(1);
    // Longer than the 15 seconds after which a mail was once given up, and sent again.
    await new Promise((resolve) => setTimeout(resolve, 16_000));
    answer();
    await expect.poll(() => deliveriesOf("mail"), { timeout: 5_000 }).toContain("raised sent");
    await expect.poll(() => mails.length).toBe(2);
    answer();
    await Promise.all([sent, next]);
    expect(await deliveriesOf("mail")).toEqual(["resolved sent", "raised sent"]);
  });
});
