import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startRuntime, systemCaller, type TestRuntime } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { changesPath } from "./changes.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let server: TestServer;

beforeAll(async () => {
  consul = await startConsulServer();
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  server = await openTestServer(snapkeep.runtime);
});
afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
  await consul?.stop();
});

const open = (headers: Record<string, string>) => fetch(`${server.origin}${changesPath}`, { headers });

/** Reads until the received text matches. @returns that text, or null when the stream ended before. */
async function readUntil({ body }: Response, wanted: (text: string) => boolean): Promise<string | null> {
  let text = "";
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  for (;;) {
    const { value } = (await reader?.read()) ?? {};
    if (value === undefined) return null;
    text += value;
    if (wanted(text)) return text;
  }
}

it("reports the topics changed by a snapshot to an administrator, but no contents", async () => {
  const answer = await open({ cookie: server.cookie });
  expect(answer.headers.get("content-type")).toBe("text/event-stream");
  expect(answer.headers.get("x-accel-buffering")).toBe("no");
  const told = readUntil(answer, (text) => text.includes("snapshots") && text.includes("audit"));
  const row = await snapkeep.take();
  expect(row.state).toBe("verified");
  expect(await told).not.toContain(row.id);
});

it("only tells each role about what it can see", async () => {
  const openAs = async (role: "backup" | "viewer") => {
    const { text: token } = await snapkeep.execute(
      "tokens.create",
      { name: role, grants: [{ role }] },
      systemCaller,
    );
    return fetch(`${server.origin}${changesPath}?within=60000`, {
      headers: { authorization: `Bearer ${token}` },
    });
  };
  await snapkeep.execute("people.create", { name: "newcomer", grants: [{ role: "viewer" }] });
  const [backup, viewer] = [await openAs("backup"), await openAs("viewer")];
  expect(await readUntil(backup, () => true)).toBe("data: beat\n\n");
  const told = readUntil(viewer, (text) => /\n\n.*snapshots/s.test(text));
  await snapkeep.take();
  expect(await told).not.toMatch(/audit|people|account/);
});

it("tells a user that their own roles have changed, and not that those of others have", async () => {
  const { people } = await snapkeep.execute("people.list", {});
  const [user, newcomer] = people.toSorted((a, b) => b.sessions - a.sessions);
  const told = readUntil(await open({ cookie: server.cookie }), (text) => text.includes("roles"));
  const promote = (id = "") =>
    snapkeep.execute(
      "people.setGrants",
      { id, grants: [{ role: "administrator" }, { role: "restorer" }] },
      systemCaller,
    );
  await promote(newcomer?.id);
  await snapkeep.take();
  await readUntil(await open({ cookie: server.cookie }), () => true);
  await promote(user?.id);
  expect(await told).toMatch(/people.*\ndata: roles\n/s);
});

it("is refused without a session, and ends with it", async () => {
  expect((await open({})).status).toBe(401);
  const answer = await open({ cookie: server.cookie });
  const rest = readUntil(answer, () => false);
  await snapkeep.runtime.sessions.signOut(new Headers({ cookie: server.cookie }), {
    requestId: "req-1",
    address: "127.0.0.1",
    userAgent: null,
    door: "action",
  });
  expect(await rest).toBeNull();
  expect((await open({ cookie: server.cookie })).status).toBe(401);
});
