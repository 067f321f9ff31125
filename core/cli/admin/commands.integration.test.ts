import { existsSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createTokenInProcess, runInProcess } from "#testing/command-in-process.ts";
import { noteSecret } from "#testing/evidence.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { makeToken, runRecordsCommand } from "#testing/records-command.ts";
import { startRuntime } from "#testing/runtime.ts";
import { type ServerProcess, startServerProcess } from "#testing/server-process.ts";

// The commands beside the built server with the same database. The built command runs for each exit code.

let server: ServerProcess;
beforeAll(async () => {
  const [unused] = (await reservePorts(1)).ports;
  server = await startServerProcess({ CONSUL_HTTP_ADDR: `http://127.0.0.1:${unused}` });
});
afterAll(() => server?.stop());

const run = (...args: string[]) => runInProcess(server.dataFolder, args);
const get = (url: string, headers: Record<string, string>) => fetch(`${server.origin}${url}`, { headers });

async function signIn(username: string, password: string, newPassword?: string) {
  const answer = await fetch(`${server.origin}/api/v1/sign-in`, {
    method: "POST",
    headers: { Origin: server.origin },
    body: JSON.stringify({ username, password, ...(newPassword === undefined ? {} : { newPassword }) }),
  });
  return {
    status: answer.status,
    cookie: answer.headers
      .getSetCookie()
      .map((line) => line.split(";")[0])
      .join("; "),
  };
}

describe("snapkeep token", () => {
  it("prints a token once, and the running server accepts it immediately and revokes it", async () => {
    const token = await makeToken(server.dataFolder, "operator", ["--name", "ci"]);
    const authorization = { Authorization: `Bearer ${token}` };
    expect((await get("/api/v1/snapshots", authorization)).status).toBe(200);
    const list = await run("token", "list");
    expect(list.out).toMatch(/ci\s+skt_\S+\s+operator for all clusters\s+active/);
    expect(list.out).not.toContain(token);
    expect(await run("token", "revoke", "ci")).toMatchObject({ code: 0 });
    expect((await get("/api/v1/snapshots", authorization)).status).toBe(401);
  });

  it("prints usage errors on stderr, and exits with 2", async () => {
    const wrong: [string[], RegExp][] = [
      [["token"], /token create, token generate, token list or token revoke/],
      [
        ["token", "create", "--role", "root", "--name", "x"],
        /--role must be one of folder, backup, viewer, operator/,
      ],
      [["token", "create", "--role", "viewer"], /--name is required/],
      [["token", "create", "--role", "viewer", "--name", "a b"], /letters, digits/],
      [
        ["token", "create", "--role", "viewer", "--name", "x", "--cluster", "nowhere"],
        /No cluster named nowhere/,
      ],
      [
        ["token", "create", "--role", "viewer", "--name", "x", "--datacenter", "dc1"],
        /--datacenter requires --cluster/,
      ],
      [["token", "revoke", "nothing"], /No token with ID or name nothing/],
    ];
    for (const [args, words] of wrong) {
      const { code, out, errors } = await run(...args);
      expect([args.join(" "), code, out]).toEqual([args.join(" "), 2, ""]);
      expect(errors).toMatch(words);
    }
  });
});

describe("snapkeep user", () => {
  const own = noteSecret("a pass phrase of one's own");

  it("shows and changes the sign-in policy, which the running server applies at once", async () => {
    const made = await run("user", "create", "day-shift", "--role", "restorer");
    const { cookie } = await signIn("day-shift", noteSecret(made.out.trim()), own);
    const status = async () => (await get("/api/v1/snapshots", { Cookie: cookie })).status;
    expect((await run("user", "policy", "--two-factor", "secrets", "--idle", "30")).out).toBe(
      "Two-factor authentication: secrets\nRecent sign-in: off\nIdle timeout: 30 min\n",
    );
    expect(await status()).toBe(401);
    expect(await run("user", "policy", "--idle", "1")).toMatchObject({ code: 2, out: "" });
    await run("user", "policy", "--two-factor", "off", "--idle", "off");
    expect(await status()).toBe(200);
  });

  it("creates an account with a one-time password, resets it, and ends its sessions", async () => {
    const made = await run("user", "create", "night-shift", "--role", "administrator", "--break-glass");
    const password = noteSecret(made.out.trim());
    expect((await signIn("night-shift", password)).cookie).not.toContain("session_token=");
    const first = await signIn("night-shift", password, own);
    expect(first.status).toBe(200);
    expect((await get("/api/v1/session", { Cookie: first.cookie })).status).toBe(200);

    expect((await run("user", "revoke-sessions", "night-shift")).out).toBe(
      "1 session of night-shift ended.\n",
    );
    expect((await get("/api/v1/session", { Cookie: first.cookie })).status).toBe(401);

    const reset = await run("user", "reset", "night-shift");
    noteSecret(reset.out.trim().split("\n").at(-1) ?? "");
    expect((await signIn("night-shift", own)).status).toBe(401);
    expect((await run("user", "list")).out).toMatch(
      /night-shift\s+administrator\s+active\s+local, break-glass/,
    );
    expect(await run("user", "reset", "nobody")).toMatchObject({ code: 2, out: "" });
  });
});

