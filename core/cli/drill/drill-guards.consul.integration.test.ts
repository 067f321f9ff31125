import { afterEach, expect, it, vi } from "vitest";
import { findConsul } from "#testing/consul-binary.mjs";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";

const key = kvsEntry("app/team", Buffer.from("v"), 9);
const withKey = (fields: object) => writeArchive({ records: [{ type: 2, value: { ...key, ...fields } }] });

afterEach(() => void vi.unstubAllEnvs());

it.each<[number, string, Buffer, string]>([
  [0, "Consul restores all data", withKey({}), "proven"],
  // The community edition accepts the key but ignores its namespace.
  [1, "Consul restores other data", withKey({ Namespace: "team" }), "not proven, differences found"],
  [1, "the archive is incomplete", withKey({}).subarray(0, 200), "not proven"],
])("drill ends with %i if %s", async (code, _, archive, verdict) => {
  vi.stubEnv("CONSUL_BIN", (await findConsul({ fetch: true })).path);
  expect(await runHere(folderWith({ "a.snap": archive }), ["drill", "a.snap"])).toMatchObject({
    code,
    out: expect.stringContaining(`a.snap: ${verdict}\n`),
  });
});
