import type { CopyListInput, CopyPage } from "#core/backup/destinations/contract.ts";
import { apiListQuery } from "../requests/api-query.ts";

export const copiesQuery = (input: CopyListInput) => apiListQuery<CopyPage>("copies", "/copies", { input });