describe("snapkeep audit", () => {
  it("lists the actions of these commands with the user of the host, and finds the chain intact", async () => {
    const { code, out } = await run("audit", "verify");
    expect(code).toBe(0);
    expect(out).toMatch(/^The hash chain is intact: \d+ entries up to \d+/);
    const auditor = await createTokenInProcess(server.dataFolder, "auditor");
    const answer = await get("/api/v1/audit?limit=200", { Authorization: `Bearer ${auditor}` });
    const { rows } = (await answer.json()) as { rows: { action: string; actorName: string; door: string }[] };
    const made = rows.find((row) => row.action === "token.create");
    expect(made).toMatchObject({ door: "cli", actorName: expect.stringMatching(/^command line \(.+\)$/) });
    expect(rows.map(({ action }) => action)).toEqual(
      expect.arrayContaining([
        "person.add",
        "person.reset_password",
        "session.end",
        "audit.verify",
        "token.revoke",
      ]),
    );
  });

  it("names the first broken entry and ends with 1", async () => {
    const records = new Sqlite(path.join(server.dataFolder, "snapkeep.db"), { timeout: 10_000 });
    records.exec(`DROP TRIGGER "AuditEntry_stays_as_written"`);
    records.prepare(`UPDATE "AuditEntry" SET "actorName" = 'somebody else' WHERE "entry" = 3`).run();
    records.close();
    const { code, out } = await run("audit", "verify");
    expect(code).toBe(1);
    expect(out).toMatch(/^The hash chain is broken at entry 3 \(/);
  });
});

describe("snapkeep changes", () => {
  it("lists changes beside the running server, and reports them in its exit code", async () => {
    expect(await run("changes", "--exit-code")).toMatchObject({ code: 0, errors: "" });
    const records = new Sqlite(path.join(server.dataFolder, "snapkeep.db"), { timeout: 10_000 });
    const kinds = [{ kind: "kv", before: 9, after: 2, added: 1, changed: 0, removed: 8, churn: 0 }];
    const keyPath = {
      keyId: "YS8",
      text: "a/\u001b",
      isUtf8: true,
      isFolder: true,
      added: 0,
      changed: 0,
      removed: 8,
    };
    const [now, before] = [Date.now(), Date.now() - 3_600_000].map((ms) => new Date(ms).toISOString());
    records
      .prepare(`INSERT INTO "SnapshotChange" ("id", "clusterId", "datacenter", "takenAt", "beforeId", "beforeAt", "kindsJson",
          "mostlyInJson", "removedFromJson") VALUES ('s-b', 'c-1', 'dc1', ?, 's-a', ?, ?, '[]', ?)`)
      .run(now, before, JSON.stringify(kinds), JSON.stringify([keyPath]));
    records.close();
    const { code, out } = await run("changes", "--since", "2h", "--exit-code");
    expect(out).toMatch(/dc1 +1 +0 +8 +a\/\\e$/m);
    expect(code).toBe(1);
    expect(await run("changes", "--datacenter", "dc2", "--exit-code")).toMatchObject({
      code: 2,
      errors: expect.stringContaining("No datacenter named dc2"),
    });
    expect(await run("changes", "--since", "yesterday")).toMatchObject({
      code: 2,
      errors: expect.stringMatching(/time span such as 24h/),
    });
  });
});

it("without a Snapkeep, it reports that and creates nothing", async () => {
  const empty = makeTempFolder("snapkeep-empty-");
  const { code, errors } = await runRecordsCommand(empty, ["token", "list"]);
  expect(code).toBe(2);
  expect(errors).toMatch(/No Snapkeep data in/);
  removeTempFolder(empty);
});

it("works while no server runs, but refuses to write with another key than the server's, and creates no key", async () => {
  const withKey = { SNAPKEEP_SECRET: noteSecret("a master key of the server, long enough") };
  const other = await startRuntime({ consulAddress: "", env: withKey });
  await other.stop();
  const make = ["token", "create", "--role", "viewer", "--name", "ci"];
  const wrong: Record<string, string>[] = [{}, { SNAPKEEP_SECRET: "a master key of somebody else, as long" }];
  for (const env of wrong) {
    const { code, out, errors } = await runInProcess(other.dataFolder, make, env);
    expect([code, out]).toEqual([2, ""]);
    expect(errors).toContain("was encrypted with another key");
  }
  expect(existsSync(path.join(other.dataFolder, "secret.key"))).toBe(false);
  expect((await runInProcess(other.dataFolder, make, withKey)).code).toBe(0);
  const { code, out } = await runInProcess(other.dataFolder, ["audit", "verify"], withKey);
  expect([code, out.startsWith("The hash chain is intact")]).toEqual([0, true]);
  await other.remove();
});

describe("snapkeep doctor", () => {
  it("lists its checks beside the running server, and exits with 1 if there is a problem", async () => {
    const port = new URL(server.origin).port;
    const { code, out } = await runRecordsCommand(server.dataFolder, ["doctor"], { SNAPKEEP_PORT: port });
    expect(out).toMatch(/^✓ data folder +\S/m);
    expect(out).toMatch(new RegExp(`^✓ server +\\S+ at http://127.0.0.1:${port}$`, "m"));
    expect(out).toMatch(/^✓ database +whole$/m);
    expect(out).toMatch(/^✓ archives +.* free on its disk$/m);
    expect(out).toMatch(/^✓ key +matches the database$/m);
    expect(out).toMatch(/^✗ default +Can't connect/m);
    expect(code).toBe(1);
  });

  it("detects a key that doesn't belong to the database", async () => {
    const secret = noteSecret("another-key-of-at-least-thirty-two-letters");
    const { code, out } = await runInProcess(server.dataFolder, ["doctor", "--json"], {
      SNAPKEEP_PORT: new URL(server.origin).port,
      SNAPKEEP_SECRET: secret,
    });
    const findings = out
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { name: string; result: string });
    expect(findings.find(({ name }) => name === "key")?.result).toBe("block");
    expect(code).toBe(1);
  });
});
