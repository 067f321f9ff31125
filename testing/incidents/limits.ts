/** What Snapkeep may miss in a story, each with the page of the manual that says so, and the words there. */
export const limits = {
  untilNextSnapshot: ["after-an-accident", "After the next snapshot, Snapkeep raises an alert"],
  thirdTime: ["alerts", "It is a notice if this is at least the third time in 30 days"],
  restoredDuringOffer: ["datacenters", "during an offer then appears under *Written again*"],
  defaultDuringOffer: ["datacenters", "with its default, that key is under *Written again*"],
  deletedDuringAccident: ["datacenters", "deleted on purpose during an accident"],
  deletedBeforeAccident: ["datacenters", "or since the last snapshot before it"],
  revokedAfterSnapshot: ["restores", "**ACL tokens deleted after the snapshot** are valid again"],
  writtenAfterGoingBack: ["datacenters", "may not be offered if the datacenter had already gone back"],
  ignoredOffer: ["datacenters", "when you dismiss it, or after three days"],
  ignoredWarning: ["changes", "The status reports the loss for three days"],
  fewKeysLeft: ["changes", "If only a few records are still missing, the loss becomes less severe"],
  earlyDefault: ["changes", "rewrites with its default before Snapkeep sees the deletion"],
  endedByNames: ["alerts", "an application that writes its defaults, their values may be wrong"],
  rolledBack: ["restores", "discards all writes since the restore"],
} as const;

export type Limit = keyof typeof limits;
