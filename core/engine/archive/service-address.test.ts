import { describe, expect, it } from "vitest";
import { formatServicePorts, formatVirtualIp } from "./service-address.ts";

describe("the ports of a service", () => {
  it.each([
    ["one", { Port: 5432, Ports: null }, "5432"],
    ["none", { Port: 0, Ports: null }, ""],
    [
      "several, the default first",
      {
        Port: 0,
        Ports: [
          { Name: "admin", Port: 9090, Default: false },
          { Name: "http", Port: 8080, Default: true },
        ],
      },
      "http:8080, admin:9090",
    ],
    ["of another shape", { Port: 80, Ports: [7, { Port: "x" }] }, "80"],
  ])("%s", (_which, service, words) => {
    expect(formatServicePorts(service)).toBe(words);
  });
});

it("a virtual IP reads as its offset, because the range is unknown", () => {
  const stored = (...last: number[]) => Uint8Array.from([...Array(10).fill(0), 255, 255, ...last]);
  expect(formatVirtualIp(stored(0, 0, 1, 7))).toBe("offset 263");
  expect(formatVirtualIp(new Uint8Array(16))).toBeNull();
  expect(formatVirtualIp(Uint8Array.from([0, 0, 0, 1]))).toBeNull();
});
