import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { mayKeepOnlyOneAuthMethod } from "#core/engine/archive/loadable/index.ts";
import { parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { callConsul } from "#testing/consul-http.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { RestoreDetail } from "./contract.ts";

const { version } = await findConsul({ fetch: true });
const isFaulty = mayKeepOnlyOneAuthMethod(parseConsulVersion(version));

const inBase64 = (value: unknown) => Buffer.from(JSON.stringify(value)).toString("base64url");
/** A token that Consul accepts, because it only checks the format. */
const serviceToken = `${inBase64({ alg: "HS256" })}.${inBase64({ iss: "kubernetes" })}.c2lnbmVkLWJ5LW5vYm9keQ`;

let fixture: RestoreFixture;
beforeAll(async () => {
  const certificates = await createConsulCertificates();
  const caCert = certificates.ca.certPem;
  certificates.remove();
  fixture = await openRestoreFixture(async ({ primary }) => {
    for (const name of ["a-first", "corp", "kube"])
      await callConsul(primary.target(), "PUT", "/v1/acl/auth-method", {
        Name: name,
        Type: "kubernetes",
        Description: `of ${name}`,
        MaxTokenTTL: "5m",
        Config: { Host: "https://127.0.0.1:1", CACert: caCert, ServiceAccountJWT: serviceToken },
      });
  });
});
afterAll(() => fixture?.close());

const dc1 = () => fixture.consul.primary.target();
/** Right after a restore, Consul elects a leader and doesn't respond for a moment. */
const live = () =>
  waitFor("Consul to list its auth methods", async () => {
    const methods = await callConsul<{ Name: string }[]>(dc1(), "GET", "/v1/acl/auth-methods").catch(
      () => null,
    );
    return methods?.map(({ Name }) => Name) ?? null;
  });
const writeBack = ({ id }: Pick<RestoreDetail, "id">) =>
  fixture.snapkeep().execute("restores.writeAuthMethods", { id });

describe.skipIf(!isFaulty)("a Consul before 1.7.14, 1.8.10 or 1.9.5, which writes one auth method", () => {
  it("gets a warning about the others, and gets them back after the restore and after its rollback", async () => {
    const found = await fixture.preflight();
    expect(found.lines.find(({ name }) => name === "auth_methods")).toMatchObject({
      result: "warning",
      title: "2 auth methods are lost in the restore",
      detail: expect.stringMatching(
        /^corp, kube\. Consul versions before 1\.7\.14, 1\.8\.10 and 1\.9\.5 save only/,
      ),
    });

    const row = await fixture.restore({ preflightId: found.id });
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot" });
    expect(await live()).toEqual(["a-first"]);
    expect(row.authMethods?.methods.map(({ name }) => name)).toEqual(["a-first", "corp", "kube"]);
    expect(row.log.map(({ text }) => text).join()).toContain(
      "saved with the safety snapshot: a-first, corp, kube",
    );

    expect(await writeBack(row)).toEqual({ written: ["corp", "kube"], there: ["a-first"] });
    expect(await live()).toEqual(["a-first", "corp", "kube"]);
    expect(await callConsul(dc1(), "GET", "/v1/acl/auth-method/kube")).toMatchObject({
      Description: "of kube",
      MaxTokenTTL: "5m0s",
      Config: { ServiceAccountJWT: serviceToken },
    });
    expect(await writeBack(row)).toMatchObject({ written: [] });

    const back = await fixture.snapkeep().execute("restores.returnToSafety", {
      id: row.id,
      confirmDatacenter: "dc1",
      reason: "a test",
    });
    const returned = await fixture.ended(back.id);
    expect(returned).toMatchObject({ state: "succeeded", verdict: "snapshot" });
    expect(await live()).toEqual(["a-first"]);
    expect(returned.authMethods).toMatchObject({ writtenBackAt: null, whyNot: null });
    expect(await writeBack(returned)).toMatchObject({ written: ["corp", "kube"] });
    expect(await live()).toEqual(["a-first", "corp", "kube"]);
  });

  it("has no unencrypted secret in a response, log line, audit entry or file, and each action is audited", async () => {
    const { rows } = await fixture.snapkeep().execute("restores.list", {});
    const pages = await Promise.all(rows.map(({ id }) => fixture.read(id)));
    const audit = await fixture.snapkeep().auditRows();
    const files = ["snapkeep.db", "snapkeep.db-wal"].map((name) =>
      readFileSync(path.join(fixture.snapkeep().dataFolder, name), "latin1"),
    );
    for (const text of [
      JSON.stringify(pages),
      JSON.stringify(audit),
      fixture.snapkeep().logLines.join(""),
      ...files,
    ])
      expect(text.includes(serviceToken)).toBe(false);
    const acts = audit.filter(({ action }) => action === "restore.auth_methods");
    expect(acts.map(({ outcome }) => outcome)).toEqual(["intent", "ok", "intent", "ok", "intent", "ok"]);
  });

  it("isn't restored if its auth methods can't be read", async () => {
    const input = await fixture.input();
    const fault = { kind: "answer-at-once", status: 500, text: "not today" } as const;
    await fixture.proxy.use(fault, { path: /^\/v1\/acl\/auth-method/ });
    const before = fixture.putRequests().length;
    const row = await fixture.restore(input);
    expect(fixture.putRequests().length).toBe(before);
    await fixture.proxy.clear();
    expect(row).toMatchObject({ state: "failed", bytesSent: 0, safetySnapshot: null, authMethods: null });
    expect(row.outcomeText).toMatch(/not today.* Nothing was sent to Consul\.$/);
    expect(await refusal(writeBack(row))).toMatch(/^conflict: No auth methods were saved/);
  });
});

describe.skipIf(isFaulty)("a Consul that writes all auth methods into a snapshot", () => {
  it("restores them itself, and Snapkeep stores none", async () => {
    const found = await fixture.preflight();
    expect(found.lines.some(({ name }) => name === "auth_methods")).toBe(false);
    const row = await fixture.restore({ preflightId: found.id });
    expect(row).toMatchObject({ state: "succeeded", authMethods: null });
    expect(await live()).toEqual(["a-first", "corp", "kube"]);
  });
});
