// A marked loss forgets its exact records, but its parts keep the IDs of its policies and roles. The plan of another loss
// would otherwise create them again, for a token that links to them.
import type { MissingPart } from "../contract.ts";
import { isPolicyOrRole, type MissingRecordSet } from "./missing.ts";
import { toRecordSelections } from "./missing-parts.ts";

/** Gives each policy and role a selection of its own. An open loss only has that for a few. */
export const withAclIds = (parts: readonly MissingPart[], missing: MissingRecordSet | null): MissingPart[] =>
  parts.map((part) => {
    const { kind } = part;
    if (missing === null || kind === "kv" || !isPolicyOrRole(kind)) return part;
    const records = missing.records.filter((record) => record.kind === kind);
    return { ...part, selections: records.flatMap(({ identity }) => toRecordSelections(kind, [identity])) };
  });

export const collectLinkableAclIds = (parts: readonly MissingPart[]): string[] =>
  parts
    .flatMap(({ selections }) => selections)
    .filter((selection) => "identity" in selection)
    .filter(({ kind }) => isPolicyOrRole(kind))
    .map(({ identity }) => identity);
