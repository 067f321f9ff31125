"use client";
import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import type { SchedulePreview } from "#core/backup/schedules/contract.ts";
import { type TimetableQueryInput, timetableQuery } from "./timetable-query.ts";

export type { TimetableQueryInput };

const typingPauseMs = 250;

/** Describes a schedule that isn't saved yet. */
export function useSchedulePreview({ cron, timeZone }: TimetableQueryInput): SchedulePreview | undefined {
  const table = useMemo(() => ({ cron, timeZone }), [cron, timeZone]);
  const [debouncedTimetable] = useDebouncedValue(table, typingPauseMs);
  return useQuery(timetableQuery(debouncedTimetable)).data;
}
