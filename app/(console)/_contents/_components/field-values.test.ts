import { describe, expect, it } from "vitest";
import {
  getBase64Text,
  getField,
  getFieldText,
  getFieldTime,
  getTruncatedLength,
  isRedacted,
  listItemNamesInField,
} from "./field-values.ts";

const fields = {
  Service: { Port: 8080, Tags: ["a", "b"], Meta: null },
  Policies: [
    { ID: "1", Name: "read" },
    { ID: "2", Name: "" },
  ],
  SecretID: { redacted: true, bytes: 36, fingerprint: "ab12" },
  Hash: { base64: "AAA=" },
  Large: { cut: true, bytes: 70_000 },
  Expires: "0001-01-01T00:00:00Z",
  Created: "2026-11-22T17:11:45.405947551Z",
};

describe("a field", () => {
  it("is found by its path, and missing if any part of the path is", () => {
    expect(getFieldText(fields, "Service", "Port")).toBe("8080");
    expect(getField(fields, "Service", "Meta", "x")).toBeUndefined();
    expect(getField(fields, "constructor", "name")).toBeUndefined();
  });

  it("lists the names in an array of strings or of links", () => {
    expect(listItemNamesInField(fields, "Service", "Tags")).toEqual(["a", "b"]);
    expect(listItemNamesInField(fields, "Policies")).toEqual(["read", "2"]);
    expect(listItemNamesInField(fields, "Nothing")).toEqual([]);
  });

  it("distinguishes text from secrets, binary data and truncated values", () => {
    expect(isRedacted(fields.SecretID)).toBe(true);
    expect(isRedacted({ redacted: true })).toBe(false);
    expect(getBase64Text(fields.Hash)).toBe("AAA=");
    expect(getBase64Text({ base64: "x", more: 1 })).toBeNull();
    expect(getTruncatedLength(fields.Large)).toBe(70_000);
  });

  it("has no time if it holds Go's zero time", () => {
    expect(getFieldTime(fields, "Expires")).toBeNull();
    expect(getFieldTime(fields, "Created")).toBe(fields.Created);
  });
});
