import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { retentionPreviewQuery } from "../queries.ts";
import type { ScheduleSettingsTarget, SettingsDraft } from "./settings-draft.ts";

const typingPauseMs = 300;

/** What the rules of the form would delete. `isCurrent` is false while the preview is that of earlier input. */
export function useRetentionPreview(target: ScheduleSettingsTarget, { schedule, retention }: SettingsDraft) {
  const { enabled, ...rules } = retention;
  const query = retentionPreviewQuery(target, rules, schedule.enabled ? schedule.cron : undefined);
  const typed = JSON.stringify(query.queryKey);
  const [settled] = useDebouncedValue(typed, typingPauseMs);
  const { data, error, isPlaceholderData } = useQuery({ ...query, enabled: enabled && settled === typed });
  return { data, error, isCurrent: data !== undefined && !isPlaceholderData };
}
