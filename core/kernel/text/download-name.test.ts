import { expect, it } from "vitest";
import { findDownloadName } from "./download-name.ts";

const stem = "consul-consul-eu-1-1284113-20260723T023204Z";

it.each([
  `${stem}.snap`,
  stem,
  `${stem} (1).snap`,
  `damaged-${stem}.snap`,
  `/var/consul-backups/${stem}.snap`,
  `"C:\\Downloads\\${stem}.snap"`,
])("%s names a download", (text) => {
  expect(findDownloadName(`ada ${text}`)).toEqual({
    fileName: `${stem}.snap`,
    takenIn: [new Date("2026-07-23T02:32:04Z"), new Date("2026-07-23T02:32:05Z")],
    otherText: "ada ",
  });
});

it.each(["consul-dc1", "consul-dc1-5-20261399T023204Z.snap"])("%s names no download", (text) => {
  expect(findDownloadName(text)).toBeNull();
});
