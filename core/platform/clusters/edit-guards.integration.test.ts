import { rootCertificates } from "node:tls";
import { expect, it } from "vitest";
import {
  type ApprovalFixture,
  dc1,
  prepareApprovalFixture,
  restoreRow,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterInput } from "./contract.ts";

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});

const ok = /^ok$/;
const address = "http://consul.invalid";
const added = { addresses: [address, "http://other.invalid"] };
const edit = (change: object) =>
  refusal(
    fixture.services.clusters.update(
      dc1.clusterId,
      clusterInput.parse({ name: "prod", addresses: [address], ...change }),
      fixture.prisma,
    ),
  );
const remove = () => refusal(fixture.services.clusters.remove(dc1.clusterId, fixture.prisma));

it.each<[string, string | RegExp, saved: object, change: object]>([
  ["keeps the addresses and the token", ok, { token: "a" }, {}],
  ["adds an address without any secret", ok, {}, added],
  ["adds an address for the saved token", "the token again", { token: "a" }, added],
  ["adds an address with a new token", ok, { token: "a" }, { ...added, token: "b" }],
  ["adds an address for the saved password", "password again", { httpAuth: "a:b" }, added],
  ["adds an address with a new password", ok, { httpAuth: "a:b" }, { ...added, httpAuth: "a:c" }],
  [
    "has a private key beside its CA",
    "a private key",
    {},
    { caPem: `${rootCertificates[0]}\n-----END PRIVATE KEY-----` },
  ],
  ["has no certificate as its CA", "not a PEM certificate", {}, { caPem: "text" }],
])("an edit that %s gets %s", async (_, outcome, saved, change) => {
  await edit(saved);
  expect(await edit(change)).toMatch(outcome);
});

it.each([
  [{ name: "renamed" }, true],
  [{ restoreApproval: "none" }, false],
  [added, false],
  [{ token: "a" }, false],
  [{ caPem: "a" }, false],
  [{ clientCertPem: "a" }, false],
  [{ tlsServerName: "a" }, false],
  [{ tlsVerify: false }, false],
])("the cluster of the environment stays, and accepts %j: %s", async (change, isAccepted) => {
  await fixture.changeCluster({ source: "environment" });
  expect(await edit(change)).toMatch(isAccepted ? ok : "is configured through");
  expect(await remove()).toMatch("is configured through");
});

it.each([
  ["succeeded", true],
  ["running", false],
  ["interrupted", false],
] as const)(
  "with a restore in the state %s, a cluster can be changed or removed: %s",
  async (state, isFree) => {
    await fixture.prisma.restore.create({ data: restoreRow("r-1", { state }) });
    const outcome = isFree ? ok : /^conflict/;
    expect(await edit(added)).toMatch(outcome);
    expect(await remove()).toMatch(outcome);
  },
);
