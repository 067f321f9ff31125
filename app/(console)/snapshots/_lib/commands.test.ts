import { describe, expect, it } from "vitest";
import { quoteForShell } from "#core/kernel/text/format-text.ts";
import { buildConsulSaveCommand, buildCurlSaveCommand } from "./commands.ts";

const plain = { address: "10.0.3.11:8500", datacenter: "dc1", stale: false, ownCa: false };

describe("the commands that take the same snapshot", () => {
  it("names the address, the datacenter and a file", () => {
    expect(buildConsulSaveCommand(plain)).toBe(
      "consul snapshot save -http-addr=10.0.3.11:8500 \\\n    -datacenter=dc1 dc1.snap",
    );
    expect(buildCurlSaveCommand(plain)).toBe(
      `curl -fsS -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" -o dc1.snap \\\n    'http://10.0.3.11:8500/v1/snapshot?dc=dc1'`,
    );
  });
  it("include the options for stale mode and a custom CA if needed", () => {
    const other = { ...plain, address: "https://consul:8501/", stale: true, ownCa: true };
    expect(buildConsulSaveCommand(other)).toContain("-stale -ca-file=ca.pem");
    expect(buildCurlSaveCommand(other)).toContain("--cacert ca.pem");
    expect(buildCurlSaveCommand(other)).toContain("'https://consul:8501/v1/snapshot?dc=dc1&stale'");
  });
  it("goes through a socket when that is the address", () => {
    const command = buildCurlSaveCommand({ ...plain, address: "unix:///run/consul.sock" });
    expect(command).toContain("--unix-socket /run/consul.sock");
    expect(command).toContain("'http://localhost/v1/snapshot?dc=dc1'");
  });
  it("allow no shell injection through a datacenter's name", () => {
    const command = buildConsulSaveCommand({ ...plain, datacenter: "dc1; rm -rf '~'" });
    expect(command).toContain(`-datacenter='dc1; rm -rf '\\''~'\\'''`);
    expect(quoteForShell("dc-1.eu")).toBe("dc-1.eu");
  });
  it("allow no shell injection through an address", () => {
    const command = buildCurlSaveCommand({ ...plain, address: "http://consul/$(id)" });
    expect(command).toContain("'http://consul/$(id)/v1/snapshot?dc=dc1'");
  });
});
