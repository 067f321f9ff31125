import { z } from "zod";

/** A boolean input. In the query of an address, it arrives as a text. */
export const booleanInput = z.union([
  z.boolean(),
  z.enum(["true", "false"]).transform((text) => text === "true"),
]);
