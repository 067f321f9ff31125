import { z } from "zod";

/**
 * The schema of a stored state or code in a response. TypeScript knows its values, so that a misspelled value doesn't compile. The API
 * promises only a string, so that a later version can add values.
 */
export const createTypedStringSchema = <Value extends string>() =>
  z.string() as unknown as z.ZodType<Value, string>;
