import type { TwoFactorScope } from "#core/platform/access/names.ts";

export const policyScopeLabels: Record<TwoFactorScope, string> = {
  off: "Optional",
  secrets: "Required for roles with access to secrets",
  everyone: "Required for everyone",
};

export const formatMinutesOrHours = (minutes: number): string =>
  minutes % 60 === 0 ? `${minutes / 60} h` : `${minutes} min`;
