import { Readable } from "node:stream";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import type { SignedIn } from "#core/platform/access/index.ts";
import { noteSecret } from "#testing/evidence.ts";
import { administrator, startRuntime, type TestRuntime, testRequest } from "#testing/runtime.ts";

// Roles are read for every request, so changes apply at once to sessions and API tokens.

let snapkeep: TestRuntime;
const password = noteSecret("correct horse battery staple");
const owner = "ada";

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "" });
  const { sessions, setupToken } = snapkeep.runtime;
  const input = { setupToken: setupToken ?? "", username: owner, password };
  await sessions.createFirstAdmin(input, new Headers(), testRequest());
});
afterAll(() => snapkeep?.remove());

/** A signed-in user with this role, who has set their password. */
async function addUser(name: string, role: "viewer" | "operator" | "administrator") {
  const made = await snapkeep.execute("people.create", { name, grants: [{ role }] });
  noteSecret(made.password);
  const signedIn = await snapkeep.runtime.sessions.signIn(
    { username: name, password: made.password, newPassword: password },
    new Headers(),
    testRequest(),
  );
  if (signedIn.caller === null) throw new Error(`${name} is asked for more than a password.`);
  return { id: made.id, headers: new Headers({ cookie: toCookieHeader(signedIn) }) };
}

const toCookieHeader = ({ setCookies }: Pick<SignedIn, "setCookies">) =>
  setCookies.map((line) => line.split(";")[0]).join("; ");

/** The result of a request: "ok", or the error code. */
async function tryRequest(
  headers: Headers,
  name: "snapshots.list" | "people.list" | "tokens.list" = "snapshots.list",
) {
  try {
    const caller = await snapkeep.runtime.identifyCaller(headers, "127.0.0.1");
    await snapkeep.runtime.execute(name, caller, {}, testRequest());
    return "ok";
  } catch (error) {
    return isAppError(error) ? error.code : String(error);
  }
}

/** Creates a token in this session. */
async function makeToken(headers: Headers, role: "viewer" | "operator" | "administrator") {
  const caller = await snapkeep.runtime.identifyCaller(headers, "127.0.0.1");
  const { text, token } = await snapkeep.execute("tokens.create", { name: "ci", grants: [{ role }] }, caller);
  return { id: token.id, headers: new Headers({ authorization: `Bearer ${noteSecret(text)}` }) };
}

it("a role that is lowered during a session counts from the next request on, for its token too", async () => {
  const { id, headers } = await addUser("grace", "administrator");
  const token = await makeToken(headers, "administrator");
  expect([await tryRequest(headers, "people.list"), await tryRequest(token.headers, "people.list")]).toEqual([
    "ok",
    "ok",
  ]);
  await snapkeep.execute("people.setGrants", { id, grants: [{ role: "viewer" }] });
  expect([await tryRequest(headers, "people.list"), await tryRequest(token.headers, "people.list")]).toEqual([
    "forbidden",
    "forbidden",
  ]);
  expect([await tryRequest(headers), await tryRequest(token.headers)]).toEqual(["ok", "ok"]);
});

it("a disabled user is signed out at once, and their tokens stop working until they are enabled", async () => {
  const { id, headers } = await addUser("linus", "operator");
  const token = await makeToken(headers, "viewer");
  await snapkeep.execute("people.disable", { id });
  expect([await tryRequest(headers), await tryRequest(token.headers)]).toEqual([
    "unauthenticated",
    "unauthenticated",
  ]);
  await snapkeep.execute("people.enable", { id });
  expect(await tryRequest(token.headers)).toBe("ok");
});

it("tokens of a removed user never work again", async () => {
  const { id, headers } = await addUser("dennis", "operator");
  const token = await makeToken(headers, "operator");
  expect(await tryRequest(token.headers)).toBe("ok");
  await snapkeep.execute("people.remove", { id });
  expect([await tryRequest(headers), await tryRequest(token.headers)]).toEqual([
    "unauthenticated",
    "unauthenticated",
  ]);
  const { tokens } = await snapkeep.execute("tokens.list", {});
  expect(tokens.find((listedToken) => listedToken.id === token.id)?.state).toMatch(/^(revoked|maker gone)$/);
});

