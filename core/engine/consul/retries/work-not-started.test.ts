import { describe, expect, it } from "vitest";
import { isRefusedBeforeWork } from "./work-not-started.ts";

describe("another server is tried for a snapshot only if none can have started it", () => {
  it.each([
    [500, "No cluster leader"],
    [500, "rpc error making call: No cluster leader"],
    [500, "Raft leader not found in server lookup mapping"],
    [500, "No path to datacenter"],
    [500, "No known Consul servers"],
    [500, "Not ready to serve consistent reads"],
    [500, "node is not the leader"],
    [429, "RPC rate limit exceeded"],
    [429, "<html>Too Many Requests</html>"],
    [503, "rate limit exceeded for operation that can only be performed by the leader, try again later"],
  ])("%s %s: tried", (status, text) => {
    expect(isRefusedBeforeWork({ status, text })).toBe(true);
  });

  it.each([
    [500, "Raft error when taking snapshot: node is not the leader"],
    [500, "failed to write snapshot file: no space left on device"],
    [500, "failed to decode response: read tcp: i/o timeout"],
    [503, "upstream connect error or disconnect/reset before headers"],
    [504, "<html>Gateway Time-out</html>"],
    [403, "Permission denied"],
  ])("%s %s: not tried", (status, text) => {
    expect(isRefusedBeforeWork({ status, text })).toBe(false);
  });
});
