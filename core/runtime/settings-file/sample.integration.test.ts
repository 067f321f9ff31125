import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, it } from "vitest";
import { createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

it("one start with deploy/settings.json leads to a snapshot, its encrypted copy, a schedule, retention and a mail channel", async () => {
  const certificates = await createConsulCertificates();
  const managementToken = "11111111-2222-3333-4444-555555555555";
  const consul = await startConsulServer({ dev: true, acl: { managementToken }, tls: { certificates } });
  const folder = makeTempFolder("snapkeep-sample-");
  const at = (name: string) => path.join(folder, name);
  writeFileSync(at("consul-ca.pem"), certificates.ca.certPem);
  writeFileSync(at("consul-token"), `${managementToken}\n`);
  writeFileSync(at("smtp-password"), "hunter2\n");
  writeFileSync(at("copies.pub"), `${await identityToRecipient(await generateX25519Identity())}\n`);
  mkdirSync(at("backup"));
  const sample = readFileSync("deploy/settings.json", "utf8")
    .replaceAll("/etc/snapkeep", folder)
    .replace("/mnt/backup/snapkeep", at("backup"))
    .replace("https://consul.example.com:8501", consul.server.httpsAddress ?? "");
  writeFileSync(at("settings.json"), sample);

  const snapkeep = await startRuntime({ consulAddress: "", env: { SNAPKEEP_SETTINGS: at("settings.json") } });
  const [cluster] = (await snapkeep.execute("clusters.list", {})).clusters;
  const row = await snapkeep.take({ clusterId: cluster?.id ?? "" });
  expect(row.state).toBe("verified");
  await waitFor("the copy", async () => {
    await snapkeep.runtime.copy();
    return (
      readdirSync(at("backup"), { recursive: true }).some((name) => String(name).endsWith(".snap.age")) ||
      null
    );
  });
  expect((await snapkeep.execute("schedules.list", {})).schedules).toMatchObject([{ cron: "32 * * * *" }]);
  expect((await snapkeep.execute("retention.list", {})).retentions).toMatchObject([{ daily: 30 }]);
  expect((await snapkeep.execute("drills.schedules", {})).schedules).toMatchObject([{ datacenter: "dc1" }]);
  expect((await snapkeep.execute("alerts.channels", {})).channels).toMatchObject([{ name: "on call" }]);
  await snapkeep.remove();
  await consul.stop();
  certificates.remove();
  removeTempFolder(folder);
});
