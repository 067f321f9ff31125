import { Readable } from "node:stream";
import type { ConsulClient } from "#core/engine/consul/index.ts";

/**
 * A client that sends no change, and no further part of an archive, while another instance may be active. That instance
 * judges an interrupted restore by what the datacenter has, so the restore must not finish later.
 */
export function withLeaseGuard(client: ConsulClient, whenActive: () => Promise<void>): ConsulClient {
  async function* streamWhileActive(body: Readable): AsyncGenerator<Buffer> {
    for await (const chunk of body as AsyncIterable<Buffer>) {
      await whenActive();
      yield chunk;
    }
  }
  return {
    ...client,
    async change(path, request) {
      await whenActive();
      return client.change(path, request);
    },
    putSnapshot: (request, address) =>
      client.putSnapshot(
        { ...request, body: Readable.from(streamWhileActive(request.body), { objectMode: false }) },
        address,
      ),
  };
}
