import { expect, it } from "vitest";
import { findServiceAddressWarning } from "./service-address.ts";

it.each([
  ["consul.service.consul", true],
  ["https://Consul.Service.DC1.Consul.:8501/", true],
  [" http://active.consul.service.dc1.dc.consul:8500 ", true],
  ["consul-server.consul:8500", false],
  ["consul-server.consul.svc.cluster.local", false],
  ["consul.service.consul.example.com", false],
  ["http://gateway.example.com/consul.service.consul", false],
  ["unix:///run/consul.service.consul", false],
])("the address %s gets the warning about Consul's DNS: %s", (address, isWarned) => {
  expect(findServiceAddressWarning(["127.0.0.1", address]) !== null).toBe(isWarned);
});
