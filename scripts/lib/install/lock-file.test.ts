import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { toRepoPath } from "../paths.ts";
import { completeLock, type LockFile, listMissingOptionals } from "./lock-file.ts";

describe("package-lock.json", () => {
  it("lists every optional package, so that `npm ci` works on each platform (else: node scripts/lock.ts)", () => {
    const lock = JSON.parse(readFileSync(toRepoPath("package-lock.json"), "utf8"));
    expect(listMissingOptionals(lock).map(({ name }) => name)).toEqual([]);
  });

  it("installs no SVG files of the icons", () => {
    const { packages }: LockFile = JSON.parse(readFileSync(toRepoPath("package-lock.json"), "utf8"));
    const installed = Object.entries(packages).filter(([folder]) => folder.endsWith("/@tabler/icons"));
    expect(installed.map(([, entry]) => entry.resolved)).toEqual(["scripts/without-svg-icons"]);
  });

  it("names no host of a registry", () => {
    expect(readFileSync(toRepoPath("package-lock.json"), "utf8")).not.toMatch(/"resolved": "(?!scripts\/)/);
  });
});

describe("completing a lock file", () => {
  const optionalDependencies = {
    "@tool/cli-linux-x64": "1.2.3",
    "@tool/cli-linux-arm64-musl": "1.2.3",
    fsevents: "^2.3.0",
  };
  const lock = {
    packages: {
      "": {},
      "node_modules/tool": { version: "1.2.3", dev: true, optionalDependencies },
      "node_modules/@tool/cli-linux-x64": { version: "1.2.3", optional: true },
    },
  };

  it("adds what can be derived from the name, leaves the rest and reports it", () => {
    const completed = completeLock(lock);
    expect(completed.added).toEqual(["@tool/cli-linux-arm64-musl"]);
    expect(completed.unknown).toEqual(["fsevents"]);
    expect(completed.lock.packages["node_modules/@tool/cli-linux-arm64-musl"]).toEqual({
      version: "1.2.3",
      cpu: ["arm64"],
      dev: true,
      libc: ["musl"],
      optional: true,
      os: ["linux"],
    });
  });

  it("finds a package in both a nested and a parent node_modules", () => {
    const nested = {
      packages: {
        "node_modules/a": { optionalDependencies: { "b-linux-x64": "1.0.0" } },
        "node_modules/a/node_modules/b-linux-x64": { version: "1.0.0" },
        "node_modules/a/node_modules/c": { optionalDependencies: { "b-linux-x64": "1.0.0" } },
      },
    };
    expect(listMissingOptionals(nested)).toEqual([]);
  });
});
