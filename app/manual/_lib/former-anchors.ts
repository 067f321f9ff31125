/**
 * The anchors of released versions whose headings were renamed or moved, by page and by today's heading. Bookmarks and
 * runbooks still have them. Each leads to the section that has the topic now, or that links to its new page.
 */
export const formerAnchors: Readonly<Record<string, readonly string[]>> = {
  "docs/audit-log.md#audit-log": ["find-an-answer"],
  "docs/changes.md#what-changed-and-losses": ["what-changed-and-removed-records"],
  "docs/destinations.md#wrong-location": ["on-hold"],
  "docs/disaster-recovery.md#disaster-recovery": ["a-rehearsal", "a-second-host"],
  "docs/disaster-recovery.md#a-new-cluster-with-snapkeep": ["with-snapkeep"],
  "docs/disaster-recovery.md#new-servers": ["3-start-new-servers"],
  "docs/disaster-recovery.md#without-the-console": ["what-you-need", "1-set-your-values"],
  "docs/disaster-recovery.md#1-bootstrap-acls": ["4-bootstrap-acls"],
  "docs/disaster-recovery.md#2-restore": ["2-find-the-latest-good-archive", "5-restore"],
  "docs/disaster-recovery.md#3-join-the-clients": ["7-restart-one-after-the-other", "8-snapkeep-again"],
  "docs/disaster-recovery.md#tokens": ["6-tokens"],
  "docs/disaster-recovery.md#snapkeep-from-a-destination": ["which-backup-is-restored"],
  "docs/install.md#install": ["install-upgrade-back-up", "upgrade", "back-up", "rehearse-a-restore"],
  "docs/upgrade.md#from-010-to-100": [
    "what-to-do",
    "what-behaves-differently",
    "for-programs",
    "new-values",
    "subjects-of-notifications",
    "log-messages",
  ],
};
