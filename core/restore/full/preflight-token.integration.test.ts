import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createToken } from "#testing/consul/consul-token.ts";
import { callConsul } from "#testing/consul-http.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import type { PreflightCheckName, PreflightView } from "./contract.ts";

const secretId = "5ec2e7ad-0000-4000-8000-000000000001";
const looking = 'acl = "write" operator = "read" node_prefix "" { policy = "read" }';

let fixture: RestoreFixture;
beforeAll(async () => {
  fixture = await openRestoreFixture(async ({ primary }) => {
    await callConsul(primary.target(), "PUT", "/v1/acl/policy", { Name: "looking", Rules: looking });
    await callConsul(
      primary.target(),
      "PUT",
      "/v1/acl/token",
      tokenAs("00000000-0000-4000-8000-00000000000a"),
    );
  });
});
afterAll(() => fixture?.close());

const dc1 = () => fixture.consul.primary.target();
const line = (found: PreflightView, name: PreflightCheckName) =>
  found.lines.find((each) => each.name === name);
const tokenAs = (accessorId: string) => ({
  AccessorID: accessorId,
  SecretID: secretId,
  Policies: [{ Name: "looking" }],
});

describe("the token of a restore", () => {
  it("continues to work if the snapshot has its secret under another accessor", async () => {
    expect(line(await fixture.preflight({ token: secretId }), "token")).toMatchObject({
      result: "pass",
      title: "The current token is in the snapshot",
    });
    await callConsul(dc1(), "DELETE", "/v1/acl/token/00000000-0000-4000-8000-00000000000a");
    await callConsul(dc1(), "PUT", "/v1/acl/token", tokenAs("00000000-0000-4000-8000-00000000000b"));
    const found = await fixture.preflight({ token: secretId });
    expect(line(found, "token")).toMatchObject({
      result: "pass",
      title: "The current token keeps working",
      detail: expect.stringMatching(/0000…000a instead of 0000…000b$/),
    });
    expect(JSON.stringify(found)).not.toContain(secretId);
    expect(fixture.snapkeep().logLines.join("")).not.toContain(secretId);
  });

  it("is checked in the target datacenter", async () => {
    await callConsul(dc1(), "PUT", "/v1/acl/policy", {
      Name: "looking-in-dc1",
      Rules: looking,
      Datacenters: ["dc1"],
    });
    const { SecretID: token } = await callConsul<{ SecretID: string }>(dc1(), "PUT", "/v1/acl/token", {
      Policies: [{ Name: "looking-in-dc1" }],
    });
    expect(line(await fixture.preflight({ token }), "token")?.result).toBe("warning");
    expect(line(await fixture.preflight({ token, datacenter: "dc2" }), "token")).toMatchObject({
      result: "block",
      title: "The token can't restore snapshots",
    });
  });

  it("is asked for where there is none", async () => {
    const { id } = await fixture.snapkeep().execute("clusters.create", {
      name: "without-token",
      addresses: [dc1().httpAddress],
      token: "",
    });
    expect(line(await fixture.preflight({ clusterId: id }), "token")).toMatchObject({
      result: "block",
      title: "ACL token required",
      detail: "ACLs are enabled in the target, but no token is set.",
    });
  });

  it("that Consul rejects doesn't leave the last known version as the target's", async () => {
    expect(line(await fixture.preflight(), "version")?.result).toBe("pass");
    const fault = { kind: "answer-at-once", status: 403, text: "ACL not found" } as const;
    await fixture.proxy.use(fault, { path: /^\/v1\/(?!status)/ });
    const found = await fixture.preflight();
    await fixture.proxy.clear();
    expect(line(found, "token")?.result).toBe("block");
    expect(line(found, "version")).toMatchObject({ result: "block", title: "Target version unknown" });
    expect(line(found, "version")?.todo).toContain("a management token");
  });

  it("that can't see a node doesn't count the node as removed", async () => {
    const token = await createToken(dc1(), "blind", 'acl = "write" operator = "read"');
    expect(line(await fixture.preflight({ token }), "nodes")).toMatchObject({
      result: "warning",
      title: "Current members unknown",
      detail: expect.stringMatching(/^The token can't read 1 node in the snapshot: /),
    });
  });

  it("whose permissions are unknown doesn't count an unlisted node as removed", async () => {
    const token = await createToken(dc1(), "maybe-blind", 'acl = "write" operator = "read"');
    const fault = { kind: "answer-at-once", status: 500, text: "rpc error" } as const;
    await fixture.proxy.use(fault, { path: "/v1/internal/acl/authorize" });
    const found = await fixture.preflight({ token });
    await fixture.proxy.clear();
    expect(line(found, "nodes")).toMatchObject({
      result: "warning",
      title: "Current members unknown",
      detail: expect.stringMatching(/^Consul didn't list 1 node .* whether the token can read that node\.$/),
    });
  });

  it("that a follower doesn't know yet: warns, and accepting that doesn't accept its loss", async () => {
    const token = await createToken(dc1(), "just-created", looking);
    const fault = { kind: "answer-at-once", status: 403, text: "ACL not found" } as const;
    await fixture.proxy.use(fault, { path: "/v1/internal/acl/authorize" });
    const found = await fixture.preflight({ token });
    expect(line(found, "token")).toMatchObject({
      result: "warning",
      detail: "Consul didn't report the token's permissions.",
    });
    await fixture.proxy.clear();
    const row = await fixture.restore({ preflightId: found.id, token });
    expect(row.state).toBe("failed");
    expect(row.steps[0]?.text).toContain("The current token stops working after the restore");
  });
});
