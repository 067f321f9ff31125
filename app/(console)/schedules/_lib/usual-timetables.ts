import type { Timetable } from "#app/_client/timetable-query.ts";

/** Any minute except the full hour, when many other jobs start. */
const minute = 1 + Math.floor(Math.random() * 58);

export const hourlySnapshots: Timetable = { cron: `${minute} * * * *`, timeZone: "UTC" };
export const weeklyDrills: Timetable = { cron: "0 4 * * 1", timeZone: "UTC" };
