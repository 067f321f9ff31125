import { mkdirSync, rmdirSync } from "node:fs";
import { expect, it } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { takeTemporary } from "./temporary.ts";

const consul = prepareConsul();
const newFixture = prepareRetentionFixtures();

it("a temporary snapshot whose file couldn't be renamed can be taken again", async () => {
  const { archiveFile, archives, clock, clusters, local } = await newFixture();
  const { client, ...target } = consul.connection();
  const deps = {
    clock,
    clusters: { ...clusters, getClient: async () => client },
    timeouts: { firstByteMs: minuteMs, idleMs: minuteMs },
    assertOwnServers: async () => undefined,
    fingerprintKey: testChainKey,
  };
  const take = () =>
    takeTemporary(deps, { ...target, id: "check", clusterId: "c", store: local, onBytes: () => undefined });
  mkdirSync(archiveFile("check"));
  await expect(take()).rejects.toMatchObject({ code: "storage_failed" });
  rmdirSync(archiveFile("check"));
  await take();
  expect(await archives()).toEqual(["check"]);
});
