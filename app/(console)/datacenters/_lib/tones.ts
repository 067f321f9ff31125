import type { StateName, Tone } from "#app/_ui/status/states.ts";
import type { Safeguard, DatacenterTone as StatusTone } from "#core/monitoring/datacenters/contract.ts";

export const toneOf: Record<StatusTone, Tone> = {
  good: "good",
  neutral: "idle",
  warning: "warn",
  bad: "bad",
};

export const stateOfTone: Record<StatusTone, StateName> = {
  good: "ok",
  neutral: "notice",
  warning: "warning",
  bad: "failed",
};

export const stateOfFact: Record<Safeguard["state"], StateName> = {
  ok: "ok",
  gap: "warning",
  not_needed: "cancelled",
};
