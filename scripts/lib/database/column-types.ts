import { readFileSync, writeFileSync } from "node:fs";
import { toRepoPath } from "../paths.ts";
import { ScriptError } from "../script-error.ts";

type ColumnValues = Record<string, Record<string, string[]>>;

const toClientPath = (...names: string[]): string =>
  toRepoPath("core", "engine", "db", "generated", ...names);

/** The values of each text column whose comment starts with `a | b | c`, by table and column. `""` is the empty text. */
function parseColumnValues(schema: string): ColumnValues {
  const tables: ColumnValues = {};
  for (const [, table = "", body = ""] of schema.matchAll(/^model (\w+) \{$(.*?)^\}/gms)) {
    for (const [, comment = "", column = ""] of body.matchAll(/((?:^ *\/\/\/.*\n)+) *(\w+) +String\b/gm)) {
      const list = /^[\w"-]+(?: \| [\w"-]+)+/.exec(comment.replace(/\s*\/\/\/\s*/g, " ").trim());
      if (list === null) continue;
      tables[table] = { ...tables[table], [column]: list[0].replaceAll('"', "").split(" | ") };
    }
  }
  return tables;
}

const buildColumnsFile = (
  tables: ColumnValues,
): string => `// Generated from prisma/schema.prisma by scripts/lib/database/column-types.ts. Do not edit.
export const columnValues = ${JSON.stringify(tables, null, 2)} as const;

type Lists = typeof columnValues;
type Element<List> = List extends readonly (infer Value)[] ? Value : never;
export type ColumnTypes = { -readonly [Table in keyof Lists]: { -readonly [Name in keyof Lists[Table]]: Element<Lists[Table][Name]> } };

export type ValueFilter<Value> = {
  equals?: Value;
  in?: readonly NonNullable<Value>[];
  notIn?: readonly NonNullable<Value>[];
  not?: Value | ValueFilter<Value>;
};
`;

/** Replaces `string` in every type of a model that has the column: rows, `data`, `where` and groups. */
function narrowColumn(model: string, table: string, column: string, values: string[]): string {
  const union = values.map((value) => JSON.stringify(value)).join(" | ");
  const property = new RegExp(`^( +${column}\\??: )(?:Prisma\\.(\\S+) \\| )?string( \\| null)?$`, "gm");
  const narrowed = model.replace(
    property,
    (_line, name: string, helper: string = "", orNull: string = "") => {
      const type = `${union}${orNull}`;
      return helper.includes("Filter") ? `${name}ValueFilter<${type}> | ${type}` : `${name}${type}`;
    },
  );
  if (narrowed === model || new RegExp(`^ +${column}\\??: .*\\bstring\\b`, "m").test(narrowed))
    throw new ScriptError(`Prisma's client declares ${table}.${column} in an unknown form.`);
  return narrowed;
}

/**
 * Gives the columns with a list of values their types in the generated client. Only the types change. Prisma's enums
 * would need a migration on PostgreSQL, and would fail a whole query on one unknown value.
 */
export function writeColumnTypes(): void {
  const tables = parseColumnValues(readFileSync(toRepoPath("prisma", "schema.prisma"), "utf8"));
  writeFileSync(toClientPath("columns.ts"), buildColumnsFile(tables));
  for (const [table, columns] of Object.entries(tables)) {
    const file = toClientPath("models", `${table}.ts`);
    let model = readFileSync(file, "utf8");
    for (const [column, values] of Object.entries(columns))
      model = narrowColumn(model, table, column, values);
    writeFileSync(file, `${model}\nimport type { ValueFilter } from "../columns.ts"\n`);
  }
}
