import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createHttpServer } from "#server/http-server.ts";
import { syncTokenFileAndBuildMessage } from "#server/setup-token.ts";
import { startRuntime, testRequest } from "#testing/runtime.ts";
import { waitForStart } from "./started.ts";

it("service install prints the setup link of the started server, until it has an administrator", async () => {
  const { runtime, dataFolder, remove } = await startRuntime({ consulAddress: "" });
  onTestFinished(remove);
  const server = createHttpServer(runtime, async (_, res) => void res.writeHead(404).end(), { dev: false });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  // Under systemd, the server writes its token into a file instead of the journal.
  const env = readEnv({ SNAPKEEP_DATA: dataFolder, SNAPKEEP_PORT: `${port}`, SNAPKEEP_SETUP_TOKEN: "file" });
  syncTokenFileAndBuildMessage(runtime, env);
  const printed = async () => (await waitForStart(env, new Date())).lines.join("\n");

  const setupToken = runtime.setupToken ?? "";
  const first = await printed();
  expect(first).toContain(`http://127.0.0.1:${port}/setup#token=${setupToken}\n`);
  expect(first).toContain(`ssh -L ${port}:127.0.0.1:${port} HOST`);

  const admin = { setupToken, username: "ada", password: "correct horse battery staple" };
  await runtime.sessions.createFirstAdmin(admin, new Headers(), testRequest());
  expect(await printed()).toBe(`Snapkeep is ready at http://127.0.0.1:${port}`);
});
