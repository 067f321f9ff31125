// The rules of the tables for a single field. Browser-safe.
import type { DecodedFieldValue, RecordFields, RecordKind } from "../records/visitor.ts";
import { BoundedMemo } from "./bounded-memo.ts";
import { findCredentialNameRule } from "./credential-rule.ts";
import {
  fullyRedactedKinds,
  harmlessNames,
  harmlessSystemMetadata,
  listSecretFields,
  type SecretFieldRule,
} from "./secret-fields.ts";
import { mayHoldPrivateKeys } from "./secret-shapes.ts";

/**
 * How to redact a field. `open`: visible, unless a value below it is redacted. `closed`: each value below it
 * separately, so that the names of headers and settings stay readable. `whole`: as a single value. A row of a table:
 * everything except what it excludes.
 */
export type FieldTreatment = "open" | "closed" | "whole" | SecretFieldRule;

/** The rules for one kind. Created once per kind, because a snapshot can have a million services. */
export type FieldRules = {
  /** @param names from the record's top to the field, lists left out */
  readonly classifyField: (
    names: readonly string[],
    owner: RecordFields,
    value: DecodedFieldValue,
  ) => FieldTreatment;
};

const rulesByKind = new Map<RecordKind, FieldRules>();

export function getFieldRules(kind: RecordKind): FieldRules {
  let rules = rulesByKind.get(kind);
  if (rules === undefined) {
    rules = createRules(kind);
    rulesByKind.set(kind, rules);
  }
  return rules;
}

function createRules(kind: RecordKind): FieldRules {
  const openAtTop = fullyRedactedKinds[kind];
  const rows = listSecretFields(kind).map((row) => ({ row, path: row.path.toLowerCase().split(".") }));
  const rowsByName = new BoundedMemo((name: string) => {
    const lower = name.toLowerCase();
    return rows.filter(({ path }) => path.at(-1) === lower);
  });
  const classifyField = (
    names: readonly string[],
    owner: RecordFields,
    value: DecodedFieldValue,
  ): FieldTreatment => {
    const name = names.at(-1) ?? "";
    if (openAtTop !== undefined && names.length === 1 && !isListed(openAtTop, name)) return "whole";
    for (const { row, path } of rowsByName.get(name)) {
      if (hasPathSuffix(names, path)) return row.except === undefined ? "closed" : row;
    }
    if (kind === "system-metadata" && name === "Value") return classifySystemMetadata(owner);
    if (name === "JWKS" && typeof value === "string") return mayHoldPrivateKeys(value) ? "closed" : "open";
    return isSecretByName(name, owner, value) ? "closed" : "open";
  };
  return { classifyField };
}

function classifySystemMetadata(owner: RecordFields): FieldTreatment {
  return typeof owner.Key === "string" && harmlessSystemMetadata.includes(owner.Key) ? "open" : "closed";
}

function isSecretByName(name: string, owner: RecordFields, value: DecodedFieldValue): boolean {
  // A number isn't a secret, even with a name such as "MaxTokens".
  if (
    value === null ||
    typeof value === "number" ||
    typeof value === "bigint" ||
    typeof value === "boolean"
  ) {
    return false;
  }
  if (soundsSecret.get(name)) return true;
  // Objects with the name in one field and the value in another.
  if (name !== "Value" && name !== "Exact" && name !== "value") return false;
  const label = owner.Name ?? owner.Key ?? owner.name ?? owner.key;
  return typeof label === "string" && soundsSecret.get(label);
}

const soundsSecret = new BoundedMemo(
  (name) => !harmlessNames.includes(name) && findCredentialNameRule(name.split("/").at(-1) ?? "") !== null,
);

/** Whether a list contains a name. Case-insensitive. */
export function isListed(list: readonly string[], name: string): boolean {
  const lower = name.toLowerCase();
  return list.some((listedName) => listedName.toLowerCase() === lower);
}

function hasPathSuffix(names: readonly string[], path: readonly string[]): boolean {
  if (path.length > names.length) return false;
  return path.every((part, i) => names[names.length - path.length + i]?.toLowerCase() === part);
}
