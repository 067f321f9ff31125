import type {
  CopyListInput,
  CopyPage,
  CopyRulesPreviewInput,
  RemovableArchives,
} from "#core/backup/destinations/contract.ts";
import type { RetentionEffect } from "#core/backup/retention/contract.ts";
import { apiListQuery } from "../requests/api-query.ts";

export const copiesQuery = (input: CopyListInput) => apiListQuery<CopyPage>("copies", "/copies", { input });

/** Previews the effect of unsaved retention rules on the copies of a destination. */
export const copyRetentionPreviewQuery = (id: string, input: Omit<CopyRulesPreviewInput, "id">) =>
  apiListQuery<RetentionEffect>("copies", `/destinations/${id}/preview`, { input, every: false });

export const removableArchivesQuery = (id: string, giveUpDays: number) =>
  apiListQuery<RemovableArchives>("copies", `/destinations/${id}/removable-archives`, {
    input: { giveUpDays },
    every: false,
  });
