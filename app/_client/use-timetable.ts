"use client";
import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import type { Preview } from "#core/backup/schedules/contract.ts";
import { type Timetable, timetableQuery } from "./timetable-query.ts";

export type { Timetable };

const typingPauseMs = 250;

/** Describes a schedule that isn't saved yet. */
export function useTimetable(table: Timetable): Preview | undefined {
  const [asked] = useDebouncedValue(table, typingPauseMs);
  return useQuery(timetableQuery(asked)).data;
}
