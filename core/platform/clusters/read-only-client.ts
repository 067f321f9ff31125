import { type ConsulClient, isReadOnlyRequest } from "#core/engine/consul/index.ts";

/** A client that changes nothing in its cluster. */
export function createReadOnlyClient(client: ConsulClient, createRefusal: () => Error): ConsulClient {
  return {
    ...client,
    async change(path, request) {
      if (!isReadOnlyRequest(path, request)) throw createRefusal();
      return client.change(path, request);
    },
    putSnapshot: () => Promise.reject(createRefusal()),
  };
}
