import { expect, it, onTestFinished } from "vitest";
import { startRuntime } from "#testing/runtime.ts";

it("links name the loopback address if Snapkeep is set to listen on all addresses", async () => {
  const env = { SNAPKEEP_HOST: "0.0.0.0", SNAPKEEP_BASE_URL: "" };
  const snapkeep = await startRuntime({ consulAddress: "", env });
  onTestFinished(() => snapkeep.remove());
  expect(new URL(snapkeep.runtime.baseUrl).hostname).toBe("127.0.0.1");
});
