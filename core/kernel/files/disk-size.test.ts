import { expect, it } from "vitest";
import { toDiskSize } from "./disk-size.ts";

it.each([
  ["a shared folder of Docker Desktop", { bsize: 1_048_576, frsize: 4096 }],
  ["a Node that reports no fragment size", { bsize: 4096 }],
  ["a file system that reports none", { bsize: 4096, frsize: 0 }],
])("counts the right bytes with %s", (_, sizes) => {
  expect(toDiskSize({ bavail: 10, blocks: 100, ...sizes })).toEqual({
    freeBytes: 40_960,
    diskBytes: 409_600,
  });
});