it("ended sessions are refused", async () => {
  const { id, headers } = await addUser("barbara", "viewer");
  expect(await tryRequest(headers)).toBe("ok");
  await snapkeep.execute("people.endSessions", { id });
  expect(await tryRequest(headers)).toBe("unauthenticated");
});

it("a token can't have more permissions than its creator, can't be created with a token, and is revoked only by its creator", async () => {
  const { headers } = await addUser("ken", "operator");
  const caller = await snapkeep.runtime.identifyCaller(headers, "127.0.0.1");
  const make = (role: "administrator" | "viewer", by = caller) =>
    snapkeep.execute("tokens.create", { name: "more", grants: [{ role }] }, by).then(
      ({ token }) => token.id,
      (error: unknown) => (isAppError(error) ? error.code : String(error)),
    );
  expect(await make("administrator")).toBe("forbidden");
  const own = await makeToken(headers, "viewer");
  const asToken = await snapkeep.runtime.identifyCaller(own.headers, "127.0.0.1");
  expect(await make("viewer", asToken)).toBe("forbidden");

  const other = await addUser("rob", "operator");
  const stranger = await snapkeep.runtime.identifyCaller(other.headers, "127.0.0.1");
  const revoke = (by: typeof stranger) =>
    snapkeep.execute("tokens.revoke", { id: own.id }, by).then(
      () => "ok",
      (error: unknown) => (isAppError(error) ? `${error.code}: ${error.userMessage}` : String(error)),
    );
  expect(await revoke(stranger)).toBe("not_found: This token doesn't exist.");
  expect((await snapkeep.execute("tokens.list", {}, stranger)).tokens).toEqual([]);
  expect(await revoke(caller)).toBe("ok");
  expect(await tryRequest(own.headers)).toBe("unauthenticated");
  expect(await revoke(administrator)).toBe("ok");
});

describe("with a session cookie in the same request", () => {
  let headers: Headers;
  beforeAll(async () => {
    ({ headers } = await addUser("margaret", "viewer"));
  });
  const withSession = (authorization: string) => new Headers([...headers, ["authorization", authorization]]);

  it("an invalid token is refused", async () => {
    expect(await tryRequest(withSession("Bearer skt_wrong"))).toBe("unauthenticated");
  });

  it.each(["Basic b3BzOndvcmQ=", "Negotiate YII=", "Bearer eyJhbGciOiJSUzI1NiJ9.e30.x"])(
    "a proxy's own Authorization header (%s) has no effect, and it gives no access without one",
    async (authorization) => {
      expect(await tryRequest(withSession(authorization))).toBe("ok");
      expect(await tryRequest(new Headers({ authorization }))).toBe("unauthenticated");
    },
  );
});

it("a ticket stops working if its user loses the role", async () => {
  const { id, headers } = await addUser("edsger", "administrator");
  const before = await snapkeep.runtime.identifyCaller(headers, "127.0.0.1");
  const upload = await snapkeep.execute("snapshots.beginUpload", { fileName: "a.snap", bytes: 3 }, before);
  const log = await snapkeep.execute("audit.export", { format: "csv" }, before);
  await snapkeep.execute("people.setGrants", { id, grants: [{ role: "viewer" }] });
  const now = await snapkeep.runtime.identifyCaller(headers, "127.0.0.1");
  if (now === null) throw new Error("The session ended.");
  const parseTicket = ({ url }: { url: string }) => url.split("/").at(-1) ?? "";
  const { streams } = snapkeep.runtime;
  const source = Readable.from([Buffer.from("abc")]);
  await expect(streams.upload(parseTicket(upload), now, testRequest(), source, 3)).rejects.toMatchObject({
    code: "forbidden",
  });
  await expect(streams.exportAudit(parseTicket(log), now, testRequest())).rejects.toMatchObject({
    code: "forbidden",
  });
  const { rows } = await snapkeep.execute("audit.list", { action: "snapshot.upload" });
  expect(rows[0]).toMatchObject({ outcome: "denied", targetId: upload.snapshotId });
});
