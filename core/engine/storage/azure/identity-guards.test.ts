import { expect, it } from "vitest";
import { applyConfigChanges } from "../config-changes.ts";
import { parseDestinationAddress } from "../driver-address.ts";
import { driverConfig } from "../driver-config.ts";
import { canReceiveToken } from "./identity.ts";

// These tests only judge texts, and open no destination.

it.each([
  ["https://acme.blob.core.windows.net", undefined, true],
  ["http://acme.blob.core.windows.net", undefined, false],
  ["https://acme.blob.core.windows.net.example.com", undefined, false],
  ["https://127.0.0.1/acme", undefined, false],
  ["https://127.0.0.1/acme", "https://127.0.0.1/acme/", true],
  ["https://127.0.0.1/other", "https://127.0.0.1/acme", false],
  ["http://127.0.0.1/acme", "http://127.0.0.1/acme", false],
])("%s, if the environment allows %s, can get the host's token: %s", (endpoint, allowed, can) =>
  expect(canReceiveToken(endpoint, allowed)).toBe(can),
);

const container = { kind: "azure", account: "acme", container: "consul" };

it.each([
  [{}, false],
  [{ signIn: "key" }, false],
  [{ signIn: "identity" }, true],
  [{ signIn: "identity", key: "sig=a" }, false],
])("a container with %j is valid: %s", (fields, isValid) =>
  expect(driverConfig.safeParse({ ...container, ...fields }).success).toBe(isValid),
);

it("a container that changes to the identity keeps no key", () => {
  const saved = driverConfig.parse({ ...container, key: "sig=a" });
  expect(applyConfigChanges(saved, { signIn: "identity" })).toMatchObject({ key: "" });
});

it("a command only uses the identity if its environment asks for that", () => {
  const address = "azure://acme/consul";
  expect(() => parseDestinationAddress(address, {})).toThrow("Enter an account key");
  expect(parseDestinationAddress(address, { AZURE_STORAGE_AUTH_MODE: "login" })[0]).toMatchObject({
    signIn: "identity",
  });
});
