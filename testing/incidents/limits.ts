/** What Snapkeep may miss in a story, each with the page of the manual that says so, and the words there. */
export const limits = {
  untilNextSnapshot: ["lost-writes", "After the next snapshot, Snapkeep raises an alert"],
  thirdTime: ["alerts", "the third and later times in 30 days only raise a notice"],
  deletedDuringAccident: ["lost-writes", "deleted keys on purpose, either during an accident"],
  deletedBeforeAccident: ["lost-writes", "or between the last snapshot and the accident"],
  revokedAfterSnapshot: ["after-a-restore", "**ACL tokens deleted after the snapshot** are valid again"],
  writtenAfterGoingBack: ["lost-writes", "The datacenter had already lost its later writes"],
  createdBeforeNoticed: ["lost-writes", "before Snapkeep noticed that the datacenter had gone back"],
  ignoredOffer: ["lost-writes", "when you dismiss it, or after three days"],
  ignoredWarning: ["changes", "The status reports the loss for three days"],
  recreatedTwice: ["changes", "keys that were already recreated in the past week"],
  rolledBack: ["restores", "discards all writes since the restore"],
} as const;

export type Limit = keyof typeof limits;
