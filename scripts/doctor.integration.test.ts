import { once } from "node:events";
import { createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { runNode } from "./lib/run.ts";

it("npm run doctor passes on a host that has the requirements, and names those that are missing", async () => {
  const folder = makeTempFolder("snapkeep-doctor-");
  onTestFinished(() => removeTempFolder(folder));
  const { ports, release } = await reservePorts(1);
  onTestFinished(release);
  const env = { SNAPKEEP_DATA: folder, SNAPKEEP_HOST: "127.0.0.1", SNAPKEEP_PORT: String(ports[0]) };
  const ready = await runNode(["scripts/doctor.ts"], { env });
  expect(ready.code, ready.output).toBe(0);
  expect(ready.output).toContain(process.versions.node);

  const other = createServer().listen(ports[0], "127.0.0.1");
  onTestFinished(() => void other.close());
  await once(other, "listening");
  const { code, output } = await runNode(["scripts/doctor.ts"], { env: { ...env, PATH: folder } });
  expect(code).toBe(1);
  expect(output).toMatch(/^✗ npm +npm is missing/m);
  expect(output).toMatch(/^✗ Port .* is in use/m);
});
