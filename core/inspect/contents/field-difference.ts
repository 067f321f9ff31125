import type { z } from "zod";
import type { ArchiveFieldDifference } from "#core/engine/archive/compare/index.ts";
import { toPlainJson } from "#core/engine/archive/index.ts";
import type { fieldDifference } from "./contract.ts";

export function toFieldDifference({
  path,
  before,
  after,
  churn,
}: ArchiveFieldDifference): z.infer<typeof fieldDifference> {
  return {
    path: path.reduce<string>((text, part) => text + formatPathSegment(part, text === ""), ""),
    ...(before !== undefined && { before: toPlainJson(before) }),
    ...(after !== undefined && { after: toPlainJson(after) }),
    churn,
  };
}

function formatPathSegment(part: string | number, isFirst: boolean): string {
  if (typeof part === "number") return `[${part}]`;
  return isFirst ? part : `.${part}`;
}
