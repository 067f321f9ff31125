import { z } from "zod";
import { findFolderNameFault } from "../consul/key-folders.ts";

/** A folder of keys, with its final slash: `config/orders/`. */
export const folderInput = z
  .string()
  .max(2_000)
  .superRefine((name, context) => {
    const message = findFolderNameFault(name);
    if (message !== null) context.addIssue({ code: "custom", message });
  });
