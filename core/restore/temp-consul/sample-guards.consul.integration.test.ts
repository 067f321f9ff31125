import { createHash } from "node:crypto";
import { beforeAll, expect, it } from "vitest";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { createTempConsulApi } from "./http.ts";
import { countMatchingSampledKeys } from "./sample.ts";

const consul = prepareConsul();
const sampled = {
  key: "a",
  flags: "9007199254740993",
  valueSha256: createHash("sha256").update("1").digest("hex"),
};
beforeAll(() => consul.call("PUT", `/v1/kv/a?flags=${sampled.flags}`, 1));

it.each([
  ["is the same", 2, {}],
  ["has another value", 1, { valueSha256: "other" }],
  ["has flags that differ in the last bit", 1, { flags: "9007199254740992" }],
  ["is missing", 1, { key: "b" }],
])("if the second key of a drill %s, %i of two are equal", async (_, equal, change) => {
  const { token, signal } = consul.connection();
  const api = createTempConsulApi(Number(new URL(consul.address()).port), token ?? "", signal);
  expect(await countMatchingSampledKeys(api, [sampled, { ...sampled, ...change }])).toEqual({
    read: 2,
    equal,
  });
});
