import { expect, it } from "vitest";
import type { ComparedField } from "#core/inspect/comparisons/contract.ts";
import { flattenOneSidedFields } from "./field-leaves.ts";

it("splits a record into its values and skips empty ones", () => {
  const service = {
    ID: "web-1",
    Port: 8_000,
    Tags: ["v2"],
    Meta: {},
    Kind: "",
    Native: false,
    ModifyIndex: 7,
  };
  expect(flattenOneSidedFields([{ path: "Service", after: service, churn: false }])).toEqual([
    { path: "Service.ID", after: "web-1", churn: false },
    { path: "Service.Port", after: 8_000, churn: false },
    { path: "Service.Tags", after: ["v2"], churn: false },
    { path: "Service.ModifyIndex", after: 7, churn: true },
  ]);
});

it("keeps secrets, bytes and changed fields whole", () => {
  const secret = { redacted: true, bytes: 36, fingerprint: "3f9a" };
  const fields: ComparedField[] = [
    { path: "SecretID", before: secret, churn: false },
    { path: "Hash", before: { base64: "AAE=" }, churn: false },
    { path: "Rules", before: { a: 1 }, after: { a: 2 }, churn: false },
  ];
  expect(flattenOneSidedFields(fields)).toEqual(fields);
});
