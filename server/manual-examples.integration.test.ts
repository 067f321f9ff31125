import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { createTokenInProcess } from "#testing/command-in-process.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import { readCommands } from "#testing/manual.ts";
import { startServerProcess } from "#testing/server-process.ts";

it("the examples of the API's manual run one after the other, with the roles that it names", async () => {
  const [consul, binary, fixture] = await Promise.all([
    startConsulServer({ dev: true }),
    findConsul({ fetch: true }),
    openCommandFixture(),
  ]);
  onTestFinished(async () => void (await Promise.all([consul.stop(), fixture.close()])));
  for (const key of ["checkout/db", "payments/gateway/url", "config/orders/limit"])
    await writeKey(consul.target(), key, "good");
  const server = await startServerProcess({
    CONSUL_HTTP_ADDR: consul.server.httpAddress,
    CONSUL_BIN: binary.path,
  });
  onTestFinished(server.stop);

  // The standalone command can't create tokens.
  const command = `snapkeep() { if [ "$1" = token ]; then printenv "TOKEN_$4"; else "${process.execPath}" snapkeep.mjs "$@"; fi; }`;
  const examples = readCommands("api.md")
    .map(({ code }) => code)
    .join("\n")
    .replace("https://snapkeep.example.com", server.origin)
    .replace('"prod"', '"default"');
  const env = {
    NODE_ENV: "test",
    PATH: process.env.PATH,
    TOKEN_restorer: await createTokenInProcess(server.dataFolder, "restorer"),
    TOKEN_auditor: await createTokenInProcess(server.dataFolder, "auditor"),
  } as const;
  const { stdout, stderr } = await promisify(execFile)(
    "bash",
    ["--norc", "-euo", "pipefail", "-c", `${command}\n${examples}`],
    { cwd: fixture.folder, env },
  );
  expect(stderr).toBe("");
  expect(stdout).toContain("backup.snap: verified");
  expect(stdout).toContain('"state": "passed"');
  expect(stdout).toContain('"state": "intact"');
});
