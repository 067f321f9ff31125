import { randomUUID } from "node:crypto";
import { beforeAll, expect, it } from "vitest";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { waitFor } from "#testing/wait-for.ts";
import { createArchivedFactsCollector } from "./archived.ts";
import { readCatalog, readSessions } from "./consul-nodes.ts";
import { repairStaleNodes } from "./repair.ts";
import type { ReplacedNode } from "./replaced.ts";

/** By default, the snapshot has a session without a TTL on the server's node, which had another ID then. */
type Situation = {
  isSameHost?: true;
  isOnOtherNode?: true;
  archivedSession?: Record<string, string>;
  endSessions?: false;
  rules?: string;
};

const consul = prepareConsul();
const rules = (node: string, session: string) =>
  `node_prefix "" { policy = "${node}" } session_prefix "" { policy = "${session}" }`;
let server: { ID: string; Node: string };

beforeAll(async () => {
  server = await waitFor(
    "the server's node",
    async () => (await readCatalog(consul.connection()))[0] ?? null,
  );
  await consul.call("PUT", "/v1/catalog/register", { Node: "living", Address: "192.0.2.1" });
});

it.each<[string, string, Situation, RegExp?]>([
  ["ends", "its host was replaced", {}],
  ["keeps", "its host is still the same", { isSameHost: true }],
  ["keeps", "only another host was replaced", { isOnOtherNode: true }],
  ["keeps", "the new host has created it", { archivedSession: { ID: randomUUID() } }],
  ["keeps", "it has a TTL", { archivedSession: { TTL: "15s" } }],
  ["keeps", "the user didn't ask for that", { endSessions: false }],
  ["keeps", "the token can't read nodes", { rules: rules("deny", "write") }, /can't read the nodes/],
  ["keeps", "the token can't write sessions", { rules: rules("write", "read") }, /lacks session:write/],
])("a repair %s a session if %s", async (...[verb, , situation, outcome = /^ok$/]) => {
  const { isSameHost, isOnOtherNode, archivedSession, endSessions = true } = situation;
  const session = { Node: isOnOtherNode ? "living" : server.Node, Checks: [], NodeChecks: [] };
  const { ID } = await consul.call<{ ID: string }>("PUT", "/v1/session/create", session);
  const archived = createArchivedFactsCollector();
  archived.addRecord("node", {
    identity: server.Node,
    fields: { Node: server.Node, ID: isSameHost ? server.ID : randomUUID() },
  });
  archived.addRecord("session", { identity: ID, fields: { ID, ...archivedSession } });
  const where = consul.connection();
  if (situation.rules !== undefined) where.token = await consul.tokenWith(situation.rules);

  expect(
    await refusal(repairStaleNodes(where, { archived: archived.getFacts(), replaced: [] }, { endSessions })),
  ).toMatch(outcome);
  const left = await readSessions(consul.connection());
  expect(left.some((one) => one.ID === ID)).toBe(verb === "keeps");
});

it.each<[string, string, { rules?: string; failingPath?: RegExp }]>([
  ["the token can't write the node", "lacks node:write", { rules: rules("read", "write") }],
  ["the transaction fails", "rpc error", { failingPath: /txn/ }],
  ["the session can't be ended", "rpc error", { failingPath: /destroy/ }],
])("a repair fails and leaves the session if %s", async (_, words, situation) => {
  const [name, oldId, address] = [`node-${randomUUID()}`, randomUUID(), "192.0.2.1"];
  await consul.call("PUT", "/v1/catalog/register", { Node: name, ID: oldId, Address: address });
  const { ID } = await consul.call<{ ID: string }>("PUT", "/v1/session/create", {
    Node: name,
    Checks: [],
    NodeChecks: [],
  });
  const archived = { nodes: new Map(), sessions: new Map([[ID, []]]) };
  const replaced = [
    { name, oldId, oldAddress: address, id: randomUUID(), address, hasServiceAddress: false },
  ];
  const { connection, proxy } = await consul.behindProxy();
  // Without members, the repair relies on what the preflight found.
  await proxy.use({ kind: "answer-at-once", status: 200, text: "[]" }, { path: "/v1/agent/members" });
  if (situation.failingPath)
    await proxy.use(
      { kind: "answer-at-once", status: 500, text: "rpc error" },
      { path: situation.failingPath },
    );
  if (situation.rules) connection.token = await consul.tokenWith(situation.rules);

  expect(await refusal(repairStaleNodes(connection, { archived, replaced }, { endSessions: true }))).toMatch(
    words,
  );
  expect(await readSessions(consul.connection())).toContainEqual(expect.objectContaining({ ID }));
});

it("a repair that tries again leaves a node that wasn't in its plan", async () => {
  const address = "192.0.2.1";
  const replacedNode = () => ({
    name: `node-${randomUUID()}`,
    oldId: randomUUID(),
    oldAddress: address,
    id: randomUUID(),
    address,
    hasServiceAddress: false,
  });
  const register = ({ name, oldId }: ReplacedNode, NodeMeta = {}) =>
    consul.call("PUT", "/v1/catalog/register", { Node: name, ID: oldId, Address: address, NodeMeta });
  const [planned, later] = [replacedNode(), replacedNode()];
  await register(planned);
  const { connection, proxy } = await consul.behindProxy();
  await proxy.use({ kind: "answer-at-once", status: 200, text: "[]" }, { path: "/v1/agent/members" });
  const catalog = await proxy.hold("answer", { path: /catalog\/nodes/ });
  const basis = { archived: createArchivedFactsCollector().getFacts(), replaced: [planned, later] };

  const repair = repairStaleNodes(connection, basis, { endSessions: false });
  await catalog.reached;
  // Consul refuses the first transaction because of this change.
  await register(planned, { rack: "2" });
  await register(later);
  catalog.release();

  expect((await repair).repaired).toEqual([planned.name]);
  const nodes = await readCatalog(consul.connection());
  expect(nodes.find(({ Node }) => Node === planned.name)).toMatchObject({
    ID: planned.id,
    Meta: { rack: "2" },
  });
  expect(nodes.find(({ Node }) => Node === later.name)).toMatchObject({ ID: later.oldId });
});
