import { randomUUID } from "node:crypto";
import { Readable } from "node:stream";
import { ContainerClient } from "@azure/storage-blob";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { tidyCases } from "#testing/data/tidy-cases.ts";
import { type AzureServer, startAzureServer } from "#testing/servers/azure-server.ts";
import { driverConfig } from "../contract.ts";
import { openDriver } from "../open-driver.ts";

let azure: AzureServer;
beforeAll(async () => {
  azure = await startAzureServer();
});
afterAll(() => azure?.stop());

/** A new container with one blob, and a driver for its prefix `snapkeep/`. */
async function containerWith(name: string, options: object = {}) {
  const container = randomUUID();
  await azure.createContainer(container);
  const key = azure.sas(container, { rights: "rwdl", endsAt: new Date(Date.now() + hourMs) });
  const blob = new ContainerClient(`${azure.endpoint}/${container}?${key}`).getBlockBlobClient(name);
  await blob.upload("x", 1, options);
  const config = driverConfig.parse({ kind: "azure", account: azure.endpoint, container, key });
  const driver = await openDriver(config, {
    targets: createTargetPolicy(true),
    signal: new AbortController().signal,
  });
  onTestFinished(driver.close);
  return { driver, blob };
}

it.each(tidyCases)("tidying up %s %s", async (verb, _, name, laterMs) => {
  const { driver, blob } = await containerWith(name);
  await driver.tidyUp?.({ isOwn: () => true, trialPrefix: "test-", before: new Date(Date.now() + laterMs) });
  expect(await blob.exists()).toBe(verb === "keeps");
});

it.each([
  ["a copy", "snapkeep/one", {}, [{ name: "one", isArchived: false }]],
  ["an archived copy", "snapkeep/one", { tier: "Archive" }, [{ name: "one", isArchived: true }]],
  ["a folder of a Data Lake", "snapkeep/one", { metadata: { hdi_isfolder: "true" } }, []],
  ["a name that begins differently", "snapkeep/two", {}, []],
  ["another prefix", "stranger/one", {}, []],
])("what a listing shows of %s", async (_, name, options, expected) => {
  const { driver } = await containerWith(name, options);
  expect(await Readable.from(driver.list("on")).toArray()).toMatchObject(expected);
});
