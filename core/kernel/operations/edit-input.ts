import { z } from "zod";
import { parseInput } from "./parse-input.ts";

type WithoutDefault<Field> = Field extends z.ZodDefault<infer Inner> ? Inner : Field;
type EditShape<Shape extends z.ZodRawShape> = {
  [Name in keyof Shape]: z.ZodOptional<Extract<WithoutDefault<Shape[Name]>, z.core.SomeType>>;
};

/** The same fields for an edit, which can omit each of them. A default would hide that it was omitted. */
export function toEditShape<Shape extends z.ZodRawShape>(shape: Shape): EditShape<Shape> {
  const fields = Object.entries(shape).map(([name, field]) => [
    name,
    z.optional(field instanceof z.ZodDefault ? field.unwrap() : field),
  ]);
  return Object.fromEntries(fields) as EditShape<Shape>;
}

/** Server actions keep a field whose value is undefined, which JSON would leave out. */
export const omitUndefined = (edit: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(edit).filter(([, value]) => value !== undefined));

/**
 * Gives each omitted field its saved value, and only then its default.
 * @param saved null: the entry is new.
 * @throws AppError `invalid_input` if a required field is still missing.
 */
export const completeEdit = <Schema extends z.ZodType>(
  schema: Schema,
  saved: object | null,
  edit: object,
): z.output<Schema> => parseInput(schema, { ...saved, ...omitUndefined(edit) });

type ScopeEdit = { clusterId?: string | null; datacenter?: string | null };

/** The saved datacenter belongs to the saved cluster, so an edit that names another cluster starts without it. */
export const keepDatacenterInSameCluster = <Saved extends ScopeEdit>(
  saved: Saved,
  { clusterId }: ScopeEdit,
): Saved =>
  clusterId === undefined || clusterId === saved.clusterId ? saved : { ...saved, datacenter: null };
