import { z } from "zod";

/**
 * A stored state or code in a response. The source gets its type, so that a misspelled value doesn't compile. The API
 * promises only a string, so that a later version can add values.
 */
export const createTypedStringSchema = <Value extends string>() =>
  z.string() as unknown as z.ZodType<Value, string>;
