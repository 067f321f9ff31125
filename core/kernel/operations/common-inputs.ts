import { z } from "zod";

/** The ID of one of Snapkeep's own objects. */
export const idInput = z.string().min(1).max(60);

export const datacenterInput = z.string().trim().min(1).max(200);

/** The fields of a request for one page of a list. */
export const pageInputs = {
  cursor: z.string().max(200).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
};
