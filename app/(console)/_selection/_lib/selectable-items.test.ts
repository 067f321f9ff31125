import { afterEach, describe, expect, it } from "vitest";
import { selectionsMax as contractSelectionsMax } from "#core/restore/partial/contract.ts";
import { selectionsMax } from "#core/restore/partial/names.ts";
import {
  toSelectableFolder,
  toSelectableKey,
  toSelectablePrefix,
  toSelectedRecord,
} from "./selectable-items.ts";
import { clearSelectedItems, deselectItem, getSelectedItems, selectSnapshotItem } from "./selection-store.ts";

const folder = { path: { keyId: "Y2hlY2tvdXQv", text: "checkout/", isUtf8: true } };
const policy = toSelectedRecord("acl-policy", "0d4f", "operators");

afterEach(() => clearSelectedItems("s-1"));

describe("selectable items", () => {
  it("identify a key by its bytes, and a folder by its prefix", () => {
    expect(toSelectableKey({ keyId: "YQ", text: "a" })).toEqual({
      chosen: { id: "key:YQ", selection: { keyId: "YQ" }, words: "a" },
    });
    expect(toSelectableFolder(folder)).toMatchObject({
      chosen: { selection: { prefix: "checkout/" }, words: "checkout/…" },
    });
  });

  it("identify a record by its identity, and show its name", () => {
    expect(policy).toEqual({
      id: "acl-policy:0d4f",
      selection: { kind: "acl-policy", identity: "0d4f" },
      words: "Policy operators",
    });
  });

  it("exclude a folder whose name is too long or isn't UTF-8, with the reason", () => {
    const binary = { path: { ...folder.path, isUtf8: false } };
    expect(toSelectableFolder(binary)).toHaveProperty("reason");
    expect(toSelectablePrefix("x".repeat(2_001))).toHaveProperty("reason");
    expect(toSelectablePrefix("x".repeat(2_000))).toHaveProperty("chosen");
  });

  it("keep a blank at the ends of a prefix, which is part of its name", () => {
    expect(toSelectablePrefix(" my ")).toMatchObject({ chosen: { selection: { prefix: " my " } } });
  });
});

describe("the selection", () => {
  it("contains each item once, and only from one snapshot", () => {
    selectSnapshotItem("s-1", policy);
    selectSnapshotItem("s-1", policy);
    expect(getSelectedItems("s-1")).toEqual([policy]);
    expect(getSelectedItems("s-2")).toEqual([]);
    selectSnapshotItem("s-2", policy);
    expect(getSelectedItems("s-1")).toEqual([]);
    deselectItem("s-2", policy.id);
    expect(getSelectedItems("s-2")).toEqual([]);
  });

  it("is limited to the maximum of a plan", () => {
    expect(selectionsMax).toBe(contractSelectionsMax);
    for (let number = 0; number <= selectionsMax; number++) {
      selectSnapshotItem("s-1", toSelectedRecord("acl-policy", `p-${number}`, ""));
    }
    expect(getSelectedItems("s-1")).toHaveLength(selectionsMax);
  });
});
