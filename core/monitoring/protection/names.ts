// Without zod, because the browser imports this file.

/** The five safeguards of a datacenter, in the order of its page. */
export const factNames = ["schedule", "copy", "retention", "drill", "notified"] as const;
export type FactName = (typeof factNames)[number];

/** `not_needed`: a missing safeguard that an administrator has accepted for the whole cluster. */
export const factStates = ["ok", "gap", "not_needed"] as const;

export const factLabels: Record<FactName, string> = {
  schedule: "Schedule",
  copy: "Off-host copy",
  retention: "Retention",
  drill: "Restore drill",
  notified: "Notifications",
};

/** The forms that set up a missing safeguard on the page of its datacenter. */
export const gapForms = ["schedule", "retention", "destination", "channel"] as const;
export type GapForm = (typeof gapForms)[number];
