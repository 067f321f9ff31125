import { expect, it } from "vitest";
import { toRecordCells } from "./record-columns.ts";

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

it("a virtual IP reads as an address", () => {
  const IP = Uint8Array.from([0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 0, 0, 0, 7]);
  expect(toRecordCells("service-virtual-ip", shown("web", { IP, ManualIPs: ["10.9.9.9"] }))).toEqual([
    "web",
    "240.0.0.7",
    "10.9.9.9",
  ]);
});
