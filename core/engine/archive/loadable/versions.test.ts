import { describe, expect, it } from "vitest";
import {
  type ConsulVersion,
  findNewestConsulVersion,
  parseConsulVersion,
} from "#core/kernel/consul/consul-version.ts";
import {
  canLoadConfigKind,
  canLoadRecordType,
  hasDowngradeMode,
  mayKeepOnlyOneAuthMethod,
} from "./versions.ts";

const at = (text: string): ConsulVersion => parseConsulVersion(text) ?? [0, 0, 0];

describe("records that a version of Consul can load", () => {
  it("follow the versions that added and removed each type", () => {
    const spans: [type: number, before: string, since: string][] = [
      [30, "1.7.14", "1.8.0"],
      [31, "1.8.19", "1.9.0"],
      [33, "1.10.12", "1.11.0"],
      [40, "1.12.9", "1.13.0"],
      [42, "1.15.18", "1.16.0"],
    ];
    for (const [type, before, since] of spans) {
      expect([type, canLoadRecordType(at(before), type)]).toEqual([type, false]);
      expect([type, canLoadRecordType(at(since), type)]).toEqual([type, true]);
    }
    for (const legacy of [4, 11]) {
      expect(canLoadRecordType(at("1.14.11"), legacy)).toBe(true);
      expect(canLoadRecordType(at("1.15.0"), legacy)).toBe(false);
    }
    expect(canLoadConfigKind(at("1.18.2"), "file-system-certificate")).toBe(false);
    expect(canLoadConfigKind(at("1.19.0"), "file-system-certificate")).toBe(true);
  });

  it("is unknown for unreleased versions", () => {
    expect(canLoadRecordType(at("1.8.7"), 63)).toBeNull();
    expect(canLoadConfigKind(at("2.3.0"), "brand-new")).toBeNull();
  });

  it("depend on the downgrade mode of 1.18.2, and the fix for auth methods in 1.7.14, 1.8.10 and 1.9.5", () => {
    expect(["1.17.3", "1.18.1", "1.18.2", "2.1.0"].map((text) => hasDowngradeMode(at(text)))).toEqual([
      false,
      false,
      true,
      true,
    ]);
    const faulty = ["1.5.0", "1.7.13", "1.8.9", "1.9.4"];
    const fixed = ["1.7.14", "1.8.10", "1.9.5", "1.10.0", "2.1.0"];
    expect(faulty.filter((text) => !mayKeepOnlyOneAuthMethod(at(text)))).toEqual([]);
    expect(fixed.filter((text) => mayKeepOnlyOneAuthMethod(at(text)))).toEqual([]);
  });

  it("depends on the server with the latest version, in any order of names", () => {
    expect(findNewestConsulVersion(["1.10.0", "1.9.17", "garbage"])).toBe("1.10.0");
    expect(findNewestConsulVersion([])).toBeNull();
  });
});
