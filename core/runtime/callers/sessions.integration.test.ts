import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import type { SignedIn, SignInAnswer } from "#core/platform/access/index.ts";
import { startRuntime, type TestRuntime, testRequest } from "#testing/runtime.ts";

const password = "correct-horse-battery";
let snapkeep: TestRuntime;
let cookies = new Headers();

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "" });
});
afterAll(() => snapkeep?.remove());

async function verdict(work: () => Promise<unknown>): Promise<string> {
  try {
    await work();
    return "ok";
  } catch (error) {
    return isAppError(error) ? error.code : `fault: ${String(error)}`;
  }
}
const keep = (signedIn: SignedIn | SignInAnswer) => {
  cookies = new Headers({ cookie: signedIn.setCookies.map((line) => line.split(";")[0] ?? "").join("; ") });
};

it("setup, sign-in and sign-out are recorded, successful or not, and no password or token is stored", async () => {
  const { sessions, setupToken } = snapkeep.runtime;
  const token = setupToken ?? "";
  expect(token).not.toBe("");
  const request = testRequest("route");
  const first = (setup: string, username = "ada") =>
    sessions.createFirstAdmin({ setupToken: setup, username, password }, new Headers(), request);
  const signIn = (username: string, typedPassword: string) =>
    sessions.signIn({ username, password: typedPassword }, new Headers(), request);

  expect(await verdict(() => first("wrong-token"))).toBe("unauthenticated");
  keep(await first(token));
  expect(await verdict(() => first(token, "eve"))).toBe("unauthenticated");
  expect(await verdict(() => signIn("ada", "wrong-horse-battery"))).toBe("unauthenticated");
  // The user typed the password as the username.
  expect(await verdict(() => signIn("pass-phrase-as-a-name", password))).toBe("unauthenticated");
  const again = await signIn("Ada", password);
  if (again.caller === null) throw new Error("Nothing more than the password should be asked for.");
  keep(again);
  await sessions.signOut(cookies, request);
  expect(await sessions.authenticate(cookies)).toBeNull();

  const rows = await snapkeep.auditRows();
  expect(rows.filter((row) => row.outcome === "denied").map((row) => row.detail)).toEqual([
    expect.stringContaining("Wrong setup token"),
    expect.stringContaining("already set up"),
    "ada: Wrong username or password.",
    "An unknown name: Wrong username or password.",
  ]);
  expect(rows.map((row) => [row.action, row.target, row.outcome, row.actorName])).toEqual([
    ["setup.first_admin", "ada", "denied", "unknown"],
    ["setup.first_admin", "ada", "ok", "ada"],
    ["setup.first_admin", "eve", "denied", "unknown"],
    ["session.sign_in", "password", "denied", "unknown"],
    ["session.sign_in", "password", "denied", "unknown"],
    ["session.sign_in", "password", "ok", "ada"],
    ["session.sign_out", "ada", "ok", "ada"],
  ]);

  // The report for auditors begins with these roles.
  expect(rows[1]?.changes).toEqual({
    before: null,
    after: { name: "ada", grants: [{ role: "administrator", clusterId: null, datacenter: null }] },
  });

  const { dataFolder } = snapkeep;
  await snapkeep.stop();
  const stored = readFileSync(path.join(dataFolder, "snapkeep.db"), "latin1");
  for (const secret of [password, "wrong-horse-battery", token, "wrong-token", "pass-phrase-as-a-name"]) {
    expect(stored.includes(secret)).toBe(false);
    expect(snapkeep.logLines.join("").includes(secret)).toBe(false);
  }
});

it("a restart keeps the accounts and prints no new setup token", async () => {
  const again = await startRuntime({ consulAddress: "", dataFolder: snapkeep.dataFolder });
  expect(again.runtime.setupToken).toBeNull();
  expect(await again.runtime.sessions.setupNeeded()).toBe(false);
  const { caller } = await again.runtime.sessions.signIn(
    { username: "ada", password },
    new Headers(),
    testRequest(),
  );
  expect(caller?.role).toBe("administrator");
  await again.stop();
});

it("a start that fails half-way unlocks the data folder", async () => {
  const missing = path.join(snapkeep.dataFolder, "missing");
  const wrong = () =>
    startRuntime({
      consulAddress: "127.0.0.1:1",
      dataFolder: snapkeep.dataFolder,
      env: { CONSUL_CACERT: missing },
    });
  expect(await verdict(wrong)).toBe("invalid_input");
  const after = await startRuntime({ consulAddress: "", dataFolder: snapkeep.dataFolder });
  await after.stop();
});
