import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { SaveDestinationInput } from "#core/backup/destinations/contract.ts";
import { type DestinationKind, destinationKinds } from "#core/engine/storage/names.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { SaveChannelInput } from "#core/monitoring/alerts/contract.ts";
import { type ChannelKind, channelKinds } from "#core/monitoring/channels/names.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { inputsFor } from "#testing/data/operation-inputs.ts";
import { operationTable } from "#testing/data/operation-table.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import {
  administrator,
  clusterId,
  type OperationName,
  startRuntime,
  type TestRuntime,
  userWith,
} from "#testing/runtime.ts";
import { echoWord, inAllForms, startEchoServer } from "#testing/servers/echo-server.ts";

const signingKey = `whsec_${Buffer.from("a secret of at least 24 bytes").toString("base64")}`;
const aclToken = "5f1c1d6e-ACL+token/0001";

type ConfigWithSecrets<Config> = { config: Config; secrets: string[] };
let echo: Awaited<ReturnType<typeof startEchoServer>>;

/** One of every type. TypeScript reports a missing new type. */
const channels = (): Record<ChannelKind, ConfigWithSecrets<SaveChannelInput["config"]>> => ({
  email: {
    config: {
      kind: "email",
      host: "127.0.0.1",
      port: echo.smtpPort,
      encryption: "none",
      username: "snapkeep",
      password: "mail+pass/word=1",
      from: "a@example.com",
      to: "b@example.com",
    },
    secrets: ["mail+pass/word=1"],
  },
  slack: hook("slack", "/services/T0SLACK1/B0SLACK2/slackSECRET+3"),
  teams: hook("teams", "/workflows/teams1234/run?sp=%2Frun&sig=teams-SIG_567"),
  pagerduty: {
    config: { kind: "pagerduty", url: `${echo.origin}/v2/enqueue`, routingKey: "routing/KEY=0123456789" },
    secrets: ["routing/KEY=0123456789"],
  },
  ntfy: {
    config: { kind: "ntfy", url: `${echo.origin}/secret-topic`, token: "tk_ntfy+123456" },
    secrets: ["secret-topic", "tk_ntfy+123456"],
  },
  webhook: {
    config: { kind: "webhook", url: `${echo.origin}/hooks/webhookSECRET7`, secret: signingKey },
    secrets: ["webhookSECRET7", signingKey],
  },
  heartbeat: hook("heartbeat", "/ping/7c1e-heartbeat-0001"),
  consul: { config: { kind: "consul" }, secrets: [aclToken] },
});

function hook(kind: "heartbeat" | "slack" | "teams", path: string) {
  return { config: { kind, url: `${echo.origin}${path}` }, secrets: [path, path.split(/[/=]/).at(-1) ?? ""] };
}

const destinations = (): Record<DestinationKind, ConfigWithSecrets<SaveDestinationInput["config"]>> => ({
  folder: { config: { kind: "folder", path: "/proc/nowhere" }, secrets: [] },
  s3: {
    config: {
      kind: "s3",
      bucket: "copies",
      endpoint: echo.origin,
      accessKeyId: "AKIAECHO000001",
      secretAccessKey: "bucket/SECRET+key=1",
    },
    secrets: ["bucket/SECRET+key=1"],
  },
  azure: {
    config: {
      kind: "azure",
      account: `${echo.origin}/acme`,
      container: "copies",
      key: "sp=rwdl&se=2099-01-01&spr=https&sv=2024-11-04&sr=c&sig=azure%2BSIGNATURE%3D",
    },
    secrets: ["azure+SIGNATURE="],
  },
});

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let snapshotId: string;
let secrets: string[];
let nowMs = Date.parse("2027-03-01T12:00:00Z");

beforeAll(async () => {
  echo = await startEchoServer();
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  snapkeep = await startRuntime({
    consulAddress: proxy.address,
    token: aclToken,
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() },
  });
  const configs = [...Object.values(channels()), ...Object.values(destinations())];
  secrets = configs.flatMap((entry) => entry.secrets);
  for (const kind of destinationKinds)
    await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: kind,
      config: destinations()[kind].config,
    });
  ({ id: snapshotId } = await snapkeep.take());
  await snapkeep.runtime.copy();
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await consul?.stop();
  echo?.stop();
});

/** Finds one of the secrets in a text, in any encoding. */
const findSecret = (text: string): string | undefined =>
  secrets.find((secret) =>
    inAllForms(secret)
      .split(" ")
      .some((form) => text.includes(form)),
  );
const catchFailureText = async (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => "no failure",
    (error: unknown) => (error as { userMessage?: string }).userMessage ?? String(error),
  );

it.each(channelKinds)("the %s channel shows the server's message, but none of its secrets", async (kind) => {
  const { config } = channels()[kind];
  const { id } = await snapkeep.execute("alerts.saveChannel", { name: kind, config });
  if (kind === "consul")
    await proxy.use(
      { kind: "answer-at-once", status: 403, text: `${echoWord} ${inAllForms(aclToken)}` },
      { path: /agent/ },
    );
  const message = await catchFailureText(snapkeep.execute("alerts.test", { id }));
  expect(message).toContain(echoWord);
  expect(findSecret(message)).toBeUndefined();
  await snapkeep.execute("alerts.removeChannel", { id });
});

it.each(destinationKinds)(
  "the %s destination says why to administrators, without its secrets",
  async (kind) => {
    const { destinations: all } = await snapkeep.execute("copies.destinations", {});
    const { id = "", fault } = all.find((destination) => destination.kind === kind) ?? {};
    const texts = [fault ?? "", await catchFailureText(snapkeep.execute("copies.test", { id }))];
    for (const message of texts) {
      expect(message).toContain(kind === "folder" ? "/proc/nowhere" : echoWord);
      expect(findSecret(message)).toBeUndefined();
    }
  },
);

describe("after a day in which copies failed and a gateway repeats the token", () => {
  beforeAll(async () => {
    nowMs += 2 * dayMs;
    const text = `gateway ${inAllForms(aclToken)}`;
    await proxy.use({ kind: "answer-at-once", status: 502, text });
    await snapkeep.runtime.watch();
  });

  it.each(Object.keys(operationTable) as OperationName[])(
    "%s contains no secret for any user, and no message of a destination for viewers",
    async (name) => {
      const nothing = new Proxy({}, { get: () => "nothing" }) as Parameters<typeof inputsFor>[0];
      const world = Object.assign(Object.create(nothing), { clusterId, datacenter: "dc1", snapshotId });
      const [mode] = operationTable[name];
      if (mode !== "none") return;
      for (const caller of [administrator, userWith("viewer"), userWith("operator")]) {
        const answer = await snapkeep.execute(name, inputsFor(world)[name], caller).then(
          (output) => JSON.stringify(output),
          (error: unknown) => (error as Error).message,
        );
        expect(findSecret(answer ?? "")).toBeUndefined();
        if (caller !== administrator) expect(answer ?? "").not.toContain(echoWord);
      }
    },
  );

  it("alerts describe the copies only in Snapkeep's words", async () => {
    const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
    expect(alerts.map(({ condition }) => condition)).toContain("copies");
    expect(JSON.stringify(alerts)).not.toContain(echoWord);
  });

  it("the log and the audit log have none of the secrets", async () => {
    expect(snapkeep.logLines.filter((line) => line.includes(echoWord)).length).toBeGreaterThan(0);
    expect(snapkeep.logLines.filter((line) => findSecret(line) !== undefined)).toEqual([]);
    expect(findSecret(JSON.stringify(await snapkeep.auditRows()))).toBeUndefined();
  });
});
