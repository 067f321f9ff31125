import { readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { getTextField } from "#core/engine/archive/index.ts";
import { shortenTokenDescription } from "#core/engine/archive/names.ts";
import type { MissingPart } from "../contract.ts";

/**
 * Adds the description of each token in a part.
 * @param index of the snapshot that has them. If it can't be read, the parts from before have the descriptions.
 */
export async function addTokenDescriptions<Part extends MissingPart>(
  part: Part,
  index: ContentsIndex | null,
  before: readonly MissingPart[] = [],
): Promise<Part> {
  if (part.kind !== "acl-token") return part;
  const byAccessorId = new Map(
    before.flatMap(({ names, descriptions = [] }) =>
      descriptions.map((text, at) => [names[at], text] as const),
    ),
  );
  if (index !== null)
    for await (const { identity, fields } of readIndexRecords(index, "acl-token", (id) =>
      part.names.includes(id),
    ))
      byAccessorId.set(identity, shortenTokenDescription(getTextField(fields, "Description")));
  return { ...part, descriptions: part.names.map((name) => byAccessorId.get(name) ?? "") };
}
