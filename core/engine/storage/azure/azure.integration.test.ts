import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { Fault } from "#testing/faults/fault-types.ts";
import { type AzureServer, startAzureServer } from "#testing/servers/azure-server.ts";
import { driverConfig, type RemovableDriver } from "../contract.ts";
import { openDriver } from "../open-driver.ts";

const container = "copies";
const content = Buffer.from("an archive");

/** An error in the format of Azure. */
const refusal = (status: number, code: string, headers: Record<string, string> = {}): Fault => ({
  kind: "answer-at-once",
  status,
  text: `<?xml version="1.0" encoding="utf-8"?><Error><Code>${code}</Code><Message>${code}.\nTime:1</Message></Error>`,
  headers: { "Content-Type": "application/xml", "x-ms-error-code": code, ...headers },
});

describe("a container of Azure", () => {
  let azure: AzureServer;
  let proxy: FaultProxy;
  const opened: RemovableDriver[] = [];
  beforeAll(async () => {
    azure = await startAzureServer();
    await azure.createContainer(container);
    proxy = await startFaultProxy({ target: new URL(azure.endpoint).origin });
  });
  afterEach(async () => {
    for (const driver of opened.splice(0)) driver.close();
    await proxy.clear();
  });
  afterAll(async () => {
    await proxy?.stop();
    azure?.stop();
  });

  async function open(
    change: object = {},
    allowPrivate = true,
    signal = new AbortController().signal,
  ): Promise<RemovableDriver> {
    const account = `${proxy.address}${new URL(azure.endpoint).pathname}`;
    const config = driverConfig.parse({
      kind: "azure",
      account,
      container,
      key: azure.accountKey,
      ...change,
    });
    const driver = await openDriver(config, { targets: createTargetPolicy(allowPrivate), signal });
    opened.push(driver);
    return driver;
  }
  const put = (driver: RemovableDriver, name = "one.snap") =>
    driver.put(name, Readable.from([content]), { bytes: content.length });
  const read = async (driver: RemovableDriver): Promise<string | null> => {
    const source = await driver.open("one.snap");
    return source === null ? null : String(await buffer(source));
  };

  it("accepts a SAS with the needed permissions, and reports missing ones before writing anything", async () => {
    const endsAt = new Date(Date.now() + hourMs);
    const driver = await open({ key: azure.sas(container, { rights: "rwdl", endsAt }) });
    await driver.check?.();
    await put(driver);
    expect(await read(driver)).toBe("an archive");
    await driver.remove("one.snap");
    const poor = await open({ key: azure.sas(container, { rights: "rw", endsAt }) });
    await expect(poor.check?.()).rejects.toThrow("The SAS is missing permissions: delete (d), list (l).");
    await put(poor);
    await expect(poor.remove("one.snap")).rejects.toThrow(/The key doesn't have permission/);
  });

  it("says that a SAS has expired, and that a key is another one's", async () => {
    const endsAt = new Date(Date.now() - hourMs);
    const late = await open({ key: azure.sas(container, { rights: "rwdl", endsAt }) });
    await expect(put(late)).rejects.toThrow(/The SAS expired on 20/);
    const wrong = await open({ key: Buffer.alloc(64, 1).toString("base64") });
    await expect(put(wrong)).rejects.toThrow(/The key is wrong/);
  });

  it.each<[string, string, Fault, RegExp]>([
    ["is overloaded", "PUT", refusal(503, "ServerBusy"), /The service is overloaded/],
    ["fails", "PUT", refusal(500, "InternalError"), /InternalError: InternalError\.$/],
    [
      "has another time",
      "PUT",
      refusal(403, "AuthenticationFailed", { date: "Mon, 01 Jan 2024 00:00:00 GMT" }),
      /The Snapkeep host's clock is wrong/,
    ],
    ["knows the key no more", "PUT", refusal(403, "AuthenticationFailed"), /The key or SAS is wrong/],
    ["locks what it has", "PUT", refusal(409, "BlobImmutableDueToPolicy"), /policy locks it/],
    ["cuts what is sent", "PUT", { kind: "cut-request", when: { afterBytes: 5 } }, /The connection was lost/],
    [
      "sends us elsewhere",
      "PUT",
      { kind: "answer-at-once", status: 307, text: "", headers: { location: "http://127.0.0.1:1/" } },
      /write to copies: HTTP 307\b/,
    ],
  ])("that %s is reported", async (_words, method, fault, text) => {
    await proxy.use(fault, { method });
    await expect(put(await open())).rejects.toThrow(text);
  });

  it("that rejects a request once is tried again immediately, and a lost response causes no second copy", async () => {
    const driver = await open();
    await proxy.use(refusal(503, "ServerBusy"), { method: "PUT", times: 1 });
    await put(driver);
    await proxy.use(
      { kind: "cut-request", when: "after-body" },
      { method: "PUT", path: /blocklist/, times: 1 },
    );
    await put(driver);
    expect(await read(driver)).toBe("an archive");
    expect(await azure.blobs(container)).toEqual(["snapkeep/one.snap"]);
  });

  it.each(["close", "reset"] as const)("that interrupts a download once is resumed: %s", async (ending) => {
    const driver = await open();
    await put(driver);
    await proxy.use({ kind: "cut-response", at: { afterBytes: 4 }, ending }, { method: "GET", times: 1 });
    expect(await read(driver)).toBe("an archive");
  });

  it.each(["clean", "close", "reset"] as const)(
    "that keeps interrupting a download reports it: %s",
    async (ending) => {
      const driver = await open();
      await put(driver);
      await proxy.use({ kind: "cut-response", at: { afterBytes: 1 }, ending }, { method: "GET" });
      await expect(read(driver)).rejects.toThrow("Can't read from copies: The connection was lost.");
    },
  );

  it("that doesn't respond doesn't stop Snapkeep from exiting", async () => {
    const stopping = new AbortController();
    const driver = await open({}, true, stopping.signal);
    const held = await proxy.hold("answer", { method: "PUT" });
    const writing = expect(put(driver)).rejects.toThrow(/Can't write/);
    await held.reached;
    stopping.abort();
    await writing;
  });

  it("is not contacted if the address isn't allowed", async () => {
    await expect(open({}, false)).rejects.toThrow(/127\.0\.0\.1 is a loopback address/);
    const account = `http://localhost:${new URL(proxy.address).port}/snapkeeptest`;
    await expect(put(await open({ account }, false))).rejects.toThrow(
      /resolves to an address that isn't allowed/,
    );
    expect(proxy.requests).toEqual([]);
  });
});
