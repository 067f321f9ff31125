import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { hashFiles, listFiles } from "../stamp.ts";
import { matchesLockFile } from "./bootstrap.ts";
import { explainInstallFailure } from "./install.ts";

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "snapkeep-bootstrap-"));
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  writeFileSync(path.join(folder, name), text);
}

describe("installed packages", () => {
  const wanted = { "": {}, "node_modules/a": { version: "1.0.0", integrity: "x" } };

  it("agree with the lock file when each package is there in its version", () => {
    expect(matchesLockFile(wanted, { "node_modules/a": { version: "1.0.0", integrity: "x" } })).toBe(true);
    expect(matchesLockFile(wanted, { "node_modules/a": { version: "1.0.1", integrity: "y" } })).toBe(false);
    expect(matchesLockFile(wanted, {})).toBe(false);
  });

  it("may lack packages for other platforms", () => {
    const optional = { ...wanted, "node_modules/b": { version: "1.0.0", optional: true } };
    expect(matchesLockFile(optional, { "node_modules/a": { version: "1.0.0", integrity: "x" } })).toBe(true);
  });
});

describe("a failed installation", () => {
  it("names the network, the disk or the permissions as the cause", () => {
    expect(explainInstallFailure("npm error code ENOTFOUND")).toContain("does not reach its registry");
    expect(explainInstallFailure("npm error code ENOSPC")).toContain("disk is full");
    expect(explainInstallFailure("npm error code EACCES")).toContain("may not write");
  });
});

describe("the stamp of a build", () => {
  it("changes with a file's content or name, and with nothing else", () => {
    write("app/a.ts", "one");
    write("app/a.test.ts", "test");
    const isTest = (name: string) => name.endsWith(".test.ts");
    const stamp = () => hashFiles(folder, listFiles(folder, ["app", "absent"], isTest));
    const first = stamp();
    write("app/a.ts", "one");
    write("app/a.test.ts", "another test");
    expect(stamp()).toBe(first);
    write("app/a.ts", "two");
    const second = stamp();
    expect(second).not.toBe(first);
    write("app/b.ts", "");
    expect(stamp()).not.toBe(second);
  });
});
