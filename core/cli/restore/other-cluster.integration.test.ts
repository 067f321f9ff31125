import { readdirSync } from "node:fs";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";
import { waitFor } from "#testing/wait-for.ts";

afterEach(() => void vi.unstubAllEnvs());

async function start(owner: string | null, hasMesh: boolean): Promise<SingleServer> {
  const server = await startConsulServer({ dev: true, extraConfig: { connect: { enabled: hasMesh } } });
  onTestFinished(server.stop);
  if (owner !== null) await writeKey(server.target(), "owner", owner);
  if (hasMesh)
    await waitFor("the CA", async () => {
      const { TrustDomain } = await callConsul<{ TrustDomain: string }>(
        server.target(),
        "GET",
        "/v1/connect/ca/roots",
      );
      return TrustDomain || null;
    });
  return server;
}

function restore({ server }: SingleServer, folder: string, ...args: string[]) {
  vi.stubEnv("CONSUL_HTTP_ADDR", server.httpAddress);
  return runHere(folder, ["restore", "--confirm", "dc1", ...args]);
}

it.each([
  ["with", true, "same_cluster"],
  ["without", false, "origin"],
])(
  "%s a service mesh, staging's file only replaces production once that is accepted",
  async (_, hasMesh, name) => {
    const [staging, production] = await Promise.all([
      start("staging", hasMesh),
      start("production", hasMesh),
    ]);
    const folder = folderWith({ "staging.snap": await fetchArchive(staging.target()) });
    const refused = await restore(production, folder, "staging.snap");
    expect(refused).toMatchObject({ code: 1, errors: expect.stringContaining(`use --accept ${name} in`) });
    expect([await readKey(production.target(), "owner"), readdirSync(folder)]).toEqual([
      "production",
      ["staging.snap"],
    ]);

    expect((await restore(production, folder, "staging.snap", "--rollback")).code).toBe(1);

    const accepted = await restore(
      production,
      folder,
      "staging.snap",
      "--accept",
      name,
      "--safety-out",
      "back.snap",
    );
    expect([accepted.code, await readKey(production.target(), "owner")]).toEqual([0, "staging"]);
    const rollback = await restore(production, folder, "--rollback", "back.snap");
    expect([rollback.code, await readKey(production.target(), "owner")], rollback.errors).toEqual([
      0,
      "production",
    ]);
  },
);

it("empty servers need no name despite an agent's service, but the cluster ID that they get doesn't make the file their own", async () => {
  const [lost, rebuilt] = await Promise.all([start("lost", true), start(null, true)]);
  await callConsul(rebuilt.target(), "PUT", "/v1/agent/service/register", {
    Name: "web",
    Check: { TTL: "1h" },
  });
  const folder = folderWith({ "lost.snap": await fetchArchive(lost.target()) });
  const { code, errors } = await restore(rebuilt, folder, "lost.snap", "--safety-out", "empty.snap");
  expect([code, await readKey(rebuilt.target(), "owner")], errors).toEqual([0, "lost"]);

  await writeKey(rebuilt.target(), "owner", "rebuilt");
  const refused = await restore(rebuilt, folder, "lost.snap");
  expect(refused).toMatchObject({ code: 1, errors: expect.stringContaining("use --accept origin in") });
  expect(await readKey(rebuilt.target(), "owner")).toBe("rebuilt");
});
