import { expect, it } from "vitest";
import { noProxies } from "#core/kernel/network/proxies.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { fetchDiscoveryDocument } from "./provider.ts";

it("the log names why the identity provider can't be reached", async () => {
  const { ports, release } = await reservePorts(1);
  try {
    await expect(fetchDiscoveryDocument(`http://127.0.0.1:${ports[0]}`, noProxies)).rejects.toThrow(
      "Can't reach the issuer: connection refused.",
    );
  } finally {
    await release();
  }
});
