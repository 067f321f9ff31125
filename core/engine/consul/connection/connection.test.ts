import { describe, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { parseConsulAddress } from "./address.ts";
import { assertEnteredAddressAllowed, stripServerNamePort } from "./connection.ts";
import { createSender } from "./sender.ts";

const connection = {
  token: null,
  caPem: "",
  clientCertPem: "",
  clientKeyPem: "",
  tlsServerName: "",
  tlsVerify: true,
};

describe.each([true, false])("a unix socket, private targets allowed: %s", (allowPrivate) => {
  const targets = createTargetPolicy(allowPrivate);

  it("is rejected if a user enters it", () => {
    const entered = parseConsulAddress("unix:///var/run/docker.sock");
    expect(() => assertEnteredAddressAllowed(entered, targets)).toThrow(
      /only supported through CONSUL_HTTP_ADDR/,
    );
  });

  it("is accepted from the environment", async () => {
    const sender = createSender(() => ({ ...connection, addresses: ["unix:///run/consul.sock"] }), targets);
    expect(sender.addresses[0]?.socketPath).toBe("/run/consul.sock");
    await sender.close();
  });
});

it("a link-local address is refused both when it is entered and when it is used", () => {
  const targets = createTargetPolicy(true);
  const linkLocal = "http://169.254.1.1";
  expect(() => assertEnteredAddressAllowed(parseConsulAddress(linkLocal), targets)).toThrow(/link-local/);
  expect(() => createSender(() => ({ ...connection, addresses: [linkLocal] }), targets)).toThrow(
    /link-local/,
  );
  expect(() =>
    assertEnteredAddressAllowed(parseConsulAddress("http://10.0.0.1:8500"), targets),
  ).not.toThrow();
});

it.each([
  ["server.dc1.consul", "server.dc1.consul"],
  ["server.dc1.consul:8501", "server.dc1.consul"],
  ["10.0.3.11:8501", "10.0.3.11"],
  ["[fd00::11]:8501", "fd00::11"],
  ["[fd00::11]", "fd00::11"],
  ["fd00::11", "fd00::11"],
  ["", ""],
])("the server name %j, as CONSUL_TLS_SERVER_NAME may have it, is %j", (text, name) => {
  expect(stripServerNamePort(text)).toBe(name);
});
