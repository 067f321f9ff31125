import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { rolesWithoutFolder } from "#core/platform/access/contract.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { mayRole, operationNames, sampleRoles } from "#testing/data/operation-table.ts";
import { noteSecret } from "#testing/evidence.ts";
import type { OperationName } from "#testing/runtime.ts";
import { type ServerProcess, startServerProcess } from "#testing/server-process.ts";

// Calls every server action of an operation over HTTP like a browser, as a user with and without the permission. The list comes from the
// sources and the build's manifest, so new actions are included.

const projectFolder = path.join(import.meta.dirname, "..");
const appFolder = path.join(projectFolder, "app");
const password = noteSecret("a pass phrase for every role");

let server: ServerProcess;
const cookies = new Map<string, string>();

/** `export const takeSnapshot = createServerAction("snapshots.take")`, in every file with actions. */
function actionsInSource(): { file: string; exportedName: string; operation: OperationName }[] {
  const files = readdirSync(appFolder, { recursive: true, encoding: "utf8" }).filter(
    (file) => path.basename(file) === "actions.ts",
  );
  return files.flatMap((file) => {
    const source = readFileSync(path.join(appFolder, file), "utf8");
    return [...source.matchAll(/export const (\w+) =\s+createServerAction\(\s*"([\w.]+)"/g)].map((found) => ({
      file: `app/${file.split(path.sep).join("/")}`,
      exportedName: found[1] ?? "",
      operation: found[2] as OperationName,
    }));
  });
}

type Manifest = { node: Record<string, { exportedName?: string; filename?: string }> };
const manifestFile = path.join(projectFolder, ".next", "server", "server-reference-manifest.json");
const actions = actionsInSource();
/** The ID of an action in the build; undefined if no page uses it. */
function idOf({ file, exportedName }: { file: string; exportedName: string }): string | undefined {
  const { node } = JSON.parse(readFileSync(manifestFile, "utf8")) as Manifest;
  return Object.entries(node).find(
    ([, one]) => one.filename === file && one.exportedName === exportedName,
  )?.[0];
}

beforeAll(async () => {
  server = await startServerProcess({
    CONSUL_HTTP_ADDR: "http://127.0.0.1:1",
    SNAPKEEP_TRUSTED_PROXIES: "1",
  });
  for (const role of rolesWithoutFolder) cookies.set(role, await signInAs(role));
});
afterAll(() => server?.stop());

async function signInAs(role: string): Promise<string> {
  const name = `a-${role}`;
  const { out } = await runInProcess(server.dataFolder, ["user", "create", name, "--role", role]);
  const answer = await fetch(`${server.origin}/api/v1/sign-in`, {
    method: "POST",
    headers: { Origin: server.origin },
    body: JSON.stringify({ username: name, password: noteSecret(out.trim()), newPassword: password }),
  });
  expect(answer.status, name).toBe(200);
  return answer.headers
    .getSetCookie()
    .map((line) => line.split(";")[0])
    .join("; ");
}

async function call(id: string, role: string, headers: Record<string, string> = {}): Promise<string> {
  const answer = await fetch(`${server.origin}/`, {
    method: "POST",
    headers: {
      Origin: server.origin,
      Cookie: cookies.get(role) ?? "",
      "Next-Action": id,
      "Content-Type": "text/plain;charset=UTF-8",
      ...headers,
    },
    // Invalid for every operation. Only users with the permission get that error.
    body: "[null]",
  });
  const text = await answer.text();
  return /"code":"(\w+)"/.exec(text)?.[1] ?? `${answer.status} ${text.slice(0, 200)}`;
}

it("actions are found in the sources, and nearly all of them in the build", () => {
  expect(actions.length).toBeGreaterThan(30);
  for (const { operation } of actions) expect(operationNames).toContain(operation);
  const unused = actions.filter((action) => idOf(action) === undefined);
  expect(unused).toEqual([]);
});

describe("a server action", () => {
  it.each(actions.map((action) => [action.operation, action] as const))(
    "for %s is open to one of its roles, and closed to one of the others",
    async (operation, action) => {
      const id = idOf(action) ?? "";
      for (const role of sampleRoles(rolesWithoutFolder, operation)) {
        const wanted = mayRole(role, operation) ? "invalid_input" : "forbidden";
        expect([role, await call(id, role)]).toEqual([role, wanted]);
      }
    },
  );
});

describe("an action that the requested page doesn't contain, so that Next.js forwards it to our server", () => {
  it("logs the user's address, and ignores addresses in headers", async () => {
    const add = actions.find(({ operation }) => operation === "clusters.create");
    const id = add === undefined ? "" : (idOf(add) ?? "");
    await call(id, "viewer", { "X-Forwarded-For": "10.44.2.9" });
    const forged = { "X-Snapkeep-Address": "6.6.6.6", "X-Snapkeep-Seal": "x", "X-Request-Id": "req-x" };
    await call(id, "viewer", { "X-Forwarded-For": "10.44.2.10", ...forged });
    const answer = await fetch(`${server.origin}/api/v1/audit?action=cluster.add&limit=2`, {
      headers: { Cookie: server.cookie },
    });
    const { rows } = (await answer.json()) as { rows: { address: string; outcome: string }[] };
    expect(rows.map(({ address, outcome }) => [address, outcome])).toEqual([
      ["10.44.2.10", "denied"],
      ["10.44.2.9", "denied"],
    ]);
  });
});
