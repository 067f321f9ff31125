// Without zod, because the browser imports this file.

/** The five safeguards of a datacenter, in the order of its page. */
export const safeguardNames = ["schedule", "copy", "retention", "drill", "notified"] as const;
export type SafeguardName = (typeof safeguardNames)[number];

/** `not_needed`: a missing safeguard that an administrator has accepted for the whole cluster. */
export const safeguardStates = ["ok", "gap", "not_needed"] as const;

export const safeguardLabels: Record<SafeguardName, string> = {
  schedule: "Schedule",
  copy: "Off-host copy",
  retention: "Retention",
  drill: "Restore drill",
  notified: "Notifications",
};

/** The forms that set up a missing safeguard on the page of its datacenter. */
export const safeguardForms = ["schedule", "retention", "destination", "channel"] as const;
export type SafeguardFormName = (typeof safeguardForms)[number];
