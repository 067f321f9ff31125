import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { buildBackupCommands } from "./backup-script.ts";

const clusters = [
  { id: "c-1", name: "lab", datacenters: ["dc1"] },
  { id: "c-2", name: "prod", datacenters: ["eu", "us"] },
];
const origin = "https://keep.example";
const grant = (role: string, clusterId: string | null = null, datacenter: string | null = null) => ({
  role: role as "backup",
  clusterId,
  datacenter,
});

describe("buildBackupCommands", () => {
  it("names the cluster and the datacenter of the token", () => {
    const commands = buildBackupCommands([grant("backup", "c-2", "eu")], clusters, origin);
    expect(commands?.map(({ command }) => command)).toEqual([
      "CONSUL_HTTP_ADDR=https://keep.example/consul/prod consul snapshot save -datacenter eu backup.snap",
      "CONSUL_HTTP_ADDR=https://keep.example consul snapshot save -datacenter eu backup.snap",
      `curl --fail -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" -o backup.snap 'https://keep.example/consul/prod/v1/snapshot?dc=eu'`,
    ]);
  });

  it("quotes names, so that the shell reads each as one word", () => {
    const odd = "a b'; $(echo c) `echo d` !e";
    const named = [{ id: "c-3", name: odd, datacenters: [odd] }];
    const [consul, , curl] = buildBackupCommands([grant("backup", "c-3", odd)], named, origin) ?? [];
    const programs = `consul() { printf '%s\\n' "$CONSUL_HTTP_ADDR" "$@"; }; curl() { printf '%s\\n' "$@"; };`;
    const wordsOf = (command = "") =>
      String(execFileSync("sh", ["-c", `${programs} ${command}`])).split("\n");
    const address = `${origin}/consul/${encodeURIComponent(odd)}`;
    expect(wordsOf(consul?.command)).toEqual([
      address,
      "snapshot",
      "save",
      "-datacenter",
      odd,
      "backup.snap",
      "",
    ]);
    expect(wordsOf(curl?.command).at(-2)).toBe(`${address}/v1/snapshot?dc=${encodeURIComponent(odd)}`);
  });

  it("doesn't offer an address without a cluster to a token for several clusters", () => {
    const names = buildBackupCommands([grant("backup")], clusters, origin)?.map(({ name }) => name);
    expect(names).toEqual(["consul", "curl"]);
  });

  it("returns no commands for an operator's token", () => {
    expect(buildBackupCommands([grant("operator")], clusters, origin)).toBeNull();
  });
});
