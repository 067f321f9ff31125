import { once } from "node:events";
import { writeFileSync } from "node:fs";
import http from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { startRuntime, testEnv } from "#testing/runtime.ts";
import { startAzureServer } from "#testing/servers/azure-server.ts";
import { createAuthority } from "#testing/servers/certificates.ts";
import { waitFor } from "#testing/wait-for.ts";
import { openLocalRuntime } from "../commands/local.ts";

runPeriodically("audit feed", "health");

const folder = makeTempFolder("snapkeep-renewal-");
afterAll(() => removeTempFolder(folder));

function write(name: string, content: string | object): string {
  const file = path.join(folder, name);
  writeFileSync(file, typeof content === "string" ? content : JSON.stringify(content));
  return file;
}

it("a cluster follows its token file, and an empty one neither stops a start nor erases the token", async () => {
  const consul = await startConsulServer({ dev: true, acl: true });
  onTestFinished(() => consul.stop());
  const prod = { name: "prod", addresses: [consul.server.httpAddress], tokenFile: write("token", "") };
  const options = { consulAddress: "", env: { SNAPKEEP_SETTINGS: write("settings", { clusters: [prod] }) } };
  let snapkeep = await startRuntime(options);
  onTestFinished(() => snapkeep.remove());
  const { dataFolder } = snapkeep;
  const cluster = async () => (await snapkeep.execute("clusters.list", {})).clusters[0];
  const { id: clusterId = "", updatedAt } = (await cluster()) ?? {};
  const take = async () => (await snapkeep.take({ clusterId })).state;
  async function restart(): Promise<void> {
    await snapkeep.stop();
    snapkeep = await startRuntime({ ...options, dataFolder });
  }
  expect(await take()).toBe("failed");

  write("token", consul.managementToken ?? "");
  await waitFor("the renewed token", async () => (await cluster())?.hasToken || null);
  expect(await take()).toBe("verified");
  // Preflights and approvals depend on this time.
  expect(await cluster()).toMatchObject({ updatedAt });
  const env = readEnv(testEnv(options, dataFolder));
  const command = await openLocalRuntime({ env, log: createLogger("silent"), migrationsFolder });
  expect(await command.clusters.get(clusterId).finally(command.close)).toMatchObject({ hasToken: true });

  await restart();
  write("token", "");
  write("settings", { clusters: [{ ...prod, objectiveMinutes: 90 }] });
  await restart();
  expect(await cluster()).toMatchObject({ objectiveMinutes: 90 });
  expect(await take()).toBe("verified");
});

it("a channel and the audit feed follow their files, and trust a company's CA", async () => {
  const authority = await createAuthority();
  const { certPem, keyPem } = await authority.issue({ names: [{ type: "ip", value: "127.0.0.1" }] });
  const seen = new Set<string | undefined>();
  const receiver = createServer({ cert: certPem, key: keyPem }, (request, response) => {
    seen.add(request.url).add(request.headers.authorization);
    response.end("ok");
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void receiver.close());
  const origin = `https://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  const caFile = write("ca", authority.certPem);
  const config = { kind: "slack", urlFile: write("url", `${origin}/old`), caFile };
  const env = {
    SNAPKEEP_SETTINGS: write("settings", { channels: [{ name: "ops", config }] }),
    SNAPKEEP_AUDIT_URL: origin,
    SNAPKEEP_AUDIT_AUTHORIZATION_FILE: write("authorization", "Splunk old"),
    SNAPKEEP_AUDIT_CA_FILE: caFile,
  };
  const snapkeep = await startRuntime({ consulAddress: "", env });
  onTestFinished(() => snapkeep.remove());
  await waitFor("the first entries", async () => seen.has("Splunk old") || null);

  write("url", `${origin}/renewed`);
  write("authorization", "Splunk renewed");
  const [channel] = (await snapkeep.execute("alerts.channels", {})).channels;
  await waitFor("both renewed secrets", async () => {
    await snapkeep.execute("alerts.test", { id: channel?.id ?? "" });
    return (seen.has("/renewed") && seen.has("Splunk renewed")) || null;
  });
  expect(snapkeep.logLines.join("")).not.toContain("Splunk renewed");
});

it("a destination works again once the file of its expired key is renewed", async () => {
  const azure = await startAzureServer();
  onTestFinished(azure.stop);
  await azure.createContainer("copies");
  const sas = (lifeMs: number) =>
    azure.sas("copies", { rights: "rwdl", endsAt: new Date(Date.now() + lifeMs) });
  const config = {
    kind: "azure",
    account: azure.endpoint,
    container: "copies",
    keyFile: write("sas", sas(-60_000)),
  };
  const env = {
    SNAPKEEP_SETTINGS: write("settings", { destinations: [{ name: "far", encryption: "none", config }] }),
  };
  const snapkeep = await startRuntime({ consulAddress: "", env });
  onTestFinished(() => snapkeep.remove());
  const [destination] = (await snapkeep.execute("copies.destinations", {})).destinations;
  const test = () => snapkeep.execute("copies.test", { id: destination?.id ?? "" });
  await expect(test()).rejects.toThrow("expired");
  write("sas", sas(3_600_000));
  await waitFor("the renewed key", test);
});

it("a channel keeps its token if its file is empty after an edit of the settings", async () => {
  const seen = new Set<string | undefined>();
  const receiver = http.createServer((request, response) => {
    seen.add(request.headers.authorization);
    response.end("{}");
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void receiver.close());
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/ops`;
  const channels = [{ name: "ops", config: { kind: "ntfy", url, tokenFile: write("token", "tk_saved") } }];
  const options = { consulAddress: "", env: { SNAPKEEP_SETTINGS: write("settings", { channels }) } };
  let snapkeep = await startRuntime(options);
  onTestFinished(() => snapkeep.remove());
  await snapkeep.stop();

  write("token", "");
  write("settings", { channels, schedules: [] });
  snapkeep = await startRuntime({ ...options, dataFolder: snapkeep.dataFolder });
  const [channel] = (await snapkeep.execute("alerts.channels", {})).channels;
  await snapkeep.execute("alerts.test", { id: channel?.id ?? "" });
  expect([...seen]).toEqual(["Bearer tk_saved"]);
});
