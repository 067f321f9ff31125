import { expect, it } from "vitest";
import { toRecordCells } from "./record-columns.ts";
import { createVirtualIpResolver } from "./virtual-ips.ts";

const shown = (identity: string, fields: Parameters<typeof toRecordCells>[1]["fields"]) => ({
  identity,
  typeName: "",
  bytes: 0,
  fields,
});

it("a service of Consul 2.1 shows all of its ports", () => {
  const Ports = [
    { Name: "http", Port: 8080, Default: true },
    { Name: "admin", Port: 9090, Default: false },
  ];
  const fields = { Service: { Service: "multi", Address: "", Port: 0, Ports, Kind: "", Tags: null } };
  expect(toRecordCells("service", shown("n/multi", fields))[3]).toBe("http:8080, admin:9090");
});

it("a virtual IP only reads as an address if its service's proxy has one", () => {
  const IP = Uint8Array.from([0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 0, 0, 0, 7]);
  const resolver = createVirtualIpResolver();
  for (const name of ["web", "db"]) {
    const TaggedAddresses = { "consul-virtual": { Address: "2000::ffff:0:7" } };
    resolver.addService(
      shown("n/p", { Service: { Proxy: { DestinationServiceName: name }, TaggedAddresses } }),
    );
  }
  const records = ["web", "gone", "db", "db"].map((Name) =>
    shown(Name, { IP, Service: { ServiceName: { Name } }, ManualIPs: ["10.9.9.9"] }),
  );
  expect(
    resolver.resolveAddresses(records).map((record) => toRecordCells("service-virtual-ip", record)),
  ).toEqual([
    ["web", "2000::ffff:0:7", "10.9.9.9"],
    ["gone", "offset 7", "10.9.9.9"],
    ["db", "offset 7", "10.9.9.9"],
    ["db", "offset 7", "10.9.9.9"],
  ]);
});
