import { type ConsulClient, isReadOnlyRequest } from "#core/engine/consul/index.ts";

/** A client that changes nothing in its cluster. */
export function withoutChanges(client: ConsulClient, refusal: () => Error): ConsulClient {
  return {
    ...client,
    async change(path, wanted) {
      if (!isReadOnlyRequest(path, wanted)) throw refusal();
      return client.change(path, wanted);
    },
    putSnapshot: () => Promise.reject(refusal()),
  };
}
