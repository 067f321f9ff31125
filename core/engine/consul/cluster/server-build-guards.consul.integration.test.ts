import { expect, it } from "vitest";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { readServerBuild } from "./server-build.ts";

const consul = prepareConsul();
const community = expect.stringMatching(/^\d+\.\d+\.\d+$/);

it.each([
  ['node_prefix "" { policy = "read" }', community],
  ['agent_prefix "" { policy = "read" }', community],
  ['operator = "read"', null],
])("the edition is read as far as %s allows", async (rules, build) => {
  expect(await readServerBuild({ ...consul.connection(), token: await consul.tokenWith(rules) })).toEqual(
    build,
  );
});

it("a server says nothing about another datacenter", async () => {
  expect(await readServerBuild({ ...consul.connection(), datacenter: "other" })).toBeNull();
});

it.each([
  ["a server", "1.9.0", 1, "consul"],
  ["a client", "1.21.4+ent", 1, "node"],
  ["a server that has left", "1.21.4+ent", 3, "consul"],
])("with Community Edition on %s, Enterprise servers count as %s", async (_, build, Status, role) => {
  const { proxy, connection } = await consul.behindProxy();
  const dc = connection.datacenter;
  const text = JSON.stringify([
    { Name: "a", Addr: "127.0.0.1", Status: 1, Tags: { role: "consul", dc, build: "1.21.4+ent:59b8b905" } },
    { Name: "b", Addr: "127.0.0.1", Status, Tags: { role, dc, build: "1.9.0:a417fe51" } },
  ]);
  await proxy.use({ kind: "answer-at-once", status: 200, text }, { path: /agent\/members/ });
  expect(await readServerBuild(connection)).toBe(build);
});
