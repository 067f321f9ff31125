import type { StateName, UiTone } from "#app/_ui/status/states.ts";
import type { Safeguard, DatacenterTone as StatusTone } from "#core/monitoring/datacenters/contract.ts";

export const uiToneByStatusTone: Record<StatusTone, UiTone> = {
  good: "good",
  neutral: "idle",
  warning: "warn",
  bad: "bad",
};

export const stateNameByStatusTone: Record<StatusTone, StateName> = {
  good: "ok",
  neutral: "notice",
  warning: "warning",
  bad: "failed",
};

export const stateNameBySafeguardState: Record<Safeguard["state"], StateName> = {
  ok: "ok",
  gap: "warning",
  not_needed: "cancelled",
};
